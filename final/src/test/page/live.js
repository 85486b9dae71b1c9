// Helpers for the page of a real playground, whose address is in PAGE.

import assert from 'node:assert/strict';
import {connect} from 'node:net';
import {text} from 'node:stream/consumers';
import {act, faint, sees, visit} from './browser.js';

/** @typedef {import('playwright-core').Page} Page */

const DESK = {width: 1280, height: 900};
export const PHONE = {width: 320, height: 740};

/** A node is a process, which takes its time to start on a busy machine. */
const PATIENCE = 180_000;

/**
 * Runs one step of a test. A failure ends the test, because each step starts where the previous one has ended.
 * @param {Page} page
 * @param {string} name
 * @param {() => Promise<void>} run
 */
export async function step(page, name, run) {
  try {
    await run();
  } catch (cause) {
    throw new Error(`${name}. The page shows:\n${await page.locator('body').innerText()}`, {cause});
  }
}

/**
 * @param {(page: Page, ports: string[]) => Promise<void>} test gets the nodes' ports in ascending order
 */
export const visitPlayground = test => visit(process.env.PAGE, {patience: PATIENCE, expected: /400/}, async page => {
  await test(page, (await page.locator('.shard .node strong').allInnerTexts()).sort());
});

/**
 * @param {Page} page
 * @param {string} port
 */
export const row = (page, port) => page.locator('.shard .node').filter({has: page.getByText(port, {exact: true})});

/**
 * Presses a button for each node, and expects that none is refused.
 * @param {Page} page
 * @param {string} word
 * @param {string[]} ports
 */
export async function press(page, word, ...ports) {
  for (const port of ports) {
    const [response] = await act(page, `${word} ${port}`);
    assert.ok(response.ok(), await response.text());
  }
}

/**
 * @param {Page} page
 * @param {string} port
 */
export async function remove(page, port) {
  await page.getByRole('button', {name: `Remove ${port}`}).click();
  await act(page, 'Remove and delete its data');
}

/**
 * Expects a message in the same element as a button, and on the screen.
 * @param {Page} page
 * @param {string} button
 * @param {string} message
 */
export async function refused(page, button, message) {
  const alert = page.locator('.controls').filter({has: page.getByRole('button', {name: button, exact: true})}).getByRole('alert');
  await alert.filter({hasText: message}).waitFor();
  const {y, height} = await alert.boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height + 1, 'the message is outside the screen');
}

/**
 * Records what the page says from now on, except that something is not responding, which a busy machine can cause.
 * @param {Page} page
 * @returns {Promise<() => Promise<{headlines: string[], events: string[]}>>}
 */
export async function record(page) {
  const said = await page.evaluateHandle(() => {
    const events = () => [...document.querySelectorAll('#log li')].reverse();
    const old = new Set(events());
    const headlines = [];
    const h1 = document.querySelector('h1');
    new MutationObserver(() => headlines.push(h1.textContent)).observe(h1, {childList: true});
    return () => ({headlines, events: events().filter(event => !old.has(event)).map(event => event.lastChild.data)});
  });
  return async () => {
    const {headlines, events} = await said.evaluate(get => get());
    const isSound = line => !line.includes('responding');
    return {headlines: headlines.filter(isSound), events: events.filter(isSound)};
  };
}

/**
 * Waits for a headline, and checks that the page then fits a phone and is legible. With SCREENSHOTS it saves the page at
 * both widths.
 * @param {Page} page
 * @param {string} name
 * @param {string | RegExp} headline
 */
export async function shows(page, name, headline) {
  await sees(page, 'h1', headline);
  assert.deepEqual(await page.evaluate(faint), []);
  for (const [size, viewport] of Object.entries({phone: PHONE, desk: DESK})) {
    await page.setViewportSize(viewport);
    await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth);
    if (process.env.SCREENSHOTS) {
      await page.screenshot({path: `${process.env.SCREENSHOTS}/${name}-${size}.png`, fullPage: true, animations: 'disabled'});
    }
  }
}

/**
 * Sends an inline command to a node.
 * @param {string} port
 * @param {string} command
 */
export function ask(port, command) {
  const socket = connect(Number(port), '127.0.0.1');
  socket.write(`${command}\r\nQUIT\r\n`);
  return text(socket);
}

/**
 * Repeats a command until its reply contains a text.
 * @param {string} port
 * @param {string} command
 * @param {string} expected
 * @param {() => Promise<unknown>} [help] runs after each other reply
 */
export async function untilReply(port, command, expected, help) {
  const patience = AbortSignal.timeout(PATIENCE);
  while (!(await ask(port, command)).includes(expected)) {
    patience.throwIfAborted();
    await help?.();
  }
}
