// The page of a real Raft group: `./serve --raft 3` with new data, whose process ID is in PLAYGROUND_PID.

import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {act, close, sees} from './browser.js';
import {press, record, refused, remove, row, shows, step, visitPlayground} from './live.js';

after(close);

/**
 * Waits for a leader that can commit.
 * @param {import('./live.js').Page} page
 * @param {string} [old] a member that is no longer the leader
 */
async function leader(page, old = 'none') {
  const detail = await page.waitForFunction(port => {
    const found = document.querySelector('#detail').textContent.match(/^(\d+) leads term/)?.[1];
    return found !== port && found;
  }, old);
  return detail.jsonValue();
}

/**
 * A busy machine can cause an election at any time.
 * @param {string[]} events
 */
const withoutElections = events => events.filter(line => !/was elected|still believes|is a follower/.test(line));

test('the page tells the truth about a Raft group', () => visitPlayground(async (page, ports) => {
  const [lowest, ...higher] = ports;
  const log = port => page.locator('.logs li').filter({has: page.getByText(port, {exact: true})});

  await step(page, 'a partitioned leader refuses writes, falls behind and catches up', async () => {
    const old = await leader(page);
    await press(page, 'Write to', old);
    await sees(page, '#log', `${old} received a test write: done, the counter is 1`);
    await shows(page, 'raft-healthy', 'Healthy');
    assert.ok(await page.locator('#ring').isHidden());

    await press(page, 'Partition', old);
    const next = await leader(page, old);
    await sees(page, '#detail', '3 of 3 members are running, 2 can reach each other, and 2 are needed');
    await sees(page, '#log', `${next} was elected leader in term`);
    await sees(page, '#log', `${old} is a follower`);
    await press(page, 'Write to', old, next);
    await sees(page, '#log', `${old} received a test write: CLUSTERDOWN The group has no leader`);
    await sees(page, '#log', `${next} received a test write: done, the counter is 2`);
    await log(old).filter({hasText: /last \d+ · committed \d+ · applied \d+ · \d+\sbehind/}).waitFor();
    assert.ok(await log(old).locator('.missing').count() > await log(next).locator('.missing').count());
    assert.equal(await page.locator('#groups .wall:visible').count(), 1);
    await shows(page, 'raft-behind', `${old} is partitioned`);

    await press(page, 'Heal', old);
    await sees(page, 'h1', 'Healthy');
    await page.waitForFunction(() => new Set([...document.querySelectorAll('.indexes')].map(line => line.textContent)).size === 1);
  });

  await step(page, 'every member is partitioned and healed', async () => {
    await press(page, 'Partition', ...ports);
    await page.locator('#groups .cut').nth(2).waitFor();
    await sees(page, '#detail', '3 of 3 members are running, but no 2 of them can reach each other');
    await shows(page, 'raft-partitioned', 'No majority');
    await press(page, 'Heal', ...ports);
    await sees(page, 'h1', 'Healthy');
  });

  await step(page, 'one running member has no majority, and changes are refused', async () => {
    const old = await leader(page);
    await press(page, 'Stop', old);
    const survivor = await leader(page, old);
    const follower = ports.find(port => port !== old && port !== survivor);
    await remove(page, follower);
    await refused(page, `Remove ${follower}`, 'Without it, 1 of 2 members is running, and 2 are needed.');

    const said = await record(page);
    await press(page, 'Stop', follower);
    const count = '1 of 3 members is running, and 2 are needed';
    await sees(page, '#detail', count);
    await row(page, survivor).filter({hasText: 'follower in term'}).waitFor();
    const {headlines, events} = await said();
    assert.deepEqual(headlines.slice(headlines.indexOf('No majority')), ['No majority']);
    assert.deepEqual(withoutElections(events), [`${follower} has stopped`]);
    await remove(page, old);
    await refused(page, `Remove ${old}`, `Cannot remove the node. ${count}.`);
    await act(page, 'Add node');
    await refused(page, 'Add node', `Cannot add a node. ${count}.`);
    await shows(page, 'raft-minority', 'No majority');

    await press(page, 'Stop', survivor);
    await sees(page, '#detail', '0 of 3 members are running');
    await shows(page, 'raft-stopped', 'No majority');
  });

  await step(page, 'the member with the lowest port starts and follows, and nothing else changes', async () => {
    await press(page, 'Start', ...higher);
    await leader(page);
    await sees(page, 'h1', `${lowest} is stopped`);
    const said = await record(page);
    await press(page, 'Start', lowest);
    await shows(page, 'raft-starting', new RegExp(`${lowest} is starting|Healthy`));
    await sees(page, 'h1', 'Healthy');
    const {headlines, events} = await said();
    assert.deepEqual(withoutElections(events), [`${lowest} is starting`]);
    assert.ok(events.some(line => line.startsWith(`${lowest} is a follower in term`)));
    const hadElection = events.some(line => line.includes('was elected'));
    assert.deepEqual(headlines.filter(line => !hadElection && line !== 'Healthy' && !line.startsWith(lowest)), []);
  });

  await step(page, 'adding a member and removing the leader are one event each', async () => {
    const said = await record(page);
    await act(page, 'Add node');
    await sees(page, '#log', 'has joined');
    await sees(page, '#detail', '4 of 4 members are running, and 3 are needed');
    assert.match(withoutElections((await said()).events).join('; '), /^\d+ has joined$/);

    const old = await leader(page);
    await remove(page, old);
    await sees(page, '#log', `${old} was removed`);
    await sees(page, '#detail', '3 of 3 members are running, and 2 are needed');
    assert.deepEqual(withoutElections((await said()).events).slice(1), [`${old} was removed`]);
  });

  await step(page, 'a suspended playground is not responding', async () => {
    const pid = Number(process.env.PLAYGROUND_PID);
    process.kill(pid, 'SIGSTOP');
    try {
      await shows(page, 'raft-suspended', 'The playground is not responding');
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    await sees(page, 'h1', 'Healthy');
  });
}));
