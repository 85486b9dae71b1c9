// The way of the data: the API tells, the model puts it in order, each part of the page shows its share.

import {follow} from './api.js';
import {Charts} from './charts.js';
import {byId, each, element, say} from './dom.js';
import {Finder} from './finder.js';
import {view} from './model.js';
import {Moves} from './moves.js';
import {NodeCircle} from './node-circle.js';
import {Pointer} from './pointer.js';
import {complainLate} from './press.js';
import {drawGroups} from './raft.js';
import {ShardList} from './shards.js';
import {SlotRing} from './slot-ring.js';
import {Spotlight} from './spotlight.js';

const main = document.querySelector('main');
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
  const oldEvents = new Set(current?.log.map(keyOf));
  // The ring is only told when it is another one.
  current = view({...cluster, ring: cluster.ring ?? current?.ring});
  tell(cluster.headline, cluster.detail);
  say(byId('seen-by'), cluster.playground ? 'playground' : `as seen by ${current.byId.get(cluster.self).label}`);
  document.body.className = cluster.state === 'ok' ? '' : 'failed';
  main.inert = false;
  byId('raft').hidden = !cluster.agrees;
  byId('hash-slots').hidden = cluster.agrees;
  say(byId('ring-title'), cluster.agrees ? 'The Raft group' : 'The ring');
  if (cluster.agrees) {
    drawGroups(current);
  } else {
    current.moves = moves.look(current);
    slots.update(current);
    nodes.update(current);
    spotlight.update();
  }
  shards.update(current);
  finder.update(current);
  charts.update(current);
  each(byId('log'), cluster.log.toReversed(), keyOf,
    ({at, text}) => element('li', {}, element('time', {}, at.slice(0, 8)), text), () => {});
  cluster.log.filter(event => event.failed && !oldEvents.has(keyOf(event))).forEach(({text}) => complainLate(text));
}

function keyOf({at, text}) {
  return at + text;
}

function lost() {
  tell(`${current?.playground ? 'The playground' : 'This node'} is not responding`,
    'What you see is its last state. The page reconnects automatically.');
  document.body.className = 'lost';
  // A suspended server would carry out a request whenever it resumes.
  main.inert = true;
  byId('confirm').close();
}

function tell(headline, detail) {
  document.title = `${headline} · Rediscover`;
  say(byId('headline'), headline);
  say(byId('detail'), detail);
}
