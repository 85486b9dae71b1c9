// The simulated cluster must end up where a real one does. The outcomes were recorded from six Redis 7.4 nodes with
// `cluster-node-timeout 2000` and `appendonly yes`, stopped with SIGKILL. Nodes 3 to 5 replicate nodes 0 to 2.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {FakeCluster} from './fake-cluster.js';

const RANGES = ['0,5460', '5461,10922', '10923,16383'];
const WAIT_SECONDS = 15;

/** A step such as `ok 312` waits, and then expects that state and these owners of the three ranges. */
const RECORDED = [
  'stop 0, ok 312, stop 1, ok 342',
  'stop 0, ok 312, start 0, ok 312, stop 3, ok 012',
  'stop 0, ok 312, stop 3, start 0, fail 312, start 3, ok 312',
  'stop 0, ok 312, stop 3, fail 312, start 0, fail 312',
  'stop 3, stop 0, fail 012, start 3, fail 012, start 0, ok 012',
  'stop 0, stop 1, fail 012, start 1, ok 312',
  'stop 0, stop 1, fail 012, fail 012, fail 012, start 1, fail 012, start 0, ok 012',
];

function outcome(cluster) {
  for (let second = 0; second < WAIT_SECONDS; second++) {
    cluster.tick();
  }
  const {state, nodes} = cluster.view();
  return `${state} ${RANGES.map(range => nodes.findIndex(({slots}) => String(slots) === range)).join('')}`;
}

for (const sequence of RECORDED) {
  test(`the simulated cluster agrees with Redis: ${sequence}`, () => {
    const cluster = new FakeCluster();
    for (const step of sequence.split(', ')) {
      const [action, node] = step.split(' ');
      if (action === 'stop' || action === 'start') {
        cluster.act(action, cluster.nodes[node].id);
      } else {
        assert.equal(outcome(cluster), step);
      }
    }
  });
}
