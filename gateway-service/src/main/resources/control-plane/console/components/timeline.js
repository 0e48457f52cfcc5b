// One list of everything that has happened, newest first.

import { formatDuration, label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { href, queryString } from "../router.js";
import { formatOutage } from "./availability.js";
import { failoverTitle } from "./failovers.js";
import { operationTitle } from "./operations.js";
import { activityList, ago, badge, empty, link, loadedPage, note, notice, spinner, stateBadge } from "./widgets.js";

const PAGE_SIZE = 50;
const POLLING = { intervalMs: 15000 };

/** Details of an incident, an operation or an alert, which its own page and the journal show. */
const DETAIL_EVENTS = new Set([
  "OPERATION_STARTED",
  "OPERATION_STEP_STARTED",
  "OPERATION_STEP_COMPLETED",
  "REPLICATION_CHANGED",
  "HOLDS_CHANGED",
  "READINESS_CHANGED",
  "CONSISTENCY_CHECKED",
  "FORMER_PRIMARY_REJOINED",
  "HOOK_CALLED",
  "ENDPOINTS_PUBLISHED",
  "INSTANCES_CHANGED",
  "DEPLOYMENT_CHANGED",
  "EVACUATION_CHANGED",
  "NODE_SYNCHRONIZED",
  "BACKUP_VERIFIED",
  "OBJECTS_APPLIED",
  "ALERT_FIRED",
  "ALERT_RESOLVED",
]);

/** The lists of the API, by the kind that selects them. `filter` maps the route's parameters to those of the API. */
export const KINDS = {
  incidents: { title: "Incidents", path: "/incidents", view: incidentEntry },
  failovers: { title: "Failovers", path: "/failovers", view: failoverEntry },
  operations: { title: "Operations", path: "/operations", view: operationEntry },
  deployments: {
    title: "Deployments",
    path: "/deployments",
    view: deploymentEntry,
    filter: ({ cluster }) => ({ application: cluster }),
  },
  alerts: {
    title: "Resolved alerts",
    path: "/alerts",
    view: alertEntry,
    filter: ({ cluster }) => ({ cluster, state: "RESOLVED" }),
  },
  journal: {
    title: "Journal events",
    path: "/journal",
    view: eventEntry,
    filter: ({ type, region, cluster, node, actor, from, to }) => ({ type, region, cluster, node, actor, from, to }),
  },
};

const FIRING_ALERTS = { path: "/alerts", view: alertEntry };

function load({ path, filter = ({ cluster }) => ({ cluster }) }, parameters, limit) {
  const result = query(`${path}${queryString({ ...filter(parameters), limit, after: parameters.after })}`, POLLING);
  // A cluster without an application has no deployments.
  return result.error?.code === "application-not-found" ? { data: { items: [] } } : result;
}

const timeOf = (item) => Date.parse(item.startedAt ?? item.at);

/** @param isBrief whether to omit the attributes and the evidence of events */
function entryList(entries, isBrief = false) {
  return entries.length === 0
    ? empty("Nothing is recorded.")
    : activityList(
        entries,
        ({ item, source }) => `${source.path} ${item.id ?? item.revision} ${item.state}`,
        ({ item, source }) => source.view(item, isBrief),
      );
}

export const eventList = (events) => entryList(events.map((item) => ({ item, source: KINDS.journal })));

/** Renders one page of one kind. */
export function timelineOfKind(source, parameters) {
  return loadedPage(load(source, parameters, PAGE_SIZE), parameters, (items) =>
    entryList(items.map((item) => ({ item, source }))),
  );
}

/** Renders the latest entries of all kinds. An entry stands for its events, and a failover for its incident. */
export function mergedTimeline(cluster, count = PAGE_SIZE) {
  const results = new Map(
    [...Object.values(KINDS), FIRING_ALERTS].map((source) => [
      source,
      load(source, { cluster }, source === KINDS.journal ? 200 : Math.max(20, count)),
    ]),
  );
  const error = [...results.values()].find((result) => result.error)?.error;
  if (!error && [...results.values()].some(({ data }) => !data)) {
    return spinner();
  }
  const itemsOf = (source) => results.get(source).data?.items ?? [];
  const [failovers, operations] = [KINDS.failovers, KINDS.operations].map(itemsOf);
  const isCovered = (item, source) =>
    source === KINDS.journal
      ? DETAIL_EVENTS.has(item.type) ||
        failovers.some(({ revisions }) => revisions.includes(item.revision)) ||
        operations.some((operation) => isPartOf(item, operation))
      : source === KINDS.incidents && failovers.some(({ id }) => item.failovers.includes(id));
  const entries = [...results.keys()]
    .flatMap((source) =>
      itemsOf(source)
        .filter((item) => !isCovered(item, source))
        .map((item) => ({ item, source })),
    )
    .sort((a, b) => timeOf(b.item) - timeOf(a.item));
  return html`
    ${error && notice("warning", `This list is incomplete or outdated: ${error.message}`)}
    ${entryList(entries.slice(0, count), count < PAGE_SIZE)}
  `;
}

/** A change that an operation has requested from another service names the operation only in its reason. */
const isPartOf = ({ evidence }, { id }) => evidence?.operation === id || String(evidence?.reason).includes(id);

function entry(title, time, ...details) {
  return html`${title}${note(html`${ago(time)}${details.filter(Boolean).map((detail) => html` · ${detail}`)}`)}`;
}

function incidentEntry(incident) {
  const { id, cluster, state, cause, startedAt } = incident;
  const title = html`${link("incidents", id, `Outage of ${cluster}`)} ${stateBadge(state)} ${cause}`;
  return entry(title, startedAt, formatOutage(incident));
}

function failoverEntry(report) {
  return entry(
    html`${link("failovers", report.id, failoverTitle(report))} ${stateBadge(report.state)}`,
    report.startedAt,
    report.cluster,
    report.outage && `write outage ${formatDuration(report.outage)}`,
    report.dataLossSummary && `data loss: ${report.dataLossSummary}`,
  );
}

function operationEntry(operation) {
  return entry(
    html`${link("operations", operation.id, operationTitle(operation))} ${stateBadge(operation.state)}`,
    operation.startedAt,
    operation.startedBy,
    operation.outcome,
  );
}

function deploymentEntry({ application, release, state, startedAt, startedBy, outcome }) {
  const title = link("deployments", application, `Deployment of ${application} ${release.version}`);
  return entry(html`${title} ${stateBadge(state)}`, startedAt, startedBy, outcome);
}

function alertEntry({ rule, severity, summary, startedAt, resolvedAt, acknowledgement }) {
  return entry(
    html`
      ${link("alerts", "", `Alert: ${label(rule)}`)} ${resolvedAt ? badge("Resolved") : stateBadge(severity)} ${summary}
    `,
    startedAt,
    resolvedAt && html`resolved ${ago(resolvedAt)}`,
    acknowledgement && `acknowledged by ${[acknowledgement.by, acknowledgement.comment].filter(Boolean).join(": ")}`,
  );
}

/** Each attribute of the event links to the events that share it. */
function eventEntry(event, isBrief) {
  if (isBrief) {
    return entry(html`<div class="clamped">${event.message}</div>`, event.at, event.actor);
  }
  const filter = (name) =>
    event[name] &&
    html`
      <a class="d-inline-block py-1" href=${href("activity", "", { kind: "journal", [name]: event[name] })}
        >${event[name]}</a
      >
    `;
  const details = { ...event.evidence, ...(event.traceId && { traceId: event.traceId }) };
  return html`
    ${entry(event.message, event.at, ...["type", "cluster", "node", "actor"].map(filter))}
    ${
      Object.keys(details).length > 0
        ? html`
            <details class="small">
              <summary class="text-body-secondary">Evidence</summary>
              <pre>${JSON.stringify({ revision: event.revision, ...details }, null, 2)}</pre>
            </details>
          `
        : nothing
    }
  `;
}
