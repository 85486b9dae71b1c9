// An admin port in front of a made-up cluster. `node fake-port.js` starts one to try the page with.

import {readFile} from 'node:fs/promises';
import {createServer} from 'node:http';
import {extname} from 'node:path';
import {text} from 'node:stream/consumers';
import {fileURLToPath, pathToFileURL} from 'node:url';
import {FakeCluster} from './fake-cluster.js';

const PAGE = new URL('../../main/resources/page/', import.meta.url);
const TYPES = {'.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml'};

const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
  + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

export class FakePort {
  #viewers = new Set();
  #port;
  #heartbeat;
  #server = createServer((request, response) => this.#answer(request, response).catch(e => {
    response.writeHead(e.code === 'ENOENT' ? 404 : 400, {'Content-Type': 'application/json'});
    response.end(JSON.stringify({error: e.message}));
  }));

  constructor(cluster) {
    this.cluster = cluster;
  }

  async listen(port = 0) {
    await new Promise(done => this.#server.listen(port, '127.0.0.1', done));
    // Only a tick changes the cluster, but the page expects an event every second.
    this.#heartbeat = setInterval(() => this.show(), 1000);
    return `http://127.0.0.1:${this.#server.address().port}/`;
  }

  /** As if the process were suspended: its connections stay open. */
  hang() {
    clearInterval(this.#heartbeat);
  }

  close() {
    this.hang();
    this.#server.close();
    this.#server.closeAllConnections();
  }

  /** As if the node died. */
  drop() {
    this.#port = this.#server.address().port;
    this.close();
  }

  back() {
    return this.listen(this.#port);
  }

  /** Lets seconds pass, and tells those who watch. */
  tick(seconds = 1) {
    for (let i = 0; i < seconds; i++) {
      this.cluster.tick();
      this.show();
    }
  }

  show() {
    const event = `data: ${JSON.stringify(this.cluster.view())}\n\n`;
    this.#viewers.forEach(viewer => viewer.write(event));
  }

  async #answer(request, response) {
    const {pathname, searchParams} = new URL(request.url, 'http://localhost');
    const json = body => response.writeHead(200, {'Content-Type': 'application/json'}).end(JSON.stringify(body));
    if (request.method === 'POST') {
      const {node, slot, to} = JSON.parse(await text(request));
      if (pathname === '/api/slots/move') {
        this.cluster.move(slot, to);
      } else {
        this.cluster.act(pathname.replace('/api/playground/', ''), node);
      }
      this.show();
      json({});
    } else if (pathname === '/api/events') {
      response.writeHead(200, {'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store'});
      this.#viewers.add(response);
      response.on('close', () => this.#viewers.delete(response));
      response.write(`retry: 100\ndata: ${JSON.stringify(this.cluster.view())}\n\n`);
    } else if (pathname === '/api/cluster') {
      json(this.cluster.view());
    } else if (pathname === '/api/key') {
      json(this.cluster.key(searchParams.get('name')));
    } else {
      const file = new URL(pathname === '/' ? 'index.html' : `.${pathname}`, PAGE);
      const body = await readFile(file);
      response.writeHead(200, {'Content-Type': TYPES[extname(fileURLToPath(file))] ?? 'text/plain',
        'Content-Security-Policy': POLICY, 'X-Content-Type-Options': 'nosniff', 'Cache-Control': 'no-store'}).end(body);
    }
  }
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const port = new FakePort(new FakeCluster());
  console.log(await port.listen(Number(process.argv[2] ?? 8080)));
  setInterval(() => port.tick(), 1000);
}
