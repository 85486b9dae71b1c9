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
  const events = new EventSource('api/events');
  let watchdog = setTimeout(listener.lost, SILENCE);
  events.onmessage = event => {
    clearTimeout(watchdog);
    watchdog = setTimeout(listener.lost, SILENCE);
    listener.changed(JSON.parse(event.data));
  };
  events.onerror = () => {
    clearTimeout(watchdog);
    listener.lost();
    // The browser tries again by itself, but not after an answer that isn't a stream.
    if (events.readyState === EventSource.CLOSED) {
      setTimeout(follow, 2000, listener);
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
