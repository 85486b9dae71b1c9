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

/**
 * The scroll position, and the titles of the open folds.
 * @param {Page} page
 */
const placeOf = page => page.evaluate(() => [Math.round(scrollY),
  ...[...document.querySelectorAll('details[open] > summary')].map(({textContent}) => textContent)]);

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
    for (const [name, selector] of [['source', '.reference a'], ['next', '.pager-link.next']]) {
      const away = page.locator(selector).last();
      await away.evaluate(element => element.scrollIntoView({block: 'center'}));
      const left = await placeOf(page);
      await screenshot(page, `before-${name}`);
      await away.click();
      await page.locator('h1', {hasText: /^(?!6\.4 )/}).waitFor();
      await screenshot(page, name);
      await page.goBack();
      await page.locator('h1', {hasText: /^6\.4 /}).waitFor();
      await settled(page);
      assert.deepEqual(await placeOf(page), left, name);
      await screenshot(page, `back-from-${name}`);
    }
  }));

  test(`Back and Forward keep each place within a page, ${at}`, () => open(link(lesson('8.3')), async page => {
    const hint = page.locator('summary', {hasText: /^Hint 1/});
    const below = page.locator('main p a[href="#see-it-run"]');
    const move = async (/** @type {number} */ steps) => {
      await page.evaluate(by => new Promise(resolve => {
        addEventListener('popstate', resolve, {once: true});
        history.go(by);
      }), steps);
      await page.waitForLoadState('networkidle');
      await settled(page);
    };
    // An earlier visit of the same address left the hint open.
    await settled(page);
    await hint.click();
    await page.locator('.pager-link.next').click();
    await page.locator('h1', {hasText: /^8\.4 /}).waitFor();
    await move(-1);
    await page.locator('details[open]').waitFor();
    await hint.click();

    await below.evaluate(element => element.scrollIntoView({block: 'center'}));
    const first = await placeOf(page);
    await below.click();
    await assertLandsOn(page, 'see-it-run');
    await page.locator('summary', {hasText: /^Why the reference/}).click();
    const second = await placeOf(page);
    await move(-1);
    assert.deepEqual(await placeOf(page), first, 'Back');
    await move(1);
    assert.deepEqual(await placeOf(page), second, 'Forward');

    await hint.click();
    const third = await placeOf(page);
    await page.keyboard.press('Control+k');
    await page.locator('.VPLocalSearchBox').waitFor();
    await move(-1);
    await page.locator('.VPLocalSearchBox').waitFor({state: 'detached'});
    assert.deepEqual(await placeOf(page), third, 'Back closes the search');
  }));
}

test('Tab continues in the section to which a link or search result leads', () => visit('/', {}, async page => {
  const assertTabsInto = async (/** @type {string} */ anchor) => {
    await assertLandsOn(page, anchor);
    await page.keyboard.press('Tab');
    // The first stop of a section is the link beside its heading.
    assert.equal(await page.evaluate(() => document.activeElement.closest('h2, h3')?.id), anchor);
  };
  const result = page.locator('.result.selected');
  await started(page);
  await follow(page, {link: `${link(lesson('8.3'))}#worked-example`, title: lesson('8.3').title});
  await assertTabsInto('worked-example');
  await page.locator('main p a[href="#see-it-run"]').press('Enter');
  await assertTabsInto('see-it-run');
  // The first result is on this page, and the second on another.
  for (const [query, anchor, choose] of [
    ['sessions in the snapshot step 3', 'step-3-sessions-in-the-snapshot', () => result.click()],
    ['holding the replies', 'step-1-holding-the-replies', () => page.keyboard.press('Enter')]]) {
    await page.getByRole('button', {name: 'Search'}).click();
    await page.locator('.VPLocalSearchBox input').fill(query);
    await result.and(page.locator(`[href$="#${anchor}"]`)).waitFor();
    await choose();
    await assertTabsInto(anchor);
  }
}));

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
