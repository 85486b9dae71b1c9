// The picture of each Raft group: its members with the partitions between them, and the end of each member's log.

import {colourClass} from './colours.js';
import {byId, each, element, say, set, svg} from './dom.js';
import {point} from './geometry.js';
import {drawLogs, makeLogs} from './logs.js';
import {isOutsider, stateClasses} from './model.js';
import {raftRole} from './words.js';

/** @typedef {import('./model.js').Node} Node */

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
    drawLogs(group.querySelector('.logs'), members);
  });
}

function makeGroup({colour}) {
  return element('div', {class: `group ${colourClass(colour)}`},
    svg('svg', {viewBox: '-206 -160 412 320', role: 'img'}, svg('g', {class: 'links'}), svg('g')), makeLogs());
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
  const followers = members.filter(node => node.fault === null && !isOutsider(node) && at.has(node.of));
  each(links, followers, node => node.id, () => svg('line'), (line, node) => {
    const [[x1, y1], [x2, y2]] = [at.get(node.id), at.get(node.of)];
    // A follower trusts a failed leader until its election timeout.
    set(line, {x1, y1, x2, y2, class: members.find(({id}) => id === node.of).fault === null ? 'here' : 'gone'});
  });
  each(circles, members, node => node.id, makeMember, (member, node) => {
    const [x, y] = at.get(node.id);
    const [name, role] = member.querySelectorAll('text');
    set(member, {class: `node ${isOutsider(node) ? 'gone' : stateClasses(node)}`, transform: `translate(${x} ${y}) scale(${scale})`});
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
