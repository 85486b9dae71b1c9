// The end of each Raft member's log, drawn as in the Raft paper: a box for each entry, with its term.

import {colourClass} from './colours.js';
import {each, element, say, set} from './dom.js';
import {isOutsider} from './model.js';
import {number} from './words.js';

/** @typedef {import('./model.js').Node} Node */

/** How many entries of a log are drawn. */
const ENTRIES = 10;

/** From this index on, there is room to label only the first and the last column. */
const CROWDED = 1000;

export const makeLogs = () => element('div', {class: 'logs'},
  element('div', {class: 'ruler', 'aria-hidden': 'true'}, element('span', {}, 'index'), element('p', {class: 'entries'})), element('ul'));

/**
 * All logs show the same indexes, so that a member that is behind has a shorter one.
 * @param {Element} logs
 * @param {Node[]} members
 */
export function drawLogs(logs, members) {
  const first = Math.max(0, ...members.map(node => (node.last ?? 0) - ENTRIES + 1));
  const indexes = Array.from({length: ENTRIES}, (_, i) => first + i);
  const ruler = logs.querySelector('.ruler .entries');
  const isCrowded = indexes.at(-1) >= CROWDED;
  ruler.classList.toggle('crowded', isCrowded);
  each(ruler, isCrowded ? [first, indexes.at(-1)] : indexes, index => index - first, () => element('span'),
    (label, index) => say(label, number(index)));
  each(logs.querySelector('ul'), members, node => node.id, makeLog, (row, node) => {
    const [name, entries, figures] = row.children;
    set(row, {class: (node.fault === null || node.fault === 'partitioned') && !isOutsider(node) ? null : 'old'});
    say(name, node.label);
    each(entries, indexes, index => index - first, () => element('i'), (cell, index) => {
      const term = index > (node.last ?? -1) ? undefined : node.terms.findLast(([start]) => start <= index)?.[1];
      set(cell, {class: `${stageOf(index, node)} ${colourClass(term && term - 1)}`, 'data-index': index});
      say(cell, String(term ?? ''));
    });
    say(figures, node.last === null ? 'no answer yet' : indexesOf(node));
  });
}

function makeLog() {
  return element('li', {}, element('strong'), element('p', {class: 'entries', 'aria-hidden': 'true'}), element('p', {class: 'indexes'}));
}

/**
 * @param {number} index
 * @param {Node} node
 */
function stageOf(index, {last, safe, entries}) {
  if (last === null || index > last) {
    return 'missing';
  }
  return index <= entries ? 'applied' : index <= safe ? 'committed' : 'stored';
}

/** @param {Node} node */
function indexesOf({last, committed, entries, lag}) {
  return `last\u00a0${number(last)} · committed\u00a0${number(committed)} · applied\u00a0${number(entries)}${lag > 0 ? ` · ${number(lag)}\u00a0behind` : ''}`;
}
