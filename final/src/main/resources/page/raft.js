// The picture of each Raft group: its members with the partitions between them, and the end of each member's log.

import {colourClass} from './colours.js';
import {byId, each, element, say, set, svg} from './dom.js';
import {point} from './geometry.js';
import {stateClasses} from './model.js';
import {number, raftRole} from './words.js';

/** @typedef {import('./model.js').Node} Node */

/** How many entries of a log are drawn. */
const ENTRIES = 10;

/** The radius of a member, and of the circle that the members are on. */
const SIZE = 30;
const ORBIT = 96;

/** With more members than this, they are drawn smaller and without their roles. */
const ROOMY = 7;

/** @param {{shards: import('./model.js').Shard[]}} view */
export function drawGroups({shards}) {
  each(byId('groups'), shards, shard => shard.colour, makeGroup, (group, {leader, others}) => {
    const members = [leader, ...others].sort((a, b) => a.name.localeCompare(b.name));
    drawMembers(group.querySelector('svg'), members);
    drawLogs(group.querySelector('ul'), members);
  });
}

function makeGroup({colour}) {
  return element('div', {class: `group ${colourClass(colour)}`},
    svg('svg', {viewBox: '-206 -150 412 300', role: 'img'}, svg('g', {class: 'links'}), svg('g')), element('ul', {class: 'logs'}));
}

/**
 * @param {SVGElement} canvas
 * @param {Node[]} members
 */
function drawMembers(canvas, members) {
  const [links, circles] = canvas.children;
  const at = new Map(members.map((node, i) => {
    const [x, y] = point(i / members.length, members.length === 1 ? 0 : ORBIT);
    return [node.id, [1.4 * x, y]];
  }));
  const scale = Math.min(1, ROOMY / members.length);
  const followers = members.filter(node => node.fault === null && at.has(node.of));
  each(links, followers, node => node.id, () => svg('line'), (line, node) => {
    const [[x1, y1], [x2, y2]] = [at.get(node.id), at.get(node.of)];
    // A follower trusts a failed leader until its election timeout.
    set(line, {x1, y1, x2, y2, class: members.find(({id}) => id === node.of).fault === null ? 'here' : 'gone'});
  });
  each(circles, members, node => node.id, makeMember, (member, node) => {
    const [x, y] = at.get(node.id);
    const [name, role] = member.querySelectorAll('text');
    set(member, {class: `node ${stateClasses(node)}`, transform: `translate(${x} ${y}) scale(${scale})`});
    say(name, node.label.length > 5 ? `…${node.label.slice(-4)}` : node.label);
    say(role, members.length > ROOMY ? '' : raftRole(node));
    set(role, {y: y < -1 ? -SIZE - 17 : SIZE + 25});
  });
  set(canvas, {'aria-label': `The Raft group. ${members.map(node => `${node.label}: ${raftRole(node)}`).join('. ')}.`});
}

function makeMember() {
  return svg('g', {}, svg('circle', {r: SIZE}), svg('circle', {class: 'wall', r: SIZE + 8}),
    svg('text', {'text-anchor': 'middle', dy: '.35em'}), svg('g', {}, svg('text', {class: 'role', 'text-anchor': 'middle'})));
}

/**
 * All logs show the same indexes, so that a member that is behind has a shorter one.
 * @param {Element} list
 * @param {Node[]} members
 */
function drawLogs(list, members) {
  const first = Math.max(0, ...members.map(node => (node.last ?? 0) - ENTRIES + 1));
  const indexes = Array.from({length: ENTRIES}, (_, i) => first + i);
  each(list, members, node => node.id, makeLog, (row, node) => {
    const [name, entries, figures] = row.children;
    set(row, {class: node.fault === null || node.fault === 'partitioned' ? null : 'old'});
    say(name, node.label);
    each(entries, indexes, index => index - first, () => element('i'), (cell, index) => {
      set(cell, {class: stageOf(index, node)});
      say(cell, index > (node.last ?? -1) ? '' : String(index).slice(-3));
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
function stageOf(index, {last, committed, entries}) {
  if (last === null || index > last) {
    return 'missing';
  }
  return index <= entries ? 'applied' : index <= committed ? 'committed' : 'stored';
}

/** @param {Node} node */
function indexesOf({last, committed, entries, lag}) {
  return `last ${number(last)} · committed ${number(committed)} · applied ${number(entries)}${lag > 0 ? ` · ${number(lag)}\u00a0behind` : ''}`;
}
