// Where links, Back and Tab take the reader, in a real browser.

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {ROOT, exercisePages, link, pageOf, pages} from '../build/repository.js';
import {DESK, PHONE, diagramsDone, follow, home, started, visit} from './browser.js';

/** @typedef {import('playwright-core').Page} Page */

/** VitePress puts the text of a heading this many pixels below the top of the window. */
const HEADING_TOP = 134;

/** @param {string} id */
const lesson = id => exercisePages.find(({exercise}) => exercise.id === id);

/**
 * Waits until everything that can change the page's height has loaded and been laid out.
 * @param {Page} page
 */
async function settled(page) {
  await started(page);
  await diagramsDone(page);
  await page.waitForFunction(() => [...document.images].every(({complete}) => complete)
    && [...document.querySelectorAll('iframe')].every(({style}) => style.height));
  await page.evaluate(async () => {
    await document.fonts.ready;
    for (let frame = 0; frame < 3; frame++) {
      await new Promise(requestAnimationFrame);
    }
  });
}

/**
 * @param {Page} page
 * @param {string} name
 */
async function screenshot(page, name) {
  if (process.env.SCREENSHOTS) {
    const path = join(process.env.SCREENSHOTS, `${name}-${page.viewportSize().width}.png`);
    await page.screenshot({path, animations: 'disabled'});
  }
}

/**
 * @param {Page} page
 * @param {string} anchor
 */
async function assertLandsOn(page, anchor) {
  await settled(page);
  const top = await page.locator(`[id="${anchor}"]`).evaluate(heading =>
    heading.getBoundingClientRect().top + Number.parseFloat(getComputedStyle(heading).paddingTop));
  assert.ok(Math.abs(top - HEADING_TOP) < 2, `${page.url()}: the heading is at ${top}`);
}

test('every image states its size', () => {
  const images = pages.flatMap(({file}) =>
    readFileSync(join(ROOT, 'book/target/site', file.replace(/md$/, 'html')), 'utf8')
      .match(/<img [^>]*>/g) ?? []);
  assert.ok(images.length > 100);
  assert.deepEqual(images.filter(image => !/ width="\d+" height="\d+"/.test(image)), []);
});

test('Start here leads to 1.0 and week 1', () => visit('/START-HERE.html', {}, async page => {
  const next = await page.locator('.pager-link.next').getAttribute('href');
  assert.match(next, /^\/week01-cache\/week1\/(index\.html)?$/);
  assert.notEqual(await page.locator(`main a[href="${link(lesson('1.0'))}"]`).count(), 0);
}));

for (const viewport of [DESK, PHONE]) {
  const at = `${viewport.width} pixels wide`;
  const open = (/** @type {string} */ path, /** @type {(page: Page) => Promise<void>} */ use) =>
    visit(path, {viewport}, use);
  const task = `${link(lesson('6.4'))}#your-task`;

  test(`links and search results land on their heading, ${at}`, () => open('/', async page => {
    await started(page);
    // Safari has no scroll anchoring, which would hide some of the movement.
    await page.addStyleTag({content: '* { overflow-anchor: none; }'});
    await page.keyboard.press('Control+k');
    await page.locator('.VPLocalSearchBox input').fill('hash flooding');
    await page.locator('.result[href$="1.1-hash-table.html#where-it-goes-wrong"]').click();
    await assertLandsOn(page, 'where-it-goes-wrong');
    await screenshot(page, 'search-result');

    // These sections follow sequence diagrams and demonstrations.
    const introduction = pageOf.get('week07-raft/week7/README.md');
    const lastDemo = introduction.text.split('\n').findLastIndex(line => /<!-- demo:/.test(line));
    for (const [target, anchor] of [[lesson('6.4'), 'your-task'],
      [introduction, introduction.headings.find(({line}) => line > lastDemo).anchor]]) {
      await follow(page, {link: `${link(target)}#${anchor}`, title: target.title});
      await assertLandsOn(page, anchor);
    }
    await page.goto(`${home}${link(lesson('4.2'))}#your-task`);
    await assertLandsOn(page, 'your-task');
  }));

  test(`Back returns to the place that the reader left, ${at}`, () => open(task, async page => {
    await settled(page);
    await page.locator('summary', {hasText: /^Hint 1/}).click();
    await page.locator('.reference summary').click();
    const place = () => page.evaluate(() =>
      [Math.round(scrollY), document.querySelectorAll('details[open]').length]);
    for (const [name, selector] of [['source', '.reference a'], ['next', '.pager-link.next']]) {
      const away = page.locator(selector).last();
      await away.evaluate(element => element.scrollIntoView({block: 'center'}));
      const left = await place();
      await screenshot(page, `before-${name}`);
      await away.click();
      await page.locator('h1', {hasText: /^(?!6\.4 )/}).waitFor();
      await screenshot(page, name);
      await page.goBack();
      await page.locator('h1', {hasText: /^6\.4 /}).waitFor();
      await settled(page);
      assert.deepEqual(await place(), left, name);
      await screenshot(page, `back-from-${name}`);
    }
  }));
}

test('Tab enters no closed menu', () => visit('/overview.html', {viewport: PHONE}, async page => {
  await started(page);
  const tabUntilIn = async (/** @type {string} */ selector) => {
    const passed = [];
    while (passed.length < 60 && await page.locator(`${selector} :focus`).count() === 0) {
      await page.keyboard.press('Tab');
      passed.push(await page.evaluate(() => ({
        text: document.activeElement.textContent.trim(),
        isOnScreen: document.activeElement.getBoundingClientRect().right > 0,
      })));
    }
    assert.equal(await page.locator(`${selector} :focus`).count(), 1);
    return passed;
  };
  assert.deepEqual((await tabUntilIn('main')).filter(({isOnScreen}) => !isOnScreen), []);
  await page.getByRole('button', {name: 'Menu'}).press('Enter');
  await tabUntilIn('.VPSidebar');
  await screenshot(page, 'menu');
}));
