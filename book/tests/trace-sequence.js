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

/** Two nodes pass a message back and forth, and the last step violates an invariant. */
function rally(length, text) {
  const steps = Array.from({length}, (_, at) => [at, at - 1, 0, [[at % 2, 0, 2], [at % 2, 1, 2]], [[at % 2, 2, 2, []]], 1, []]);
  const trace = JSON.stringify({nodes: 2, isViolated: true, texts: ['arrival', 'sent', text], faults: [], cells: [], steps});
  return open(`<style>{{page.css}}{{viewer.css}}</style>{{viewer.html}}
    <script type="application/json" id="trace">${trace}</script><script>{{sequence.js}}{{viewer.js}}</script>`);
}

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
