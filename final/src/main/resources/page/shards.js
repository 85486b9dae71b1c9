// The nodes as a list: a card for each shard, with its primary first.

import {colourClass} from './colours.js';
import {byId, each, element, say, set} from './dom.js';
import {isAlive} from './model.js';
import {press} from './press.js';
import {bytes, compact, health, number} from './words.js';

/** Whether the node agrees with others on every write: then it has a term. */
const agrees = node => node.term != null;

const runs = node => node.health !== 'stopped' && node.health !== 'cut';

/** What the playground can do to a node: the word on the button, and when it makes sense. */
const ACTIONS = [
  {name: 'add', word: 'Add replica', to: 'to', fits: node => node.role === 'primary' && isAlive(node) && !node.hasReplica && !agrees(node)},
  {name: 'write', word: 'Write', to: 'to', fits: node => agrees(node) && node.health !== 'stopped'},
  {name: 'stop', word: 'Stop', fits: runs},
  {name: 'cut', word: 'Partition', fits: runs},
  {name: 'start', word: 'Start', fits: node => node.health === 'stopped'},
  {name: 'heal', word: 'Heal', fits: node => node.health === 'cut'},
  {name: 'remove', word: 'Remove', fits: () => true},
];

export class ShardList {
  #list = byId('shards');
  #add = byId('add');

  /** @param {import('./spotlight.js').Spotlight} spotlight is on the shard that the mouse or the focus is on */
  constructor(spotlight) {
    this.#add.addEventListener('click', () => press(this.#add, 'api/playground/add', {}));
    for (const name of ['pointerover', 'focusin']) {
      this.#list.addEventListener(name, ({target}) =>
        spotlight.turn(target.closest('.shard')?.dataset.key ?? null));
    }
    for (const name of ['pointerleave', 'focusout']) {
      this.#list.addEventListener(name, () => spotlight.turn(null));
    }
  }

  update(view) {
    this.#add.hidden = byId('hint').hidden = !view.playground;
    say(byId('hint'), view.agrees
      ? 'This is a playground: partition the leader and watch the others elect a new one. Then write to each side.'
      : 'This is a playground: stop a node and watch its replica take over.');
    each(this.#list, view.shards, shard => shard.colour, makeShard, (card, shard) => {
      each(card.firstChild, [shard.leader, ...shard.others], node => node.id, makeNode,
        (row, node) => this.#updateNode(row, node, view.playground));
    });
  }

  #updateNode(row, node, playground) {
    const [title, figures, buttons] = row.children;
    const [name, role] = title.children;
    set(row, {class: `node ${node.role} ${isAlive(node) ? 'here' : 'gone'}`});
    say(name, node.label);
    say(role, roleOf(node));
    say(figures, figuresOf(node));
    const hadFocus = buttons.contains(document.activeElement);
    each(buttons, playground ? ACTIONS.filter(action => action.fits(node)) : [], action => action.name,
      ({name: action, word, to = ''}) => {
        const button = element('button', {type: 'button', 'aria-label': `${word} ${to} ${node.label}`.replace('  ', ' ')}, word);
        button.addEventListener('click', () => press(button, `api/playground/${action}`, {node: node.id}));
        return button;
      }, () => {});
    if (hadFocus && !buttons.contains(document.activeElement)) {
      buttons.querySelector('button')?.focus();
    }
  }
}

function makeShard({colour}) {
  return element('li', {class: `shard ${colourClass(colour)}`}, element('ul'));
}

function makeNode() {
  return element('li', {}, element('p', {class: 'title'}, element('strong'), ' ', element('span')),
    element('p', {class: 'figures'}), element('p', {class: 'buttons'}));
}

function roleOf(node) {
  if (!isAlive(node)) {
    return health[node.health] + (agrees(node) ? `, in term ${node.term}` : '');
  }
  if (agrees(node)) {
    return `${node.role === 'primary' ? 'leader' : 'follower'} in term ${node.term}`;
  }
  return node.role === 'primary' || node.lag == null ? node.role
    : `replica, ${node.lag === 0 ? 'up to date' : `${bytes(node.lag)} behind`}`;
}

function figuresOf(node) {
  return !isAlive(node) ? '' : [
    node.role === 'primary' && (node.count > 0 ? `${number(node.count)} slots` : 'no slots'),
    node.entries != null && `entry ${number(node.entries)}`,
    node.keys != null && `${compact(node.keys)} ${node.keys === 1 ? 'key' : 'keys'}`,
    node.memory != null && bytes(node.memory),
    node.operations != null && `${compact(node.operations)} ops/s`,
  ].filter(Boolean).map(figure => figure.replace(' ', '\u00a0')).join(' · ');
}
