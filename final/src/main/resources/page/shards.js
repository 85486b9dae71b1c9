// The nodes as a list: a card for each shard. A node keeps its place when its role changes.

import {isStray, keepingFocus} from './aim.js';
import {colourClass} from './colours.js';
import {byId, each, element, say, set} from './dom.js';
import {isAlive, isCut, isOutsider, stateClasses} from './model.js';
import {complain, press} from './press.js';
import {bytes, compact, number, raftRole} from './words.js';

/** The slot of `page:writes`, the key of the test writes. */
const WRITE_SLOT = 14613;

const isStopped = node => node.flags.includes('stopped');

const lacksReplica = (node, view) => node.count > 0 && isAlive(node) && !view.nodes.some(other => other.of === node.id && isAlive(other));

const holdsTestKey = (node, view) => view.byId.get(view.owners[WRITE_SLOT])?.colour === node.colour;

/**
 * What the playground can do to a node: the word on the button, and when it makes sense. Actions with the same
 * `place` undo each other, so the focus passes from one to the other.
 */
const ACTIONS = [
  {name: 'add', word: 'Add replica', to: 'to', fits: (node, view) => !view.agrees && !isOutsider(node) && lacksReplica(node, view)},
  {name: 'join', word: 'Add to group', fits: (node, view) => view.agrees && isOutsider(node)},
  {name: 'join', word: 'Finish adding', fits: (node, view) => !view.agrees && isOutsider(node)},
  {name: 'write', word: 'Write', to: 'to', fits: (node, view) => !isStopped(node) && (view.agrees ? !isOutsider(node) : holdsTestKey(node, view))},
  {name: 'stop', word: 'Stop', place: 'process', fits: node => !isStopped(node)},
  {name: 'start', word: 'Start', place: 'process', fits: isStopped},
  {name: 'cut', word: 'Partition', place: 'network', fits: node => !isStopped(node) && !isCut(node)},
  {name: 'heal', word: 'Heal', place: 'network', fits: isCut},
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
    byId('raft-hint').hidden = !view.agrees;
    byId('cluster-hint').hidden = view.agrees;
    keepingFocus(this.#list, () => each(this.#list, view.shards, shard => shard.colour, makeShard, (card, {leader, others}) => {
      const nodes = [leader, ...others].sort((a, b) => a.name.localeCompare(b.name));
      each(card.firstChild, nodes, node => node.id, makeNode, (row, node) => this.#updateNode(row, node, view));
    }));
  }

  #updateNode(row, node, view) {
    const [title, figures, belief, buttons] = row.children;
    const [name, role] = title.children;
    set(row, {class: `node controls ${stateClasses(node)}`});
    say(name, node.label);
    const own = view.agrees ? raftRole(node) : roleOf(node);
    say(role, isCut(node) ? `${own}, partitioned` : node.fault ?? own);
    say(figures, figuresOf(node, view));
    say(belief, notesOf(node, view));
    each(buttons, view.playground ? ACTIONS.filter(action => action.fits(node, view)) : [], action => action.name,
      action => makeButton(action, node, view), () => {});
  }
}

function makeButton({name, word, to = '', place = name}, node, view) {
  const label = `${word} ${to} ${node.label}`.replace('  ', ' ');
  const button = element('button', {type: 'button', 'aria-label': label, 'data-place': place}, word);
  button.addEventListener('click', async click => {
    const row = button.closest('.node');
    if (isStray(click)) {
      complain(`The list has moved, and this is now the row of ${node.label}. Click again if you mean it.`, row);
    } else if (name === 'write' && !button.ariaDisabled) {
      await write(button, row.querySelector('.answer'), node);
    } else if (name !== 'remove' || await confirmRemoval(node, view)) {
      say(row.querySelector('.answer'), '');
      press(button, `api/playground/${name}`, {node: node.id});
    }
  });
  return button;
}

/** The answer stays until the next button of its row is pressed. */
async function write(button, answer, node) {
  set(answer, {class: 'answer'});
  say(answer, `Waiting for the reply of ${node.label} …`);
  const response = await press(button, 'api/playground/write', {node: node.id});
  set(answer, {class: `answer ${response?.outcome ?? ''}`});
  say(answer, response?.message ?? '');
}

/** @returns {Promise<boolean>} */
function confirmRemoval(node, view) {
  const dialog = byId('confirm');
  say(byId('question'), `Remove ${node.label}?`);
  say(byId('consequence'), view.agrees
    ? 'It leaves the Raft group, and its data directory is deleted.'
    : 'It gives any slots that it owns to the other primaries, and its data directory is deleted.');
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise(resolve => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), {once: true}));
}

function makeShard({colour}) {
  return element('li', {class: `shard ${colourClass(colour)}`}, element('ul'));
}

function makeNode() {
  return element('li', {tabindex: -1}, element('p', {class: 'title'}, element('strong'), ' ', element('span')),
    element('p', {class: 'figures'}), element('p', {class: 'belief'}), element('p', {class: 'buttons'}), element('p', {class: 'answer'}));
}

function notesOf(node, view) {
  return [
    node.belief && `It ${node.belief}.`,
    !view.agrees && isOutsider(node) && 'It is not fully added.',
    node.refuses && !isOutsider(node) && `It refuses clients, because it ${view.agrees ? 'knows no leader' : 'believes that the cluster is down'}.`,
  ].filter(Boolean).join(' ');
}

function roleOf(node) {
  return node.role === 'primary' || node.lag == null || isCut(node) ? node.role
    : `replica, ${node.lag === 0 ? 'up to date' : `${bytes(node.lag)} behind`}`;
}

function figuresOf(node, view) {
  return [
    !view.agrees && (node.count > 0 ? `${number(node.count)} slots` : node.role === 'primary' && isAlive(node) && 'no slots'),
    node.keys != null && `${compact(node.keys)} ${node.keys === 1 ? 'key' : 'keys'}`,
    node.memory != null && bytes(node.memory),
    node.operations != null && `${compact(node.operations)} ops/s`,
  ].filter(Boolean).map(figure => figure.replace(' ', '\u00a0')).join(' · ');
}
