// The samples behind the live charts. They cover only the time that the console is open.

import { parseDuration } from "./format.js";
import { query } from "./queries.js";

export const SAMPLE_INTERVAL_MS = 2000;
const RETENTION_S = 900;
/** Samples that are further apart are not connected, and no rate is computed between them. */
const MAX_GAP_S = 15;

const histories = new Map();
/** The last response of the gateway whose counters are followed, with its `time`. */
let previous = null;
let rates = [];

/** Returns the samples `{ time, values }` under this key, oldest first. Times are in seconds since the epoch. */
export function samples(key) {
  return histories.get(key) ?? [];
}

/** Returns the latest value of a series, or null if there is none or sampling has stopped. */
export function currentValue(history, name, maxAge = MAX_GAP_S) {
  const last = history.at(-1);
  return Date.now() / 1000 - last?.time <= maxAge ? (last.values[name] ?? null) : null;
}

export function recordSample(key, values) {
  const time = Date.now() / 1000;
  const retained = samples(key).filter((sample) => time - sample.time < RETENTION_S);
  const gap = time - retained.at(-1)?.time > MAX_GAP_S ? [{ time: time - 1, values: {} }] : [];
  histories.set(key, [...retained, ...gap, { time, values }]);
}

export function clearHistory() {
  histories.clear();
  previous = null;
  rates = [];
}

/** Polls the request counters of all clusters, so that a chart has data when its page is opened. */
export function sampleTraffic() {
  query("/gateway/traffic", { intervalMs: SAMPLE_INTERVAL_MS, onData: onTraffic });
}

export function isGlobalGateway() {
  return previous?.global ?? false;
}

/** Returns the current requests per second to the `{ cluster, region }` pairs that match, or undefined if unknown. */
export function requestRate(matches = () => true) {
  const known = rates.length > 0 && Date.now() / 1000 - previous.time <= MAX_GAP_S;
  return known ? sum(rates.filter(matches), "responses") : undefined;
}

function onTraffic(traffic) {
  const time = Date.now() / 1000;
  const elapsed = time - previous?.time;
  const recent = elapsed <= MAX_GAP_S;
  // Behind a load balancer, responses come from several gateways. Follow one of them until it stops responding.
  if (recent && traffic.startedAt !== previous.startedAt) {
    return;
  }
  rates = recent ? ratesBetween(countersOf(previous), countersOf(traffic), elapsed) : [];
  previous = { ...traffic, time };
  for (const [cluster, regions] of Map.groupBy(rates, (rate) => rate.cluster)) {
    const rate = sum(regions, "responses");
    const forwarded = sum(regions.filter(({ region }) => region), "responses");
    recordSample(`traffic/${cluster}`, {
      rate,
      errors: rate > 0 ? (100 * sum(regions, "errors")) / rate : null,
      latency: forwarded > 0 ? sum(regions, "latency") / forwarded : null,
    });
  }
}

/** Requests that reached no node count as errors without a region. */
function countersOf({ forwarded, unforwarded = {} }) {
  const failed = ([cluster, count]) => ({ cluster, responses: count, errors: count, totalLatency: "0s" });
  return [...forwarded, ...Object.entries(unforwarded).map(failed)];
}

function ratesBetween(before, after, elapsed) {
  const key = ({ cluster, region }) => `${cluster}/${region}`;
  const earlier = new Map(before.map((counters) => [key(counters), counters]));
  return after.map((now) => {
    // Counters start again when a cluster is deleted and declared again.
    const known = earlier.get(key(now));
    const then = known?.responses <= now.responses ? known : { responses: 0, errors: 0, totalLatency: "0s" };
    return {
      cluster: now.cluster,
      region: now.region,
      responses: (now.responses - then.responses) / elapsed,
      errors: (now.errors - then.errors) / elapsed,
      latency: (parseDuration(now.totalLatency) - parseDuration(then.totalLatency)) / elapsed,
    };
  });
}

function sum(items, field) {
  return items.reduce((total, item) => total + item[field], 0);
}
