// `npm run kills` saves the measurements of `./course author seeds`, because the proof does not repeat them.

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {SEEDS, entries} from './kills.js';
import {readReport} from './report.js';

const measured = readReport().messages.filter(({text}) => entries(text).some(({rates}) => rates));
measured.forEach(({name, text}) => writeFileSync(join(SEEDS, name), text));
console.log(`Results of ./course author seeds saved in ${SEEDS}: ${measured.map(({name}) => name).join(', ') || 'none'}.`);
