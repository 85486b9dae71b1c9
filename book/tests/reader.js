// The book in a real browser, as a reader has it: on a phone, at a desk, by day and by night.

import assert from 'node:assert/strict';
import {mkdirSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {sections} from '../build/course.js';
import {designs, isFigure, link, linked, pages, read} from '../build/repository.js';
import {DESK, PHONE, browser, copy, diagramsDone, follow, home, started, visit} from './browser.js';
import {TRACE} from './fixture.js';
import {labelTroubles, troubles} from './legible.js';

const all = sections();
const [week] = all;
const exercise = id => all.flatMap(({exercises}) => exercises).find(each => each.id === id);

/** One page for each set of colors. These are checked in both themes. */
const STYLED = ['/', exercise('6.4').link, '/kill-matrix/exercises.html', `/kill-matrix/runs/${TRACE}`, '/board.html', '/code/LICENSE.html'];
/** Pages with wide tables, code or images, which only a phone is too narrow for. */
const WIDE = ['/overview.html', '/GLOSSARY.html', week.link, exercise('1.1').link, all.at(-1).exercises[0].link, '/docs/memory.html'];

for (const [name, viewport, colorScheme, paths] of [['phone', PHONE, 'dark', [...STYLED, ...WIDE]], ['desk', DESK, 'light', STYLED]]) {
  test(`${name}, ${colorScheme}: every kind of page fits, and nothing complains`, () => visit('/', {viewport, colorScheme}, async page => {
    const hard = [];
    for (const path of paths) {
      if (path !== '/') {
        await page.goto(home + path);
      }
      await page.locator('main h1').waitFor();
      await diagramsDone(page);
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

test('the search lists the page that teaches a term, or the design of a product, first', () => visit('/', {}, async page => {
  await started(page);
  await page.keyboard.press('Control+k');
  const input = page.locator('.VPLocalSearchBox input');
  const best = page.locator('.VPLocalSearchBox .result').first();
  const partitions = pages.find(({path}) => path === 'GLOSSARY.md').text.match(/^\| \*\*network partition\*\*.*?\| \[(\d\.\d+)/im)[1];
  const expected = {'AppendEntries': '7.2', 'network partition': partitions, 'log compaction': '7.5', 'PSYNC': '4.5', '2.2': '2.2'};
  const products = {Uber: 'nearby-drivers', WhatsApp: 'chat', Twitter: 'news-feed', Ticketmaster: 'ticket-booking',
    TinyURL: 'url-shortener', Kafka: 'message-queue', 'design uber': 'nearby-drivers'};
  for (const [query, id] of Object.entries({...products, ...expected})) {
    await input.fill('');
    await best.waitFor({state: 'detached'});
    await input.fill(query);
    assert.equal((await best.getAttribute('href')).replace(/#.*/, ''), exercise(id).link, query);
  }
  await best.click();
  await page.locator('main h1', {hasText: exercise('2.2').title}).waitFor();
}));

test('every sequence diagram is rendered, has a name and is legible on a phone without scrolling', () => {
  const withDiagrams = pages.filter(({text}) => /^```mermaid$/m.test(text));
  ['4.2', '6.4', '7.3'].forEach(id => assert.ok(withDiagrams.some(page => page.exercise?.id === id), `${id} has no diagram`));
  return visit('/', {viewport: {width: 390, height: 844}}, async page => {
    await started(page);
    for (const each of withDiagrams) {
      await follow(page, {link: link(each), title: each.title});
      await diagramsDone(page);
      const diagrams = await page.locator('.diagram svg').evaluateAll(list => list.map(svg => {
        svg.closest('details')?.setAttribute('open', '');
        const boxes = [svg, ...svg.querySelectorAll('text')].map(element => element.getBoundingClientRect());
        const sizes = [...svg.querySelectorAll('text')].map(text => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a);
        return {fits: boxes.every(({left, right}) => left >= 0 && right <= innerWidth), fontSize: Math.min(...sizes),
          name: svg.getAttribute('aria-label')};
      }));
      assert.equal(diagrams.length, each.text.match(/^```mermaid$/gm).length, each.path);
      assert.deepEqual(diagrams.filter(({fits, fontSize}) => !fits || fontSize < 11), [], each.path);
      diagrams.forEach(({name}) => assert.match(name, /^Sequence diagram: .+, .+/, each.path));
    }
  });
});

test('the home page opens on four ways in and the cluster, has the map, and leads to the two-week plan', () => visit('/', {}, async page => {
  await started(page);
  const ways = await page.locator('.ways h2').evaluateAll(list => list.map(({id}) => id));
  assert.deepEqual(ways, ['learn', 'prepare-for-interviews', 'teach', 'run-the-server']);
  await page.locator('img[alt^="Map of the system"]').evaluate(map => map.decode());
  const {y, height} = await page.locator('.demo iframe').first().contentFrame().getByRole('button', {name: 'Stop 7000'}).boundingBox();
  assert.ok(y + height < DESK.height, `the first Stop button ends ${y + height} pixels from the top`);
  await page.setViewportSize(PHONE);
  const first = await page.locator('#learn').boundingBox();
  assert.ok(first.y + first.height < PHONE.height, `on a phone, the ways in begin ${first.y} pixels from the top`);
  await page.getByRole('link', {name: 'two-week plan'}).click();
  await page.locator('main h2', {hasText: 'Two weeks of interview preparation'}).waitFor();
}));

test('every race diagram keeps its arrows, names their operations and fits a phone', () => visit('/', {viewport: PHONE}, async page => {
  await started(page);
  for (const design of designs) {
    await follow(page, {link: link(design), title: design.title});
    const arrows = await page.locator('.race .arrow').evaluateAll(list => list.map(arrow => arrow.classList.contains('left')));
    assert.notEqual(arrows.length, 0, design.path);
    assert.deepEqual(arrows, design.text.match(/->\||\|<-/g).map(head => head === '|<-'), design.path);
    assert.equal(await page.getByRole('figure', {name: /^Race diagram: \w+, \w+/}).count(), await page.locator('.race').count(), design.path);
    const unnamed = await page.locator('.race li:has(.arrow):not(:has(b))').allTextContents();
    assert.deepEqual(unnamed, [], design.path);
    const outside = await page.locator('.race .label, .race .parties span').evaluateAll(list => list.filter(element => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const {left, right} = range.getBoundingClientRect();
      return left < 0 || right > innerWidth;
    }).map(({textContent}) => textContent));
    assert.deepEqual(outside, [], design.path);
  }
}));

test('no label of a figure is clipped or collides, even in a wide font', async () => {
  const figures = [...linked.pictures].filter(isFigure);
  assert.notEqual(figures.length, 0);
  const page = await browser.newPage();
  const found = [];
  for (const path of figures) {
    found.push(...(await page.evaluate(labelTroubles, read(path))).map(trouble => `${path}: ${trouble}`));
  }
  await page.close();
  assert.deepEqual(found, []);
});

test('on a phone, a figure fits, a chart scrolls and a text diagram is drawn', () => visit(exercise('5.3').link, {viewport: PHONE}, async page => {
  const width = name => page.locator(`main img[src$="/${name}.svg"]`).evaluate(image => image.decode().then(() => image.width));
  assert.ok(await width('virtual-nodes') < PHONE.width);
  assert.ok(await width('balance') > PHONE.width);
  assert.ok(await page.locator('.drawing svg path.line').count() > 0, 'text diagrams become SVG');
}));

test('on a phone, the tables and transcripts of 8.2 to 8.4 need no scrolling', () => visit('/', {viewport: {width: 390, height: 844}}, async page => {
  await started(page);
  for (const id of ['8.2', '8.3', '8.4']) {
    await follow(page, exercise(id));
    const hidden = await page.locator('main :is(table, pre)').evaluateAll(list =>
      list.filter(({scrollWidth, clientWidth}) => scrollWidth > clientWidth + 1).map(({textContent}) => textContent));
    assert.deepEqual(hidden, [], id);
  }
}));

test('the sidebar marks the current page as the reader goes forward and back', () => visit(exercise('6.7').link, {}, async page => {
  const isCurrent = id => page.locator('.VPSidebar [aria-current=page]', {hasText: exercise(id).title}).waitFor();
  await started(page);
  await isCurrent('6.7');
  assert.match(await page.locator('.VPSidebar a', {hasText: exercise('6.3').title}).textContent(), /optional/);
  assert.doesNotMatch(await page.locator('.VPSidebar a', {hasText: exercise('6.2').title}).textContent(), /optional/);
  await page.locator('.pager-link.next').click();
  await page.locator('.VPSidebar [aria-current=page]', {hasText: 'Wrap-up'}).waitFor();
  await page.locator('.pager-link.prev').click();
  await isCurrent('6.7');
  await page.locator('main p', {hasText: /^Optional:/}).getByRole('link', {name: exercise('6.21').title}).click();
  await isCurrent('6.21');
  await page.locator('.pager-link.prev').click();
  await isCurrent('6.7');
  await page.locator('.VPSidebar button', {hasText: 'Week 7'}).click();
  await page.locator('.VPSidebar a', {hasText: exercise('7.1').title}).click();
  await isCurrent('7.1');
  await page.locator('main p', {hasText: /^Needs:/}).getByRole('link', {name: '7.0'}).click();
  await isCurrent('7.0');
}));

test('a link to a module page finds the exercise, which links to its code and back', () => visit('/week01-cache/#11-a-table', {}, async page => {
  const {title, link: path} = exercise('1.1');
  await page.waitForURL(home + path);
  const toCode = page.locator('main a[href*="/code/"][href*="#L"]').first();
  const member = (await toCode.textContent()).replace(/^.*\./, '');
  await toCode.click();
  await page.waitForURL(/\/code\/.*#L\d+$/);
  const line = Number(await page.locator('.numbers a:target').textContent());
  const code = await page.locator('code').last().textContent();
  assert.ok(code.split('\n')[line - 1].includes(`${member}(`), `line ${line} has no ${member}`);
  await page.locator('nav a', {hasText: title}).click();
  await page.waitForURL(home + path);
}));

test('a dark page is printed on white', () => visit('/', {colorScheme: 'dark'}, async page => {
  await started(page);
  const colors = await page.evaluate(() => ['beforeprint', 'afterprint'].map(event => {
    dispatchEvent(new Event(event));
    return getComputedStyle(document.documentElement).getPropertyValue('--vp-c-bg');
  }));
  assert.notEqual(colors[0], colors[1]);
  assert.match(colors[0], /^#f{3,6}$/);
}));

test('the board follows the test runs and suggests the next core exercise', () => visit('/board.html', {}, async page => {
  const row = id => page.locator('main li', {hasText: exercise(id).title});
  await row('6.0').filter({hasText: 'not started'}).waitFor();
  const target = join(copy, 'week05-sharding/target');
  mkdirSync(target, {recursive: true});
  const failed = {id: '6.4', state: 'wrong', checks: [{outcome: 'passed'}, {outcome: 'wrong'}]};
  writeFileSync(join(target, 'board.json'), JSON.stringify({exercises: [failed]}));
  writeFileSync(join(target, 'progress.txt'), ['6.0', '6.1', '6.2'].map(id => `${id} done 1 5f0c\n`).join(''));
  await row('6.2').filter({hasText: 'done'}).waitFor();
  await row('6.4').filter({hasText: 'wrong, 1 of 2 tests'}).waitFor();
  await page.locator('section', {hasText: 'Week 6'}).getByText(/^3 of \d+ exercises/).waitFor();
  assert.equal(await row('6.3').getByRole('link').getAttribute('href'), exercise('6.3').link);
  // 6.3 is optional, and weeks 1 to 5 were skipped.
  await page.locator('.next a', {hasText: exercise('6.4').title}).click();
  await page.locator('main h1', {hasText: exercise('6.4').title}).waitFor();
}));

test('the board says when a request has failed, and catches up', () => visit('/', {tolerated: /^Failed to load resource/}, async page => {
  const warning = page.getByRole('status').filter({hasText: 'not up to date'});
  const row = page.locator('main li', {hasText: exercise('2.1').title});
  await started(page);
  await page.route('**/exercises.json', route => route.abort(), {times: 1});
  await follow(page, {link: '/board.html', title: 'Progress board'});
  await row.filter({hasText: 'not started'}).waitFor();

  // The server cannot read a folder as a file.
  const progress = join(copy, 'week02-ttl-lru/.progress/progress.txt');
  mkdirSync(progress, {recursive: true});
  await warning.waitFor();
  assert.equal(await page.getByText('This page updates').count(), 0);
  rmSync(progress, {recursive: true});
  writeFileSync(progress, '2.1 done 1 5f0c\n');
  await row.filter({hasText: 'done'}).waitFor();
  await page.getByText('This page updates').waitFor();
  assert.equal(await warning.count(), 0);
}));
