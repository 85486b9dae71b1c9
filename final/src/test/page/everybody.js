// Whether everybody can use the page: on a phone, in the dark, with the keyboard, with a screen reader, without motion.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {act, faint, open, sees, watch} from './browser.js';

const SIZES = {phone: {width: 360, height: 740}, tablet: {width: 800, height: 1100}, desk: {width: 1440, height: 900}};

for (const [name, viewport] of Object.entries(SIZES)) {
  for (const colorScheme of ['light', 'dark']) {
    test(`${name}, ${colorScheme}: everything fits and can be read`, () => open({viewport, colorScheme}, async (page, port) => {
      port.cluster.act('stop', port.cluster.nodes[0].id);
      port.tick(5);
      await page.getByLabel('Find a key').fill('user:42');
      await sees(page, '#found', 'hash ring');
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'there is a scroll bar below');
      assert.deepEqual(await page.evaluate(faint), []);
      if (process.env.SCREENSHOTS) {
        await page.waitForTimeout(1000);
        await page.screenshot({path: `${process.env.SCREENSHOTS}/${name}-${colorScheme}.png`, fullPage: true});
      }
    }));
  }
}

test('the keyboard alone is enough, and the focus stays where it is', () => open({}, async (page, port) => {
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.id);
  const path = [];
  for (let i = 0; i < 23; i++) {
    await page.keyboard.press('Tab');
    path.push(await focused());
  }
  assert.deepEqual(path.slice(0, 5), ['key', 'add', 'Stop 7000', 'Partition 7000', 'Remove 7000']);
  assert.equal(path.at(-1), 'log');

  await page.getByRole('button', {name: 'Partition 7004'}).focus();
  port.tick(3);
  await sees(page, '.figures', 'ops/s');
  assert.equal(await focused(), 'Partition 7004');
  await page.keyboard.press('Enter');
  await sees(page, 'h1', '7004 is partitioned');
  assert.equal(await focused(), 'Heal 7004');
}));

test('the focus is neither lost nor on Stop when its button disappears', () => open({cluster: {replicas: 0}}, async (page, port) => {
  await page.getByRole('button', {name: 'Add replica to 7001'}).press('Enter');
  await page.locator('.node:focus').filter({hasText: '7001'}).waitFor();
  await page.getByRole('button', {name: 'Remove 7003'}).press('Enter');
  await act(page, 'Remove and delete its data');
  port.tick();
  await page.locator('#nodes-title:focus').waitFor();
}));

test('a Raft log fits a small phone, and its terms are legible in every colour', () => open({viewport: {width: 320, height: 640}}, async (page, port) => {
  const {nodes, ...cluster} = port.cluster.view();
  for (const [last, labels] of [[999, 10], [1_234_567, 2]]) {
    const terms = Array.from({length: 10}, (_, i) => [last - 9 + i, i + 3]);
    const log = {shard: 0, term: 12, last, committed: last, entries: last, safe: last, terms};
    port.cluster.view = () => ({...cluster, agrees: true, nodes: nodes.slice(0, 3).map(node => ({...node, ...log}))});
    port.show();
    await sees(page, '.ruler', last.toLocaleString('en'));
    assert.equal(await page.locator('.ruler .entries span').count(), labels);
    assert.ok(await page.locator('.entries > *').evaluateAll(cells => cells.every(cell => cell.scrollWidth <= cell.clientWidth)));
    assert.deepEqual(await page.evaluate(faint), []);
  }
}));

test('a screen reader finds its way', () => open({}, async page => {
  await page.getByRole('status').getByRole('heading', {level: 1, name: 'Healthy'}).waitFor();
  await page.getByRole('img', {name: /^The ring of slots. 7000 has [\d,]+, 7001 has/}).waitFor();
  await page.getByRole('img', {name: /^Now: 7000 \d+, 7001 \d+/}).waitFor();
  await page.getByRole('log', {name: 'Events'}).waitFor();
  for (const name of ['The ring', 'Nodes']) {
    await page.getByRole('region', {name}).waitFor();
  }
}));

test('prefers-reduced-motion disables animations', () => open({reducedMotion: 'reduce'}, async (page, port) => {
  const line = await watch(page, '#ring .flights line');
  await act(page, 'Add node');
  port.tick();
  await line();
  assert.equal(await page.evaluate(() => document.getAnimations().filter(each => each.playState === 'running').length), 0);
}));

test('a large cluster fits too', () => open({cluster: {primaries: 30}, viewport: SIZES.phone}, async page => {
  await sees(page, '#detail', '30 primaries share the 16,384 slots');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}));
