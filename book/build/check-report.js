// Fails unless the proof's report is complete, as the published book requires.

import {modules} from './course.js';
import {PROVE, missingFrom} from './kills.js';
import {readReport} from './report.js';

const report = readReport();
const missing = missingFrom(report, modules());
if (missing.length > 0) {
  console.error(`The report in ${report.folder} lacks:\n  ${missing.join('\n  ')}\nRun: ${PROVE}`);
  process.exit(1);
}
