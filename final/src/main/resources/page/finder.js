// A key typed in: its slot and its node, its hash and its place on the hash ring. In the playground its slot can be
// moved to another node.

import {keyOf} from './api.js';
import {colourClass} from './colours.js';
import {byId, each, element, say} from './dom.js';
import {complain, press} from './press.js';
import {number} from './words.js';

export class Finder {
  #form = byId('finder');
  #output = byId('found');
  #mover = byId('mover');
  #view = null;
  #asked = new AbortController();
  #found = null;
  #tell;

  /** @param {(found: {slot: number, place: number} | null) => void} tell hears where the key is */
  constructor(tell) {
    this.#tell = tell;
    this.#form.addEventListener('submit', event => event.preventDefault());
    this.#form.key.addEventListener('input', () => this.#ask());
    this.#mover.addEventListener('submit', event => {
      event.preventDefault();
      press(event.submitter, 'api/slots/move', {slot: this.#found.slot, to: this.#mover.to.value});
    });
  }

  update(view) {
    this.#view = view;
    this.#show();
  }

  async #ask() {
    const key = this.#form.key.value;
    this.#asked.abort();
    this.#asked = new AbortController();
    complain('');
    try {
      this.#found = key === '' ? null : await keyOf(key, this.#asked.signal);
    } catch (e) {
      if (e.name === 'AbortError') {
        return;
      }
      this.#found = null;
      complain(e.message, this.#form);
    }
    this.#tell(this.#found);
    this.#show();
  }

  #show() {
    if (!this.#view) {
      return;
    }
    const {byId: nodes, owners, shards, moving, playground, agrees} = this.#view;
    const owner = nodes.get(owners[this.#found?.slot]);
    const next = nodes.get(moving.find(({slot}) => slot === this.#found?.slot)?.to);
    const targets = shards.map(shard => shard.leader).filter(node => node.role === 'primary' && node !== owner);
    // One Raft group has every key.
    this.#form.hidden = agrees && shards.length === 1;
    each(this.#output, this.#found ? factsOf(this.#found, owner, next) : [], ([name]) => name, makeFact,
      (fact, [, value]) => say(fact.lastChild, value));
    this.#output.querySelector('.node')?.setAttribute('class', `node ${colourClass(owner?.colour)}`);
    this.#mover.hidden = !this.#found || !playground || agrees || targets.length === 0;
    each(this.#mover.to, targets, node => node.id, node => element('option', {value: node.id}), (option, node) =>
      say(option, node.label));
  }
}

function factsOf({slot, hash, place}, owner, next) {
  return [
    ['slot', number(slot)],
    ['node', (owner?.label ?? 'unassigned') + (next ? `, migrating to ${next.label}` : '')],
    ['hash', hash],
    ['position on the hash ring', `${(place * 100).toFixed(1)} %`],
  ];
}

function makeFact([name]) {
  return element('p', {class: name.split(' ')[0]}, element('span', {}, name), ' ', element('b'));
}
