// The page of a real cluster: `./serve --cluster 3 --cluster-replica-validity-factor 0`, with new data.

import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {act, close, sees} from './browser.js';
import {ask, PHONE, press, record, refused, remove, row, shows, step, untilReply, visitPlayground} from './live.js';

after(close);

/** @param {import('./live.js').Page} page */
const layout = page => page.locator('.shard').evaluateAll(shards =>
  shards.map(shard => `${shard.className}: ${[...shard.querySelectorAll('strong')].map(name => name.textContent).sort()}`));

/**
 * Moves the slot of the test writes.
 * @param {import('./live.js').Page} page
 * @param {string} port
 */
async function move(page, port) {
  await page.getByLabel('Move this slot to').selectOption(port);
  await act(page, 'Move');
}

test('the page tells the truth about a cluster', () => visitPlayground(async (page, ports) => {
  const [first, second, third, firstReplica, secondReplica] = ports;
  const owner = page.locator('#found .node b');
  let added = '';

  await step(page, 'a partitioned primary loses a write, and rejoins as a replica', async () => {
    await sees(page, '#detail', 'and each has a replica.');
    await page.getByLabel('Find a key').fill('page:writes');
    if (await owner.innerText() !== first) {
      await move(page, first);
      await sees(page, '#log', `${first} owns`);
    }
    await shows(page, 'cluster-healthy', 'Healthy');
    const shards = await layout(page);
    const said = await record(page);
    // With its replica partitioned first, the primary has no deadline for the write.
    await press(page, 'Partition', firstReplica);
    await sees(page, '#detail', `${first} has no replica`);
    await untilReply(firstReplica, 'INFO replication', 'master_link_status:down');
    await press(page, 'Write to', first);
    await row(page, first).filter({hasText: `${first} acknowledged the write, and the counter is 1.`}).waitFor();
    await press(page, 'Partition', first);
    await sees(page, '#log', new RegExp(`${first} is (suspected|marked as failed)`));
    await press(page, 'Heal', firstReplica);
    await sees(page, '#detail', `${first} acknowledged test write 1, but it was lost in the failover to ${firstReplica}.`);
    await sees(page, '#detail', new RegExp(`All slots are served.* ${first} still believes that it is the primary`));
    await shows(page, 'cluster-takeover', `${first} is partitioned`);

    const saidSinceHeal = await record(page);
    await press(page, 'Heal', first);
    await sees(page, 'h1', 'Healthy');
    const {headlines, events} = await saidSinceHeal();
    assert.deepEqual(events, [`${first} is no longer partitioned`, `${first} is a replica of ${firstReplica}`]);
    assert.deepEqual(headlines.filter(line => line !== 'Healthy' && !line.startsWith(first)), []);
    assert.equal((await said()).events.filter(line => line.includes('promoted')).length, 1);

    await page.reload();
    await sees(page, 'h1', 'Healthy');
    assert.deepEqual(await layout(page), shards);
  });

  await step(page, 'a new node is one event', async () => {
    const said = await record(page);
    await act(page, 'Add node');
    await sees(page, '#log', 'has joined');
    await shows(page, 'cluster-added', 'Healthy');
    added = (await page.locator('.shard .node strong').allInnerTexts()).find(port => !ports.includes(port));
    assert.deepEqual((await said()).events, [`${added} has joined`]);
    assert.match(await row(page, added).innerText(), /\d\sslots/);
  });

  await step(page, 'changes are refused beside their buttons while a shard is down', async () => {
    await press(page, 'Stop', secondReplica, second);
    await sees(page, '#detail', 'No replica is available to take over');
    await page.setViewportSize(PHONE);
    const reason = `${second} is stopped, so its shard is down.`;
    await act(page, 'Add node');
    await refused(page, 'Add node', `Cannot add a node. ${reason}`);
    await page.getByLabel('Find a key').fill('page:writes');
    await move(page, await owner.innerText() === third ? added : third);
    await refused(page, 'Move', `Cannot move the slot. ${reason}`);
    await remove(page, third);
    await refused(page, `Remove ${third}`, `Cannot remove the node. ${reason}`);
    await shows(page, 'cluster-refused', /is down|are stopped/);
    await press(page, 'Start', second);
    await sees(page, '#detail', 'All slots are served.');
  });

  await step(page, 'a node is removed while another is stopped', async () => {
    await remove(page, added);
    await sees(page, '#log', `${added} was removed`);
    assert.equal(await row(page, added).count(), 0);
  });

  await step(page, 'every node is partitioned, and then stopped', async () => {
    const running = ports.filter(port => port !== secondReplica);
    await press(page, 'Partition', ...running);
    await sees(page, '#detail', '5 nodes are partitioned');
    await row(page, third).filter({hasText: /primary, partitioned[^]*It refuses clients/}).waitFor();
    await shows(page, 'cluster-partitioned', 'The cluster is down');
    await press(page, 'Heal', first);
    await sees(page, '#detail', '4 nodes are partitioned');
    await press(page, 'Stop', ...running);
    await sees(page, '#detail', 'Every node is stopped.');
    await shows(page, 'cluster-stopped', 'The cluster is down');
    assert.deepEqual(await page.locator('.shard .title span').allInnerTexts(), ports.map(() => 'stopped'));
  });

  // The restart has ended every ban of CLUSTER FORGET, as a minute would.
  await step(page, 'the removed node stays removed when all nodes start again', async () => {
    await press(page, 'Start', ...ports);
    await sees(page, 'h1', 'Healthy');
    for (const port of ports) {
      assert.doesNotMatch(await ask(port, 'CLUSTER NODES'), new RegExp(`:${added}@`));
    }
    assert.equal(await row(page, added).count(), 0);
  });
}));
