// The page of a real Raft group: `./serve --raft 3` with new data, whose process ID is in PLAYGROUND_PID.

import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {act, close, sees} from './browser.js';
import {ask, press, record, refused, remove, row, shows, step, untilReply, visitPlayground} from './live.js';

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
const withoutElections = events => events.filter(line => !/was elected|still believes|is a follower|discarded/.test(line));

test('the page tells the truth about a Raft group', () => visitPlayground(async (page, ports) => {
  const [lowest, ...higher] = ports;
  const log = port => page.locator('.logs li').filter({has: page.getByText(port, {exact: true})});
  const answers = (port, text) => row(page, port).locator('.answer').filter({hasText: text}).waitFor();

  await step(page, 'the entry of a partitioned leader is discarded', async () => {
    const first = await leader(page);
    await press(page, 'Write to', first);
    await answers(first, `${first} committed the write, and the counter is 1.`);
    const follower = ports.find(port => port !== first);
    await press(page, 'Write to', follower);
    await answers(follower, `${follower} wrote nothing, and redirected the client to ${first}.`);
    await shows(page, 'raft-healthy', 'Healthy');
    assert.ok(await page.locator('#ring').isHidden());

    // The playground of this test makes its first member slow, so that it leads until the partition is healed.
    const old = lowest;
    await untilReply(old, 'INFO raft', 'raft_leads:1', () => Promise.all(ports.map(port => ask(port, `RAFT TRANSFER 127.0.0.1:${old}`))));
    await sees(page, '#detail', `${old} leads term`);
    await press(page, 'Partition', old);
    await page.getByRole('button', {name: `Write to ${old}`}).click();
    const lost = log(old).locator('.stored').last();
    await lost.waitFor();
    const next = await leader(page, old);
    await sees(page, '#detail', '3 of 3 members are running, 2 can reach each other, and 2 are needed');
    await sees(page, '#log', `${next} was elected leader in term`);
    await press(page, 'Write to', next);
    await answers(next, `${next} committed the write, and the counter is 2.`);
    const [index, term] = await lost.evaluate(cell => [cell.dataset.index, cell.textContent]);
    const rival = log(next).locator(`.applied[data-index="${index}"]`);
    assert.notEqual(await rival.textContent(), term);
    const colour = cell => getComputedStyle(cell).borderColor;
    assert.notEqual(await rival.evaluate(colour), await lost.evaluate(colour));
    await log(old).filter({hasText: /last\s\d+ · committed\s\d+ · applied\s\d+ · \d+\sbehind/}).waitFor();
    await row(page, old).filter({hasText: `leader in term ${term}, partitioned`}).waitFor();
    assert.equal(await page.locator('#groups .wall:visible').count(), 1);
    await shows(page, 'raft-behind', `${old} is partitioned`);

    await press(page, 'Heal', old);
    await sees(page, '#log', new RegExp(`${old} discarded its uncommitted entry \\d+ of term ${term}`));
    await sees(page, '#log', new RegExp(`${old} .*, so the outcome of the write is unknown`));
    await sees(page, 'h1', 'Healthy');
    await page.waitForFunction(() => new Set([...document.querySelectorAll('.indexes')].map(line => line.textContent)).size === 1);
    await shows(page, 'raft-discarded', 'Healthy');
    assert.ok(await page.locator('#operations path').count() >= 2, 'the chart has lost the old leader');

    // It is slow until it is killed.
    await press(page, 'Stop', old);
    await press(page, 'Write to', await leader(page, old));
    await log(old).filter({hasText: /\d+\sbehind/}).waitFor();
    await press(page, 'Start', old);
    await sees(page, 'h1', 'Healthy');
  });

  await step(page, 'every member is partitioned and healed', async () => {
    await press(page, 'Partition', ...ports);
    await page.locator('#groups .cut').nth(2).waitFor();
    await sees(page, '#detail', '3 of 3 members are running, but no 2 of them can reach each other');
    await row(page, lowest).filter({hasText: /follower in term \d+, partitioned[^]*It refuses clients/}).waitFor();
    await press(page, 'Write to', lowest);
    await answers(lowest, `${lowest} refused the write, because it believes: “CLUSTERDOWN The group has no leader”.`);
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
    await shows(page, 'raft-starting', new RegExp(`${lowest} is (starting|loading)|Healthy`));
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
    await shows(page, 'raft-four', 'Healthy');
    const picture = await page.locator('#groups svg').boundingBox();
    for (const role of await page.locator('#groups .role').all()) {
      const {y, height} = await role.boundingBox();
      assert.ok(y + height <= picture.y + picture.height, 'a role is behind the logs');
    }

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
