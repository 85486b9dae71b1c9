// The points in a class's list.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {chosenPoints} from '../build/tests.js';

test('a list selects its points, and a comment none', () => {
  assert.deepEqual([...chosenPoints('# 1.4 2 core\n1.5 9 core\n')], [['1.5', 9]]);
});
