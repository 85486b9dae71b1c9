// A real browser that looks at the page of a made-up cluster.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {chromium} from 'playwright-core';
import {FakeCluster} from './fake-cluster.js';
import {FakePort} from './fake-port.js';

const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], {encoding: 'utf8'}).trim();
// Without a GPU, Chromium would emulate one, which costs more CPU than drawing in software.
const browser = await chromium.launch({executablePath, args: ['--disable-gpu', '--disable-software-rasterizer']});

export const close = () => browser.close();

/**
 * Opens a page, lets a test use it, and then expects that the browser had nothing to complain about.
 * @param {{expected?: RegExp, patience?: number} & import('playwright-core').BrowserContextOptions} options
 *   `expected` is a complaint that belongs to the test, `patience` how many milliseconds to wait for something
 * @param {(page: import('playwright-core').Page) => Promise<void>} test
 */
export async function visit(home, {expected, patience = 30_000, ...options}, test) {
  const context = await browser.newContext({viewport: {width: 1280, height: 900}, ...options});
  const page = await context.newPage();
  page.setDefaultTimeout(patience);
  const complaints = [];
  page.on('console', message => ['error', 'warning'].includes(message.type()) && complaints.push(message.text()));
  page.on('pageerror', error => complaints.push(error.stack));
  page.on('request', request => request.url().startsWith(home) || complaints.push(`asked ${request.url()}`));
  try {
    await page.goto(home);
    await sees(page, 'h1', 'Healthy');
    await test(page);
    assert.deepEqual(complaints.filter(text => !expected?.test(text)), []);
  } finally {
    await context.close();
  }
}

/**
 * Opens the page of a made-up cluster.
 * @param {{cluster?: object}} options also those of `visit`
 * @param {(page: import('playwright-core').Page, port: FakePort) => Promise<void>} test
 */
export async function open({cluster, ...options}, test) {
  const port = new FakePort(new FakeCluster(cluster));
  try {
    await visit(await port.listen(), options, page => test(page, port));
  } finally {
    port.close();
  }
}

/**
 * Clicks a button and waits for the response. A click alone can return before the cluster receives the request.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
export const act = (page, name) => Promise.all([
  page.waitForResponse(response => response.request().method() === 'POST'),
  page.getByRole('button', {name, exact: true}).click(),
]);

/** Waits until an element has a text. */
export const sees = (page, selector, text) => page.locator(selector).filter({hasText: text}).first().waitFor();

/** Notices an element even if it is gone again soon. To be called before it can come; the answer waits for it. */
export async function watch(page, selector) {
  await page.evaluate(awaited => {
    const look = () => document.querySelector(awaited) && (document.documentElement.dataset.seen = awaited);
    new MutationObserver(look).observe(document.body, {childList: true, subtree: true});
  }, selector);
  return () => page.locator(`html[data-seen="${selector}"]`).waitFor({state: 'attached'});
}

/** Texts whose contrast is below 4.5 to 1, the least that WCAG's level AA allows. Runs in the browser. */
export function faint() {
  const pixel = document.createElement('canvas').getContext('2d', {willReadFrequently: true});
  const light = colour => {
    pixel.fillStyle = colour;
    pixel.fillRect(0, 0, 1, 1);
    const [r, g, b] = [...pixel.getImageData(0, 0, 1, 1).data].map(value => value / 255)
      .map(value => value <= 0.04 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
    return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
  };
  const ground = element => {
    const disc = element.tagName === 'text' ? element.parentNode.querySelector('circle') : null;
    const colour = disc ? getComputedStyle(disc).fill : getComputedStyle(element).backgroundColor;
    return colour === 'rgba(0, 0, 0, 0)' ? ground(element.parentElement) : colour;
  };
  return [...document.querySelectorAll('body *')]
    .filter(element => [...element.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim()))
    .filter(element => !['SCRIPT', 'NOSCRIPT', 'title'].includes(element.tagName))
    .map(element => {
      const style = getComputedStyle(element);
      const [a, b] = [light(element.tagName === 'text' ? style.fill : style.color), light(ground(element))];
      return {text: element.textContent, contrast: Math.max(a, b) / Math.min(a, b)};
    })
    .filter(({contrast}) => contrast < 4.5);
}
