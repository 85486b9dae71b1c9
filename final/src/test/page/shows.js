// What the page shows and does.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {act, open, sees, watch} from './browser.js';
import {refused, remove, row} from './live.js';

test('a healthy cluster is seen at a glance', () => open({}, async page => {
  await sees(page, 'h1', 'Healthy');
  await sees(page, '#detail', '3 primaries share the 16,384 slots, and each has a replica.');
  assert.match(await row(page, '7000').innerText(), /primary\s+[\d,]+\sslots · [\d.]+K\skeys · [\d.]+\sMB · \d+\sops\/s/);
  assert.match(await row(page, '7003').innerText(), /replica, up to date/);
  assert.equal(await page.locator('#ring .slots path').count(), 3);
}));

test('a chart scales to its highest value, and leaves a gap where a value is unknown', () => open({}, async (page, port) => {
  const replica = port.cluster.nodes[3];
  for (const [lag, label] of [[300, '300 B'], [null, '–'], [100, '100 B']]) {
    replica.lag = lag;
    port.show();
    await page.locator(`#lag[aria-label*="7003 ${label}"]`).waitFor();
  }
  assert.deepEqual(await page.locator('#lag .value').allTextContents(), ['400 B', '200 B', '0 B']);
  const lines = await page.locator('#lag path').evaluateAll(paths => paths.map(path => path.getAttribute('d')));
  assert.equal(lines.length, 3);
  assert.match(lines[0], / 0\.25M[\d.]+ 0\.75/);
}));

test('virtual nodes are drawn and explained only if the cluster reports them', () => open({}, async (page, port) => {
  assert.ok(await page.locator('#points-caption').isHidden());
  port.cluster.points = port.cluster.nodes.slice(0, 3).map(({id}, i) => [i / 3, id]);
  port.show();
  await sees(page, '#points-caption', 'virtual nodes');
  assert.equal(await page.locator('#ring .points path[d^=M]').count(), 3);
}));

test('a key shows its hash, its ring position, its slot and its node', () => open({}, async (page, port) => {
  await page.getByLabel('Find a key').pressSequentially('user:42');
  const key = port.cluster.key('user:42');
  const owner = port.cluster.nodes.find(node => node.id === key.owner);
  await sees(page, '#found', key.hash);
  const text = await page.locator('#found').innerText();
  assert.match(text, new RegExp(`slot\\s+${key.slot.toLocaleString('en')}\\s+node\\s+${owner.port}[^]*${(key.place * 100).toFixed(1)} %`));
  assert.equal(await page.locator('#ring .found circle').count(), 2);

  await page.getByLabel('Find a key').fill('');
  await page.locator('#ring .found g').waitFor({state: 'detached'});
  assert.equal(await page.locator('#found').innerText(), '');
}));

test('a slot is moved to another node, and its key goes along', () => open({}, async (page, port) => {
  await page.getByLabel('Find a key').fill('user:42');
  const owner = await page.locator('#found .node b').innerText();
  const target = owner === '7002' ? '7001' : '7002';
  await page.getByLabel('Move this slot to').selectOption(target);
  await act(page, 'Move');
  await sees(page, '#found .node b', `${owner}, migrating to ${target}`);
  assert.equal(await page.locator('#ring .moving circle').count(), 1);
  port.tick();
  await page.locator('#ring .moving circle').waitFor({state: 'detached'});
  assert.equal(await page.locator('#found .node b').innerText(), target);
}));

test('hovering over the ring shows the slot and highlights its shard', () => open({}, async page => {
  const {x, y, width} = await page.locator('#ring').boundingBox();
  await page.mouse.move(x + width * 0.95, y + width / 2);
  await sees(page, '#pointed', /slot 4,\d+/);
  assert.equal(await page.locator('#ring .slots [data-meant]').getAttribute('data-shard'), '0');
}));

test('a standalone node stores all keys', () => open({cluster: {primaries: 1, replicas: 0, alone: true}}, async page => {
  await sees(page, '#detail', 'This is a standalone node');
  await page.getByLabel('Find a key').fill('user:42');
  await sees(page, '#found .node b', '7000');
}));

test('a primary that is stopped is replaced, and comes back as a replica', () => open({}, async (page, port) => {
  await act(page, 'Stop 7001');
  await sees(page, 'h1', '7001 is stopped');
  await sees(page, '#detail', '7004 will take over');
  port.tick(3);
  await sees(page, '#detail', 'All slots are served.');
  await sees(page, '#log', '7004 was promoted to primary');
  assert.match(await row(page, '7004').innerText(), /primary/);

  await act(page, 'Start 7001');
  port.tick();
  await sees(page, 'h1', 'Healthy');
  assert.match(await row(page, '7001').innerText(), /replica/);
}));

test('a failover waits for a majority, and a replaced primary gets no slots', () => open({}, async (page, port) => {
  await act(page, 'Stop 7000');
  await act(page, 'Stop 7001');
  await sees(page, '#detail', 'A failover needs a majority of the primaries, but 1 of 3 can vote.');
  port.tick(3);
  await sees(page, 'h1', 'The cluster is down');
  await sees(page, '#detail', 'A failover needs a majority');
  await act(page, 'Start 7001');
  port.tick();
  await sees(page, '#log', '7003 was promoted to primary');
  await act(page, 'Add node');
  port.tick(20);
  await row(page, '7006').filter({hasText: /\d\sslots/}).waitFor();
  assert.equal(port.cluster.view().state, 'ok');
}));

test('the page says why a restarted replica does not take over', () => open({}, async (page, port) => {
  await act(page, 'Stop 7003');
  await act(page, 'Stop 7000');
  await sees(page, '#detail', 'No replica is available to take over.');
  await act(page, 'Start 7003');
  await sees(page, '#log', 'cannot be promoted until it has synchronized');
  port.tick(3);
  await sees(page, '#detail', '7000 is stopped. 7003 can take over only if it was recently in sync.');
  assert.doesNotMatch(await row(page, '7003').innerText(), /up to date/);
}));

test('a node is added and removed, and the slots are seen moving', () => open({}, async (page, port) => {
  const flight = await watch(page, '#ring .flights circle');
  await act(page, 'Add node');
  port.tick();
  await sees(page, 'h1', 'Slots are migrating');
  await flight();
  port.tick(20);
  await sees(page, 'h1', 'Healthy');
  assert.equal(await page.locator('#ring .slots path').count(), 4);

  await act(page, 'Add replica to 7006');
  await sees(page, '#detail', '4 primaries share the 16,384 slots, and each has a replica.');

  await remove(page, '7006');
  port.tick(20);
  await row(page, '7006').waitFor({state: 'detached'});
  await page.locator('#ring .flights circle').first().waitFor({state: 'detached'});
}));

test('a change that fails later shows its error beside its button', () => open({}, async (page, port) => {
  await remove(page, '7002');
  port.cluster.tell('Could not remove the node.', true);
  await refused(page, 'Remove 7002', 'Could not remove the node.');
}));

test('the buttons work with more tabs than a browser has connections', () => open({}, async (page, port) => {
  for (let i = 0; i < 6; i++) {
    const tab = await page.context().newPage();
    await tab.goto(page.url());
    await sees(tab, 'h1', 'Healthy');
  }
  await act(page, 'Stop 7001');
  assert.ok(port.cluster.nodes[1].flags.includes('stopped'));
}));

test('a failover keeps the order of the rows, and the charts keep the old primary', () => open({}, async (page, port) => {
  const order = () => page.locator('.shard .node strong').allInnerTexts();
  const before = await order();
  await act(page, 'Stop 7001');
  port.tick(3);
  await act(page, 'Start 7001');
  await row(page, '7001').filter({hasText: 'replica'}).waitFor();
  assert.deepEqual(await order(), before);
  assert.equal(await page.locator('#operations path').count(), 4);
}));

test('a click does not hit a row that has moved under the mouse', () => open({}, async (page, port) => {
  await page.getByRole('button', {name: 'Stop 7001'}).hover();
  port.cluster.act('add', port.cluster.nodes[0].id);
  port.show();
  const stop = page.getByRole('button', {name: 'Stop 7006'});
  await stop.evaluate(button => button.dispatchEvent(new PointerEvent('click', {pointerType: 'mouse'})));
  await refused(page, 'Stop 7006', 'this is now the row of 7006');
  assert.ok(port.cluster.nodes.every(node => node.gone === null));
  await act(page, 'Stop 7006');
  await sees(page, 'h1', '7006 is stopped');
}));

test('Remove does nothing unless it is confirmed', () => open({}, async (page, port) => {
  for (const key of ['Enter', 'Escape']) {
    await page.getByRole('button', {name: 'Remove 7003'}).click();
    await page.getByRole('dialog', {name: 'Remove 7003?'}).waitFor();
    await page.keyboard.press(key);
  }
  await act(page, 'Stop 7005');
  assert.ok(port.cluster.nodes.every(node => !node.leaves));
}));

test('five seconds of silence mean that the server is not responding', () => open({}, async (page, port) => {
  await page.clock.install({time: 0});
  await page.clock.pauseAt(60_000);
  port.hang();
  await page.reload();
  await sees(page, 'h1', 'Healthy');
  await page.clock.runFor(5000);
  assert.equal(await page.locator('h1').innerText(), 'The playground is not responding');
  port.show();
  await sees(page, 'h1', 'Healthy');
}));

test('outside the playground there are no buttons', () => open({cluster: {playground: false}}, async page => {
  assert.equal(await page.getByRole('button').count(), 0);
}));

test('the page reconnects to its node', () => open({cluster: {playground: false}, expected: /ERR_/}, async (page, port) => {
  await port.drop();
  await sees(page, 'h1', 'This node is not responding');
  await port.back();
  await sees(page, 'h1', 'Healthy');
}));

test('event text is not parsed as HTML', () => open({}, async (page, port) => {
  port.cluster.tell('<img src=x onerror=alert(1)>');
  port.show();
  await sees(page, '#log', '<img src=x onerror=alert(1)>');
  assert.equal(await page.locator('#log img').count(), 0);
}));
