// All tests, in one browser.

import {after} from 'node:test';
import {close} from './browser.js';
import './failovers.js';
import './shows.js';
import './everybody.js';

after(close);
