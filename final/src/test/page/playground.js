// The page of a real cluster: a playground runs at the address in PAGE, with a replica for each primary.

import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {close, sees, visit} from './browser.js';

after(close);

/** A node is a process: on a busy machine it takes its time to start. */
const patience = 180_000;

test('a slot is moved, its node is killed, and the replica takes over', () => visit(process.env.PAGE, {patience}, async page => {
  const button = name => page.getByRole('button', {name, exact: true});
  const owner = page.locator('#found .node b');
  await sees(page, '#detail', 'and each has a replica.');
  await page.getByLabel('Find a key').fill('foo');
  await sees(page, '#found', '12,182');
  const first = await owner.innerText();

  const second = await page.getByLabel('Move this slot to').locator('option').first().innerText();
  await button('Move').click();
  await sees(page, '#found .node b', new RegExp(`^${second}$`));
  await sees(page, 'h1', 'Healthy');
  assert.notEqual(second, first);

  await button(`Stop ${second}`).click();
  await sees(page, 'h1', `${second} is stopped`);
  await sees(page, '#detail', 'All slots are served.');
  assert.notEqual(await owner.innerText(), second);

  await button(`Start ${second}`).click();
  await sees(page, 'h1', 'Healthy');
  await sees(page, '#detail', 'and each has a replica.');
}));
