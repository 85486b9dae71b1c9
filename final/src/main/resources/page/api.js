// The admin port, as the page sees it. README.md says what its objects are.

/** Asks the node to do something. @throws {Error} whose message is for a person */
export async function post(path, body) {
  return answer(await reach(path, {
    method: 'POST',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify(body),
  }));
}

export async function keyOf(name, signal) {
  return answer(await reach(`api/key?name=${encodeURIComponent(name)}`, {signal}));
}

/** The server sends an event every second, so after this many milliseconds without one it hangs or is suspended. */
const SILENCE = 4000;

/**
 * Hears of the cluster for as long as the page is open, and tries again when the node is gone.
 * @param {{changed: (cluster: object) => void, lost: () => void}} listener
 */
export function follow(listener) {
  const worker = globalThis.SharedWorker ? new SharedWorker('stream.js').port : new Worker('stream.js');
  let watchdog = setTimeout(listener.lost, SILENCE);
  worker.onmessage = ({data}) => {
    clearTimeout(watchdog);
    if (data === null) {
      listener.lost();
    } else {
      watchdog = setTimeout(listener.lost, SILENCE);
      listener.changed(data);
    }
  };
}

async function reach(path, options) {
  try {
    return await fetch(path, options);
  } catch (e) {
    throw e.name === 'AbortError' ? e : new Error('The server is not responding.');
  }
}

async function answer(response) {
  const body = await response.json().catch(() => null);
  if (!response.ok) {
    throw new Error(body?.error ?? `The request failed with status ${response.status}.`);
  }
  return body;
}
