// Which files become pages, in the repository and in a learner's copy of a handout.

import assert from 'node:assert/strict';
import {execFileSync, spawnSync} from 'node:child_process';
import {
  cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync,
} from 'node:fs';
import {tmpdir} from 'node:os';
import {basename, dirname, join} from 'node:path';
import {after, test} from 'node:test';
import {ROOT, pages} from '../build/repository.js';
import {checkLinks} from './dead-links.js';

const LESSON = 'week01-cache/week1/1.1-hash-table.md';
const LOG = 'vibing-history/action-history.md';

/** A small part of a handout. It has a starter, but no solution source. */
const COPIED = ['book/.vitepress', 'book/build', 'book/demos', 'book/package.json',
  'coursekit/simulator/src/main/resources', 'final/src/main/resources/page', 'final/src/test/page',
  'docs/limits.md', LESSON, 'week01-cache/images', 'week01-cache/src/main'];

const BAD_LINKS = `[dead](missing.md), [malformed](100%.md), [outside](../../), ![empty](empty.png),
[local](http://localhost:8090/), [placeholder](http://localhost:PORT/)`;

const NOTES = ['NOTES.md', 'docs/NOTES.md', 'week01-cache/week1/1.1-NOTES.md',
  'week01-cache/src/main/NOTES.md'];

const WRITTEN = {
  'README.md': `# Handout\n\n[1.1](${LESSON}), [log](${LOG}), [code](week01-cache/src/main)\n`,
  [LOG]: `# Your progress log\n\n${BAD_LINKS}\n`,
  'vibing-history/empty.png': '',
  ...Object.fromEntries(NOTES.map(path => [path, `# Private notes\n\n${BAD_LINKS}\n`])),
};

const folder = mkdtempSync(join(tmpdir(), 'book-'));
after(() => rmSync(folder, {recursive: true}));

/**
 * Makes a learner's copy, without Git.
 * @param {string} name
 * @returns {string} its root
 */
function learnersCopy(name) {
  const root = join(folder, name);
  for (const path of COPIED) {
    cpSync(join(ROOT, path), join(root, path),
      {recursive: true, filter: source => basename(source) !== 'node_modules'});
  }
  for (const [path, text] of Object.entries(WRITTEN)) {
    mkdirSync(dirname(join(root, path)), {recursive: true});
    writeFileSync(join(root, path), text);
  }
  symlinkSync(join(ROOT, 'book/node_modules'), join(root, 'book/node_modules'), 'junction');
  return root;
}

/** @param {string} root */
function commitAll(root) {
  for (const command of [['init'], ['add', '.'], ['commit', '--no-verify', '-m', 'Add notes']]) {
    execFileSync('git', ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.com',
      '-c', 'commit.gpgSign=false', ...command], {cwd: root, stdio: 'pipe'});
  }
}

test('every committed Markdown file of the course is a page', () => {
  const committed = execFileSync('git', ['ls-files', '*.md', ':!distribution/src'],
    {cwd: ROOT, encoding: 'utf8'}).trim().split('\n');
  assert.ok(committed.length > 200);
  assert.deepEqual(committed.filter(path => !pages.some(page => page.path === path)), [],
    'Link to these files from a page, or list them in build/contents.js.');
});

test('notes that a learner has committed are not pages', async () => {
  const root = learnersCopy('clone');
  commitAll(root);
  const copied = await import(join(root, 'book/build/repository.js'));
  assert.deepEqual(copied.pages.map(({path}) => path),
    ['README.md', 'docs/limits.md', LOG, LESSON]);
});

test('a clone publishes only the source files that Git tracks', async () => {
  const root = learnersCopy('untracked');
  const tracked = 'week01-cache/src/main/José.txt';
  writeFileSync(join(root, tracked), 'Published');
  commitAll(root);
  const source = 'week01-cache/src/main/java/dev/rediscover/store/Dict.java';
  for (const path of ['week01-cache/src/main/my-notes.txt', 'vibing-history/my-notes.txt',
    'final/src/main/resources/page/my-notes.txt', `solutions/${source}`]) {
    mkdirSync(dirname(join(root, path)), {recursive: true});
    writeFileSync(join(root, path), 'Private');
  }
  writeFileSync(join(root, LOG), '# Your progress log\n\n[notes](my-notes.txt)\n');
  (await import(join(root, 'book/build/write.js'))).write();
  const written = readdirSync(join(root, 'book/target/pages/public'), {recursive: true});
  assert.deepEqual(written.filter(path => /my-notes|solutions/.test(path)), []);
  assert.deepEqual([tracked, source].filter(path => !written.includes(`code/${path}.html`)), []);
});

test('a handout without Git builds despite dead links, without notes or solutions', () => {
  const root = learnersCopy('download');
  const {status, stdout, stderr} = spawnSync(process.execPath, ['book/build/book.js'],
    {cwd: root, encoding: 'utf8', env: {...process.env, BASE: '/'}});
  assert.equal(status, 0, stdout + stderr);

  const site = join(root, 'book/target/site');
  const files = readdirSync(site, {recursive: true});
  assert.deepEqual(files.filter(path => /NOTES|solutions/.test(path)), []);
  const lesson = readFileSync(join(site, LESSON.replace(/md$/, 'html')), 'utf8');
  assert.match(lesson, /<summary>Hint 1/);
  assert.doesNotMatch(lesson, /Reference solution|solutions\//);

  // CI and publishing reject what the build has tolerated.
  const dead = checkLinks(site, '/').dead.filter(link => link.startsWith('vibing-history/'));
  for (const target of ['missing.html', 'http://localhost:8090/', 'http://localhost:PORT/']) {
    assert.ok(dead.some(link => link.endsWith(target)), `${target} is not among ${dead}`);
  }
});
