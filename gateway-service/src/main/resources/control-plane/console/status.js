// Follows the gateway's status stream, which needs no control service. EventSource cannot send credentials in a header.

import { authenticatedFetch, signOut } from "./credentials.js";
import { markQueriesOutdated } from "./queries.js";
import { requestRender } from "./rendering.js";

/** The server sends a heartbeat every 10 s. */
const IDLE_TIMEOUT_MS = 25000;
const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 15000;

/** `status` is the last StatusView, and `failures` counts the connections that have failed since. */
export const stream = { status: null, receivedAt: null, failures: 0 };

let connection = null;
let retryTimer = null;

/** Returns whether the status is only the last known one. */
export const isStale = () => stream.failures > 1 || stream.status?.storeReachable === false;

export function openStatusStream() {
  disconnect();
  const current = new AbortController();
  connection = current;
  read(current).catch((error) => {
    if (connection === current) {
      console.info("The status stream ended:", error.message);
      reconnectLater();
    }
  });
}

export function closeStatusStream() {
  disconnect();
  Object.assign(stream, { status: null, receivedAt: null, failures: 0 });
}

function disconnect() {
  clearTimeout(retryTimer);
  connection?.abort();
  connection = null;
}

function reconnectLater() {
  const backoff = Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** stream.failures++);
  retryTimer = setTimeout(openStatusStream, backoff * (0.5 + Math.random() / 2));
  requestRender();
}

async function read(abort) {
  let idleTimer = setTimeout(() => abort.abort(), IDLE_TIMEOUT_MS);
  try {
    const options = { headers: { Accept: "text/event-stream" }, signal: abort.signal };
    const response = await authenticatedFetch("/api/v1/status/stream", options);
    if (response.status === 403) {
      signOut("The token does not have the read scope.");
    }
    if (!response.ok) {
      throw new Error(`status ${response.status}`);
    }
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let incomplete = "";
    for (;;) {
      const { done, value } = await reader.read();
      if (done || abort.signal.aborted) {
        throw new Error("the connection was closed");
      }
      clearTimeout(idleTimer);
      idleTimer = setTimeout(() => abort.abort(), IDLE_TIMEOUT_MS);
      stream.receivedAt = Date.now();
      const events = (incomplete + value).split("\n\n");
      incomplete = events.pop();
      const newest = events.findLast((event) => event.startsWith("data:"));
      if (newest) {
        onStatus(JSON.parse(newest.slice("data:".length)));
      }
    }
  } finally {
    clearTimeout(idleTimer);
    abort.abort();
  }
}

function onStatus(status) {
  if (stream.failures > 0 || status.tableRevision !== stream.status?.tableRevision) {
    markQueriesOutdated();
  }
  Object.assign(stream, { status, failures: 0 });
  requestRender();
}

window.addEventListener("online", () => {
  if (stream.failures > 0) {
    openStatusStream();
  }
});
