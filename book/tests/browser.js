// The built site on a local server, and a browser that visits it.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after} from 'node:test';
import {chromium} from 'playwright-core';
import {serve} from '../build/serve.js';

const BASE = process.env.BASE ?? '/';
const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], {encoding: 'utf8'}).trim();
export const browser = await chromium.launch({executablePath});
// Somebody's copy of the repository, with what a run of the tests leaves there.
export const copy = mkdtempSync(join(tmpdir(), 'book-'));
const server = await serve(0, copy, BASE);
export const home = `http://127.0.0.1:${server.address().port}${BASE.slice(0, -1)}`;

after(async () => {
  await browser.close();
  server.close();
  rmSync(copy, {recursive: true});
});

export const PHONE = {width: 360, height: 740};
export const DESK = {width: 1440, height: 900};

/** A page is displayed before its script has started. */
export const started = page => page.waitForFunction(() => document.querySelector('#app').__vue_app__);

/** Waits until no diagram of the page is still to be rendered. */
export const diagramsDone = page => page.waitForFunction(() =>
  [...document.querySelectorAll('.vp-doc .diagram')].every(({dataset}) => ['rendered', 'failed'].includes(dataset.state)));

/** Navigates as a click on a link does, which is much cheaper than loading the site again. */
export async function follow(page, {link: href, title}) {
  await page.evaluate(to => document.body.appendChild(Object.assign(document.createElement('a'), {href: to})).click(), href);
  await page.locator('main h1', {hasText: title}).waitFor();
}

/**
 * Opens a page, lets a test use it, and expects that the browser had nothing to complain about,
 * except for messages that match the option `tolerated`.
 */
export async function visit(path, {tolerated, ...options}, use) {
  const context = await browser.newContext({viewport: DESK, ...options});
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  page.setDefaultNavigationTimeout(120_000);
  const complaints = [];
  page.on('console', message => ['error', 'warning'].includes(message.type()) && complaints.push(message.text()));
  page.on('pageerror', error => complaints.push(error.stack));
  page.on('request', request => /^(data:|blob:)/.test(request.url()) || request.url().startsWith(home) || complaints.push(`asked ${request.url()}`));
  try {
    await page.goto(home + path);
    await use(page);
    assert.deepEqual(complaints.filter(text => !tolerated?.test(text)), []);
  } finally {
    await context.close();
  }
}
