// The demonstrations and the repository's address, in a real browser. Run it in the environment that built the site.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {demoFrame} from '../build/demos.js';
import {originOf, withCloneCommand} from '../build/origin.js';
import {read} from '../build/repository.js';
import {DESK, PHONE, home, started, visit} from './browser.js';

const sees = (frame, selector, text) => frame.locator(selector).filter({hasText: text}).first().waitFor();

/** Opens a page whose timers run only when the test advances its clock. */
const visitPaused = (path, options, use) => visit('/demos/election.html', options, async page => {
  await page.clock.install({time: 0});
  await page.clock.pauseAt(3_600_000);
  await page.goto(home + path);
  await started(page);
  await use(page);
});

/** A demonstration's frame, once it shows all of its content without scrolling. */
async function demo(page, title) {
  const element = page.locator(`iframe[title*="${title}"]`);
  await element.scrollIntoViewIfNeeded();
  const frame = element.contentFrame();
  await frame.locator('h1').waitFor();
  await page.locator(`iframe[title*="${title}"][style*=height]`).waitFor();
  assert.ok(await frame.locator('html').evaluate(root => root.scrollWidth <= innerWidth), `${title} is too wide`);
  return frame;
}

async function failOver(page) {
  const frame = await demo(page, 'Cluster');
  await sees(frame, '#simulated', 'Simulated');
  await sees(frame, 'h1', 'Healthy');
  await frame.getByRole('button', {name: 'Stop 7000'}).click();
  await sees(frame, '#detail', '7003 will take over');
  await page.clock.runFor(3000);
  await sees(frame, '.node.primary.here', '7003');
  await sees(frame, '#detail', 'All slots are served');
}

/** Plays a trace to its end, and returns the text of each step that was shown. */
async function play(page, frame) {
  const button = frame.locator('#play');
  const step = async () => (await frame.locator('#now, #grid, [aria-current=true]').allInnerTexts()).join('\n');
  const shown = [await step()];
  await button.click();
  shown.push(await step());
  while (await button.textContent() === 'Pause') {
    await page.clock.runFor(1000);
    shown.push(await step());
    assert.ok(shown.length < 60, 'the trace does not end within a minute');
  }
  assert.match(await frame.locator('#position').textContent(), /tep (\d+) of \1,/);
  return shown.join('\n');
}

async function playBoth(page) {
  const election = await demo(page, 'election');
  assert.match(await play(page, election), /^Step [^\n]*wakes up.*node 0 candidate.*node 0 leader.*write x=1 → OK/s);
  assert.equal(await election.locator('.cell.settled', {hasText: 'x=1'}).count(), 3);

  const lost = await demo(page, 'write lost');
  assert.match(await play(page, lost), /^Step [^\n]*network partition.*write x=2 → OK.*Violation at step/s);
  await sees(lost, 'dd', 'x=2 was overwritten');
  assert.deepEqual(await lost.locator('.cell.marked small').allTextContents(), ['no-op', 'no-op', 'no-op']);
}

const VISITS = [
  ['the home page', '/', DESK, [failOver, playBoth]],
  ['week 6', '/week05-sharding/week6/', PHONE, [failOver]],
  ['week 7', '/week07-raft/week7/', PHONE, [playBoth]],
];

for (const [name, path, viewport, uses] of VISITS) {
  test(`the demonstrations of ${name} run to their end, ${viewport.width} pixels wide`, () => visitPaused(path, {viewport}, async page => {
    assert.equal(await page.locator('main').getByText('to open it').count(), 0, 'the note for GitHub is replaced');
    for (const use of uses) {
      await use(page);
    }
  }));
}

test('Pause and manual steps stop a trace that is playing', () => visitPaused('/week07-raft/week7/', {}, async page => {
  const frame = await demo(page, 'election');
  for (const stop of ['Pause', 'Next']) {
    await frame.getByRole('button', {name: 'Play'}).click();
    await frame.getByRole('button', {name: stop}).click();
    const position = await frame.locator('#position').textContent();
    await page.clock.runFor(3000);
    assert.equal(await frame.locator('#position').textContent(), position);
  }
}));

test('a demonstration follows the theme switch of the book', () => visitPaused('/week05-sharding/week6/', {}, async page => {
  const frame = await demo(page, 'Cluster');
  const red = () => frame.locator('html').evaluate(root => Number(getComputedStyle(root).backgroundColor.match(/\d+/)[0]));
  assert.ok(await red() > 200);
  await page.getByRole('switch').first().click();
  await frame.locator('html[style*=dark]').waitFor();
  assert.ok(await red() < 50);
}));

test('an unknown demonstration fails the build', () => {
  assert.throws(() => demoFrame('Text. <!-- demo: raft -->', '/'), /no demonstration "raft"/);
});

test('the clone command is printed only if the environment gives the address', () => {
  const page = read('START-HERE.md');
  assert.equal(withCloneCommand(page, originOf({GITHUB_REPOSITORY: 'a/b'})), page);
  const origin = originOf({GITHUB_SERVER_URL: 'https://github.com', GITHUB_REPOSITORY: 'a/b'});
  assert.ok(withCloneCommand(page, origin).includes('\ngit clone https://github.com/a/b.git\ncd b\n'));
});

const origin = originOf(process.env);

test(`the header and Start here name ${origin ?? 'no repository'}`, () => visit('/START-HERE.html', {}, async page => {
  const links = await page.locator('.VPNavBarMenu a', {hasText: 'Repository'}).evaluateAll(list => list.map(({href}) => href));
  assert.deepEqual(links, origin ? [origin] : []);
  assert.deepEqual((await page.locator('main').innerText()).match(/git clone .*/g), origin && [`git clone ${origin}.git`]);
}));
