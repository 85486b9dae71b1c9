// Replaces the cluster page's api.js, so that the page shows the simulated cluster of its tests and needs no server.

import {FakeCluster} from './fake-cluster.js';

const cluster = new FakeCluster();
let show = () => {};

export async function post(path, {node}) {
  cluster.act(path.replace('api/playground/', ''), node);
  show();
}

/** The simulated cluster does not compute real hash slots, so demo.css hides the form that calls this. */
export async function keyOf() {
  throw new Error('The simulated cluster has no keys.');
}

export function follow({changed}) {
  show = () => changed(cluster.view());
  const tick = () => {
    cluster.tick();
    show();
  };
  tick();
  setInterval(tick, 1000);
}
