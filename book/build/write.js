// Writes what the book is made of into `target/pages`, from the repository's own Markdown and code.

import {cpSync, mkdirSync, rmSync, writeFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {codePages} from './code.js';
import {modules, sections} from './course.js';
import {demoFiles} from './demos.js';
import {killPages} from './kills.js';
import {splitNavigation} from './navigation.js';
import {originOf, withCloneCommand} from './origin.js';
import {readReport} from './report.js';
import {HOME, ROOT, linked, pages} from './repository.js';
import {runPage} from './runs.js';

const TARGET = join(ROOT, 'book/target/pages');

const report = readReport();
export const kills = killPages(modules(), report);

export function write() {
  rmSync(TARGET, {recursive: true, force: true});
  for (const page of pages) {
    const {text, ...footer} = splitNavigation(page);
    put(page.file, matter({source: page.path, static: true, ...footer, ...(page.path === HOME && {aside: false})})
      + withCloneCommand(text, originOf(process.env)));
  }
  for (const {file, text} of kills) {
    put(file, matter({static: true}) + text);
  }
  put('board.md', `${matter({aside: false})}# Progress board\n\n<Board/>\n`);
  for (const {file, html} of codePages()) {
    put(`public/${file}`, html);
  }
  for (const path of linked.pictures) {
    copy(join(ROOT, path), path);
  }
  for (const {file, html} of report.traces.map(runPage)) {
    put(`public/${file}`, html);
  }
  for (const [file, text] of demoFiles()) {
    put(`public/${file}`, text);
  }
  copy(join(ROOT, 'book/build/code.css'), 'code.css');
  copy(join(ROOT, 'book/node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js'), 'mermaid.js');
  put('public/exercises.json', JSON.stringify(sections()));
  // What a copy on a web server answers; `read.js` knows more.
  put('public/learner.json', '{"served": false, "modules": []}');
}

function put(file, text) {
  const path = join(TARGET, file);
  mkdirSync(dirname(path), {recursive: true});
  writeFileSync(path, text);
}

function copy(from, file) {
  const path = join(TARGET, 'public', file);
  mkdirSync(dirname(path), {recursive: true});
  cpSync(from, path);
}

const matter = values => `---\n${Object.entries(values).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`).join('')}---\n`;
