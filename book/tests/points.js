// The points that a class's file selects. Exercise 1.5 has other points in each list.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {chosenPoints} from '../build/tests.js';

const CASES = [
  ['', undefined],
  ['current\nchecks 1.4.0', undefined],
  ['checks 1.6.0', undefined],
  ['# Ours\nchecks 1.4.0\n', 2],
  ['release 1.2.0', 2],
  ['release 1.4.0', 4],
  ['release 1.5.0\nchecks 1.6.0', 3],
  ['release 1.6.0', 2],
  ['checks 1.4.0\n1.5 9 core', 9],
];

for (const [text, points] of CASES) {
  test(`the file ${JSON.stringify(text)} selects ${points ?? "the tests'"} points`, () => {
    assert.equal(chosenPoints(text).get('1.5'), points);
  });
}
