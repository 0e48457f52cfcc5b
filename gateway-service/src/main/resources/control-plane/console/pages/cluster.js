import { actionButtons } from "../actions/dialog.js";
import { primaryActions } from "../actions/failovers.js";
import { startUpgrade } from "../actions/upgrades.js";
import { clusterAvailabilityCard, historyCharts } from "../components/availability.js";
import { lineChart } from "../components/chart.js";
import { connectCard, declarationCard, isDatabase } from "../components/declaration.js";
import { nodesCard } from "../components/node-table.js";
import { primaryNotices, spareNotices } from "../components/notices.js";
import { risksOfCard } from "../components/risks.js";
import { routesCard } from "../components/routes.js";
import { mergedTimeline } from "../components/timeline.js";
import { badge, card, heading, link, note, notice, spinner, stateBadge, table } from "../components/widgets.js";
import { formatBytes, formatNumber, formatSeconds, plural } from "../format.js";
import { recordSample, SAMPLE_INTERVAL_MS, samples } from "../history.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { href } from "../router.js";
import { backupsCard } from "./backups.js";

/** Readiness conditions that the primary's own notices already show. */
const SHOWN_AS_NOTICES = ["PAUSED", "DURABILITY_WEAKENED"];
const ENTRIES_SHOWN = 5;
const POWERS_OF_TWO = Array.from({ length: 50 }, (_, exponent) => 2 ** exponent);

export function clusterPage({ id, status, parameters }) {
  const cluster = status.clusters.find((candidate) => candidate.id === id);
  if (!cluster) {
    return html`${heading(`Cluster ${id}`)}${notice("warning", "This gateway knows no such cluster.")}`;
  }
  const { primary, spares } = cluster;
  const isPostgres = isDatabase(cluster);
  const upgrade = isPostgres && primary && startUpgrade(cluster, status.clusters);
  const counts = `${formatNumber(cluster.takingTraffic)} of ${plural(cluster.nodes, "node")}
    receiving traffic, ${formatNumber(cluster.healthy)} healthy`;
  const labels = Object.entries(cluster.labels ?? {}).map((pair) => badge(pair.join("=")));
  const allActivity = html`<a href=${href("activity", "", { cluster: id })}>All activity</a>`;
  return html`
    ${heading(`Cluster ${id}`, { state: note(counts), actions: labels })}
    ${risksOfCard(new Set([`cluster ${id}`, ...cluster.members.map((node) => `node ${node.id}`)]))}
    ${spares && spareNotices(spares)}
    ${isPostgres && !primary ? notice("warning", "The cluster has no primary yet.") : nothing}
    ${primary && card("Primary", primarySummary(cluster), actionButtons([...primaryActions(cluster), upgrade]))}
    ${isPostgres ? connectCard(cluster) : nothing}
    ${nodesCard(cluster, parameters, isPostgres ? replication(cluster) : undefined)}
    ${isPostgres && primary?.phase === "STEADY" ? failureDomains(cluster) : nothing}
    ${isPostgres ? backupsCard(id) : routesCard(id)}
    ${card("Traffic", html`${historyCharts(id)}${isPostgres ? databaseCharts(cluster) : trafficCharts(id)}`)}
    ${clusterAvailabilityCard(id)} ${card("Recent activity", mergedTimeline(id, ENTRIES_SHOWN), allActivity)}
    ${declarationCard(id)}
  `;
}

function primarySummary({ id, primary }) {
  // STEADY needs no description, and BLOCKED has a notice with the reason.
  const phase = ["STEADY", "BLOCKED"].includes(primary.phase) ? "" : `: ${primary.phaseDescription}`;
  return html`
    <p class="mb-2">
      ${stateBadge(primary.phase)}
      <strong>${primary.primary}</strong>
      is primary in epoch ${primary.epoch}${phase}. ${primary.guaranteed && describeGuarantee(primary.guaranteed)}
    </p>
    ${primaryNotices(primary)}
    ${primary.guaranteed && primary.phase === "STEADY" ? readiness(id, primary.epoch) : nothing}
  `;
}

function describeGuarantee({ required, standbys }) {
  if (required === 0) {
    return "No standby is guaranteed to have every acknowledged write.";
  }
  const quorum = required === standbys.length ? "" : `at least ${required} of `;
  return `Every acknowledged write is also on ${quorum}${standbys.toSorted().join(", ")}.`;
}

/** Never shows an outdated assessment, or one about a former primary. */
function readiness(id, epoch) {
  const { data, error } = query(`/clusters/${id}/readiness`, { version: epoch });
  if (error) {
    return html`${stateBadge("UNKNOWN")} Could not assess failover readiness: ${error.message}`;
  }
  if (!data) {
    return spinner();
  }
  const conditions = data.conditions.filter(({ type }) => !SHOWN_AS_NOTICES.includes(type));
  return html`
    <p class=${conditions.length > 0 ? "mb-2" : "mb-0"}>${stateBadge(data.status)} ${data.summary}</p>
    ${conditions.map(({ blocking, reason, remedy }) => notice(blocking ? "danger" : "warning", `${reason}. ${remedy}`))}
  `;
}

function failureDomains({ id, primary }) {
  const { data, error } = query(`/clusters/${id}/readiness`, { version: primary.epoch });
  if (error || !data?.failureDomains) {
    return nothing;
  }
  const name = ({ region, zone }) => (zone ? `Zone ${region}/${zone}` : `Region ${region}`);
  const columns = {
    "Loss of": name,
    Writes: (loss) => stateBadge(loss.writes),
    "Data loss": ({ dataLoss }) => (dataLoss === "NONE" ? badge("None", "success") : stateBadge(dataLoss)),
    Observers: (loss) => stateBadge(loss.observers),
    Store: (loss) => stateBadge(loss.store),
    Outcome: (loss) => loss.summary,
  };
  const body = html`
    ${table("Failure domains", data.failureDomains, columns, { key: name })}
    ${note(html`
      A failover needs a majority of the observers, which check the nodes, and the store, which has Holdfast's own state.
      Their state is unknown if an observer has no zone, or the store is external or a single server. See
      ${link("guides", "failure-domains", "zone and region loss")}.
    `)}
  `;
  return card("If a zone or region is lost", body);
}

function replication({ id, primary }) {
  const onData = (view) =>
    recordSample(`lag/${id}`, Object.fromEntries(view.standbys.map(({ node, lagBytes }) => [node, lagBytes])));
  const { data, error } = query(`/clusters/${id}/replication`, {
    intervalMs: SAMPLE_INTERVAL_MS,
    version: primary?.epoch,
    onData,
  });
  return error || !data ? { standbys: [], agents: [] } : data;
}

function trafficCharts(id) {
  const chart = (title, name, format, minimumRange) =>
    lineChart(title, { samples: samples(`traffic/${id}`), series: [name], format, minimumRange });
  return html`
    <div class="row">
      ${chart("Requests per second", "rate", formatNumber, 1)}
      ${chart("Errors", "errors", (percent) => `${formatNumber(percent)}%`, 1)}
      ${chart("Mean latency", "latency", formatSeconds, 0.005)}
    </div>
    ${note("Attempts by this gateway since the console was opened. An error is a 5xx status or no response.")}
  `;
}

/** The gateway does not parse the PostgreSQL protocol, so it has no request rate, errors or latency for a database. */
function databaseCharts({ id, members }) {
  const onData = (nodes) =>
    recordSample(`connections/${id}`, Object.fromEntries(nodes.map(({ node, inFlight }) => [node, inFlight])));
  query(`/gateway/clusters/${id}/nodes`, { intervalMs: SAMPLE_INTERVAL_MS, onData });
  const series = members.map((node) => node.id);
  const lag = {
    samples: samples(`lag/${id}`),
    series,
    format: formatBytes,
    minimumRange: 1024,
    increments: POWERS_OF_TWO,
  };
  const connections = { samples: samples(`connections/${id}`), series, format: formatNumber, minimumRange: 4 };
  return html`
    <div class="row">${lineChart("Replication lag", lag)}${lineChart("Connections", connections)}</div>
    ${note("WAL that each standby has not flushed, and connections through this gateway, while this page is open.")}
  `;
}
