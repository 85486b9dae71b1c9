// A worker that holds the one event stream of all tabs. A browser opens at most six connections to a server, so with a
// stream for each tab, the sixth would leave none for the buttons.

/** A browser without shared workers runs a dedicated one for each tab. */
const tabs = 'onconnect' in self ? [] : [self];

/** The latest object of the stream, with the latest ring, or null while there is no stream. */
let latest = null;

self.onconnect = ({ports: [tab]}) => {
  tabs.push(tab);
  if (latest) {
    tab.postMessage(latest);
  }
};

/** @param {object | null} cluster */
function tell(cluster) {
  for (const tab of tabs) {
    tab.postMessage(cluster);
  }
}

function listen() {
  const events = new EventSource('api/events');
  events.onmessage = ({data}) => {
    const cluster = JSON.parse(data);
    latest = {...cluster, ring: cluster.ring ?? latest?.ring};
    tell(cluster);
  };
  events.onerror = () => {
    latest = null;
    tell(null);
    // The browser reconnects by itself, except after a response that is not a stream.
    if (events.readyState === EventSource.CLOSED) {
      setTimeout(listen, 2000);
    }
  };
}

listen();
