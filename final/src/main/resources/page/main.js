// The way of the data: the API tells, the model puts it in order, each part of the page shows its share.

import {follow} from './api.js';
import {Charts} from './charts.js';
import {Colours} from './colours.js';
import {byId, each, element, say} from './dom.js';
import {Finder} from './finder.js';
import {view} from './model.js';
import {Moves} from './moves.js';
import {NodeCircle} from './node-circle.js';
import {Pointer} from './pointer.js';
import {ShardList} from './shards.js';
import {SlotRing} from './slot-ring.js';
import {Spotlight} from './spotlight.js';
import {summary} from './summary.js';

const colours = new Colours();
const moves = new Moves();
const slots = new SlotRing();
const nodes = new NodeCircle();
const spotlight = new Spotlight();
const charts = new Charts();
const shards = new ShardList(spotlight);
const finder = new Finder(found => nodes.find(found));
new Pointer(spotlight, () => current);
let current = null;

follow({changed, lost});

function changed(cluster) {
  // The ring is only told when it is another one.
  current = view({...cluster, ring: cluster.ring ?? current?.ring}, colours);
  current.moves = moves.look(current);
  tell(...summary(current));
  say(byId('seen-by'), `as seen by ${current.byId.get(cluster.self)?.label ?? 'this node'}`);
  document.body.className = cluster.state === 'ok' ? '' : 'failed';
  slots.update(current);
  nodes.update(current);
  spotlight.update();
  shards.update(current);
  finder.update(current);
  charts.update(current);
  each(byId('log'), (cluster.log ?? []).toReversed(), ({at, text}) => at + text,
    ({at, text}) => element('li', {}, element('time', {}, at.slice(0, 8)), text), () => {});
}

function lost() {
  tell('This node is not responding', 'Reconnecting automatically.');
  document.body.className = 'lost';
}

function tell(headline, detail) {
  document.title = `${headline} · Rediscover`;
  say(byId('headline'), headline);
  say(byId('detail'), detail);
}
