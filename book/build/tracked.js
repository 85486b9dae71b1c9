// Decides which source files may be published, so that a file that is only lying in a folder stays private.

import {execFileSync} from 'node:child_process';
import {existsSync} from 'node:fs';
import {join} from 'node:path';

/**
 * A test for whether Git tracks a path. It accepts every path in a download, which has no
 * repository, or one to which the course has not been added yet.
 * @param {string} root
 * @returns {(path: string) => boolean}
 */
export function trackedIn(root) {
  const listed = existsSync(join(root, '.git'))
    ? execFileSync('git', ['ls-files', '-z'], {cwd: root, encoding: 'utf8', maxBuffer: Infinity}) : '';
  const tracked = new Set(listed.split('\0'));
  return tracked.has('book/package.json') ? path => tracked.has(path) : () => true;
}
