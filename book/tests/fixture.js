// A checkout in which the proof has reported two mutants, one of them with a trace.

import {mkdirSync, writeFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {withViewer} from '../build/demos.js';
import {REPORT} from '../build/report.js';
import {read} from '../build/repository.js';

export const TRACE = 'read-quorum-write-quorum-17.html';
export const TRACE_PATH = `solutions/week05-sharding/target/simulation/${TRACE}`;

export function writeFixture(checkout) {
  const files = {
    [`${REPORT}/exercises.txt`]: read('book/tests/fixture/exercises.txt'),
    [`${REPORT}/week05.txt`]: read('book/tests/fixture/week05.txt'),
    [TRACE_PATH]: withViewer(read('book/tests/fixture/trace.html')),
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(checkout, path)), {recursive: true});
    writeFileSync(join(checkout, path), text);
  }
}
