// Reads what the mutants proof leaves in a checkout: the failure messages, and the traces that they name.

import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import {basename, join} from 'node:path';
import {ROOT} from './repository.js';

export const REPORT = 'coursekit/workshop/target/course/kills';

const TRACE = /\S+\/target\/simulation\/[\w-]+\.html/g;
const TRACE_BYTES_MAX = 100_000;

/** `{folder, messages, traces}`. The last two are lists of `{name, text}`, and empty if the proof has not run. */
export function readReport(checkout = process.env.PROOF_CHECKOUT || ROOT) {
  const folder = join(checkout, REPORT);
  const messages = readFolder(folder);
  const named = messages.flatMap(({text}) => text.match(TRACE) ?? []).map(path => join(checkout, path));
  // Mutants that fail at the same seed overwrite each other's trace, so its origin is unknown.
  const isUnique = path => named.filter(other => basename(other) === basename(path)).length === 1;
  const traces = named.filter(path => isUnique(path) && existsSync(path) && statSync(path).size < TRACE_BYTES_MAX);
  return {folder, messages, traces: traces.sort().map(readFile)};
}

/** The text files of a folder, which may be missing: `{name, text}`. */
export const readFolder = folder => (existsSync(folder) ? readdirSync(folder) : [])
  .filter(name => /^[^.].*\.txt$/.test(name)).sort().map(name => readFile(join(folder, name)));

const readFile = path => ({name: basename(path), text: readFileSync(path, 'utf8').replaceAll('\r\n', '\n')});
