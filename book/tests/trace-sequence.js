// The sequence diagram of the simulator's trace viewer.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {withViewer} from '../build/demos.js';
import {read} from '../build/repository.js';
import {DESK, PHONE, browser} from './browser.js';

async function open(html, viewport = DESK) {
  const page = await browser.newPage({viewport});
  await page.setContent(withViewer(html));
  return page;
}

const lostWrite = viewport => open(read('book/demos/lost-write.html'), viewport);

/** Opens a trace whose last step violates an invariant. */
const viewer = trace => open(`<style>{{page.css}}{{viewer.css}}</style>{{viewer.html}}
  <script type="application/json" id="trace">
  ${JSON.stringify({isViolated: true, faults: [], ...trace})}</script>
  <script>{{sequence.js}}{{viewer.js}}</script>`);

/** Two nodes pass a message back and forth. */
function rally(length, text) {
  const steps = Array.from({length}, (_, at) => [at, at - 1, 0, [[at % 2, 0, 2], [at % 2, 1, 2]], [[at % 2, 2, 2, []]], 1, []]);
  return viewer({nodes: 2, texts: ['arrival', 'sent', text], cells: [], steps});
}

/** The change that the last row names. A log is its terms, and `[3]` a snapshot up to index 3. */
async function changeOf(before, after, {role = 'follower', isLogInferred = false} = {}) {
  const cells = [];
  const cell = (term, index) =>
    (Array.isArray(term) ? [1, index, '1', 'snapshot', -1] : [index, index, `${term}`, 'x', term]);
  const ids = log => log.map((term, at) => cells.push(cell(term, at + (log[0][0] ?? 1))) - 1);
  const steps = [before, after].map((log, at) =>
    [at, -1, 0, [[0, 0, 0]], [[0, at + 1, 3, ids(log)]], -1, []]);
  const texts = ['arrival', 'follower', role, ''];
  const page = await viewer({nodes: 1, isLog: true, isLogInferred, texts, cells, steps});
  return (await page.locator('#rows .violation .change').allTextContents()).join();
}

test('a row names the entries that its node deletes', async () => {
  assert.equal(await changeOf([1, 1, 2], [1]),
    '→ deleted [index 2, term 1: x], [index 3, term 2: x]');
  assert.equal(await changeOf([1, 1], [1, 2]),
    '→ [index 2, term 2: x], deleted [index 2, term 1: x]');
  assert.equal(await changeOf([1, 1, 1, 1], []),
    '→ deleted [index 1, term 1: x], …, [index 4, term 1: x]');
  assert.equal(await changeOf([1, 1, 1], [[2]]), '→ [1 snapshot], deleted [index 3, term 1: x]');
});

test('entries that are compacted, inferred or unreadable do not count as deleted', async () => {
  assert.equal(await changeOf([1, 1, 1], [[2], 1]), '→ [1 snapshot]');
  assert.equal(await changeOf([1, 1], [1], {isLogInferred: true}), '');
  assert.equal(await changeOf([1, 1], [], {role: 'unreadable'}), '→ unreadable');
});

test('a click on an arrow goes to its delivery, and highlights the messages that led there', async () => {
  const page = await open(read('book/demos/election.html'));
  await page.locator('.arrow', {hasText: 'node 1 sends RequestVoteReply'}).locator('.target').click();
  assert.match(await page.textContent('#event'), /^node 0 receives RequestVoteReply.* from node 1$/);
  const chain = await page.locator('.arrow.chain').allTextContents();
  assert.deepEqual(chain.map(text => text.replace(/\(.*\)/, '')),
    ['node 0 sends RequestVote to node 1', 'node 1 sends RequestVoteReply to node 0']);
});

test('a phone shows the partition, the lost messages and the timers', async () => {
  const page = await lostWrite(PHONE);
  assert.match(await page.textContent('#event'), /^network partition/);
  for (const part of ['.isolated', '.arrow.lost', '.mark.timer']) {
    assert.ok(await page.locator(`#drawing ${part}`).count() > 0, part);
  }
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

test('routine messages appear only on request', async () => {
  const page = await lostWrite();
  const notable = await page.locator('.arrow').count();
  await page.uncheck('#skip');
  assert.ok(await page.locator('.arrow').count() > notable);
});

test('a run of 4,000 steps draws no more than one of 200', async () => {
  const size = async length => (await rally(length, 'ping')).locator('#sequence *').count();
  assert.equal(await size(4000), await size(200));
});

test('markup in a message or a state stays text', async () => {
  const page = await rally(2, '<img>');
  assert.equal(await page.textContent('.arrow'), '<img>');
  assert.equal(await page.locator('img').count(), 0);
});

test('the rows are one tab stop, in which the up and down arrows move', async () => {
  const page = await lostWrite(PHONE);
  const focused = page.locator('#rows :focus');
  await page.locator('#rows [aria-current=true]').focus();
  const [first, second] = await page
    .locator('#rows [aria-current=true], #rows [aria-current=true] + *').allTextContents();
  await page.keyboard.press('Tab');
  assert.equal(await focused.count(), 0);
  await page.keyboard.press('Shift+Tab');
  assert.equal(await focused.textContent(), first);
  for (const [key, text] of [['ArrowDown', second], ['ArrowUp', first]]) {
    await page.keyboard.press(key);
    assert.equal(await page.textContent('#rows [aria-current=true]:focus'), text);
  }
  await page.keyboard.press('Shift+Tab');
  assert.equal(await focused.count(), 0);
});
