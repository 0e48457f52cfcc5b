// Polls the resources that the current page uses. Rendering drives the polling, so pages need no cleanup.

import { request } from "./api.js";
import { requestRender } from "./rendering.js";

const queries = new Map();

/**
 * Returns `{ data, error, receivedAt }` for a GET request, and sends the request if it is due. After an error, `data`
 * is the last successful response. Call this while rendering.
 *
 * @param minIntervalMs the interval after the state has changed
 * @param version discards the data when it changes
 * @param onData called with each successful response
 */
export function query(path, { intervalMs = 5000, minIntervalMs = 2000, version = "", onData } = {}) {
  const key = `${path} ${version}`;
  if (!queries.has(key)) {
    queries.set(key, { sentAt: -Infinity, abort: new AbortController() });
  }
  const entry = queries.get(key);
  entry.used = true;
  const interval = entry.outdated ? Math.min(intervalMs, minIntervalMs) : intervalMs;
  if (!entry.inFlight && performance.now() - entry.sentAt >= interval) {
    load(entry, path, onData);
  }
  return entry;
}

async function load(entry, path, onData) {
  Object.assign(entry, { inFlight: true, outdated: false, sentAt: performance.now() });
  try {
    Object.assign(entry, {
      data: await request("GET", path, { signal: entry.abort.signal }),
      error: undefined,
      receivedAt: Date.now(),
    });
  } catch (error) {
    entry.error = error;
  }
  entry.inFlight = false;
  requestRender();
  if (!entry.error) {
    onData?.(entry.data);
  }
}

/** Reloads all queries soon, because the state has changed. */
export function markQueriesOutdated() {
  queries.forEach((entry) => (entry.outdated = true));
}

/** Reloads all queries now, to show the result of the user's action. */
export function reloadQueries() {
  queries.forEach((entry) => (entry.sentAt = -Infinity));
  requestRender();
}

/** Drops the queries that the last render did not use. Their requests would hold some of the few connections. */
export function dropUnusedQueries() {
  for (const [key, entry] of queries) {
    if (!entry.used) {
      entry.abort.abort();
      queries.delete(key);
    }
    entry.used = false;
  }
}

export function clearQueries() {
  queries.forEach((entry) => entry.abort.abort());
  queries.clear();
}
