// The book in a real browser, as a reader has it: on a phone, at a desk, by day and by night.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, test} from 'node:test';
import {chromium} from 'playwright-core';
import {exercises} from '../build/course.js';
import {runs} from '../build/runs.js';
import {serve} from '../build/serve.js';
import {troubles} from './legible.js';

const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], {encoding: 'utf8'}).trim();
const browser = await chromium.launch({executablePath});
// Somebody's copy of the repository, with what a run of the tests leaves there.
const copy = mkdtempSync(join(tmpdir(), 'book-'));
const server = await serve(0, copy);
const home = `http://127.0.0.1:${server.address().port}`;

after(async () => {
  await browser.close();
  server.close();
  rmSync(copy, {recursive: true});
});

const modules = exercises();
const [week] = modules;
const first = week.exercises[0];
const last = week.exercises.at(-1);
const withoutAnchor = link => link.replace(/#.*$/, '');

const PHONE = {width: 360, height: 740};
const DESK = {width: 1440, height: 900};
const PAGES = ['/', '/START-HERE.html', ...modules.map(module => withoutAnchor(module.exercises[0].link)), '/kill-matrix/',
  '/kill-matrix/week01.html', '/kill-matrix/runs/', `/${runs[0].file}`, '/board.html', '/book/redis-source.html', '/code/LICENSE.html',
  '/docs/commands.html', '/docs/design-decisions.html', '/exercises/system-design.html'];

/** Opens a page, lets a test use it, and expects that the browser had nothing to complain about. */
async function visit(path, options, use) {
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
    assert.deepEqual(complaints, []);
  } finally {
    await context.close();
  }
}

for (const [name, viewport, colorScheme] of [['phone', PHONE, 'dark'], ['desk', DESK, 'light']]) {
  test(`${name}, ${colorScheme}: every kind of page fits, and nothing complains`, () => visit('/', {viewport, colorScheme}, async page => {
    const hard = [];
    for (const path of PAGES) {
      await page.goto(home + path);
      await page.locator('main h1').waitFor();
      const [width, isDark] = await page.evaluate(() =>
        [document.documentElement.scrollWidth, document.documentElement.classList.contains('dark')]);
      assert.ok(width <= viewport.width, `${path} is ${width} pixels wide`);
      if (!/\/runs\/./.test(path)) {
        // A drawn run follows the system by itself.
        assert.equal(isDark, colorScheme === 'dark', path);
      }
      hard.push(...(await page.evaluate(troubles)).map(trouble => `${path}: ${trouble}`));
      if (process.env.SCREENSHOTS) {
        await page.screenshot({path: join(process.env.SCREENSHOTS, `${path.replace(/\W+/g, '-')}${name}.png`)});
      }
    }
    assert.deepEqual(hard, []);
  }));
}

test('the search finds an exercise without asking anybody else', () => visit('/', {}, async page => {
  // A page is shown before its script listens for keys.
  await page.waitForFunction(() => document.querySelector('#app').__vue_app__);
  await page.keyboard.press('Control+k');
  await page.locator('.VPLocalSearchBox input').fill(last.title);
  await page.locator('.VPLocalSearchBox .result', {hasText: last.title}).first().click();
  await page.waitForURL(url => url.hash === last.link.replace(/^.*#/, '#'));
}));

test('the number of an exercise finds it', () => visit('/', {}, async page => {
  await page.waitForFunction(() => document.querySelector('#app').__vue_app__);
  await page.keyboard.press('Control+k');
  for (const {id, title} of [week.exercises[2], last]) {
    await page.locator('.VPLocalSearchBox input').fill(id);
    await page.locator('.VPLocalSearchBox .result').first().filter({hasText: title}).waitFor();
  }
}));

test('an exercise leads to the line of code that it is about, and the code back to the exercise', () => visit(withoutAnchor(first.link), {}, async page => {
  const link = page.locator('main a[href*="/code/"][href*="#L"]').first();
  const member = (await link.textContent()).replace(/^.*\./, '');
  await link.click();
  await page.waitForURL(/\/code\/.*#L\d+$/);
  const line = Number(await page.locator('.numbers a:target').textContent());
  const code = await page.locator('code').last().textContent();
  assert.ok(code.split('\n')[line - 1].includes(`${member}(`), `line ${line} has no ${member}`);
  await page.locator('nav a', {hasText: first.title}).click();
  await page.waitForURL(url => url.hash === first.link.replace(/^.*#/, '#'));
}));

test('a link with an older title finds the exercise by its number', () => {
  const page = withoutAnchor(first.link);
  const third = week.exercises[2].link.replace(/^.*#/, '');
  return visit(`${page}#${third.replace(/-.*/, '-its-older-title')}`, {}, async page => {
    await page.waitForFunction(id => Math.abs(document.getElementById(id).getBoundingClientRect().top) < innerHeight, third);
  });
});

test('a dark page is printed on white', () => visit('/', {colorScheme: 'dark'}, async page => {
  await page.waitForFunction(() => document.querySelector('#app').__vue_app__);
  const colors = await page.evaluate(() => ['beforeprint', 'afterprint'].map(event => {
    dispatchEvent(new Event(event));
    return getComputedStyle(document.documentElement).getPropertyValue('--vp-c-bg');
  }));
  assert.notEqual(colors[0], colors[1]);
  assert.match(colors[0], /^#f{3,6}$/);
}));

test('drawings are drawn', () => visit(withoutAnchor(first.link), {}, async page => {
  assert.ok(await page.locator('.drawing svg path.line').count() > 0);
}));

test('the board follows the tests of the copy that it is read from', () => visit('/board.html', {}, async page => {
  const row = page.locator('li', {hasText: first.title});
  await row.filter({hasText: 'not started'}).waitFor();
  mkdirSync(join(copy, week.module, 'target'), {recursive: true});
  writeFileSync(join(copy, week.module, 'target/progress.txt'), `${first.id} done 1 5f0c\n${week.exercises[1].id} open 0 5f0c\n`);
  await row.filter({hasText: 'done'}).waitFor();
  await page.getByText(`1 of ${week.exercises.length} exercises`).waitFor();
  await page.locator('.next a', {hasText: week.exercises[1].title}).click();
  await page.locator('main h2', {hasText: week.exercises[1].title}).waitFor();
}));
