// Summaries of what is running and what has happened, for the overview.

import { deploymentActions } from "../actions/deployments.js";
import { actionButtons } from "../actions/dialog.js";
import { evacuationActions } from "../actions/regions.js";
import { hasScope } from "../caller.js";
import { formatDuration, label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { failoverTitle } from "./failovers.js";
import { operationTitle } from "./operations.js";
import { activityList, ago, card, empty, link, loaded, note, progressBar, stateBadge } from "./widgets.js";

const ENTRIES_SHOWN = 6;
const HISTORY = { intervalMs: 15000 };
const PROGRESS = { intervalMs: 3000 };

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
  "ALERT_FIRED",
]);

/** Lists recent events, with all events of a failover or an operation as one entry. */
export function recentActivityCard() {
  const reports = query("/failovers?limit=20", HISTORY).data?.items ?? [];
  const operations = query("/operations?limit=20", HISTORY).data?.items ?? [];
  // A change that an operation has requested from another service names the operation only in its reason.
  const isPartOf = ({ evidence }, { id }) => evidence?.operation === id || String(evidence?.reason).includes(id);
  const summarize = (event) =>
    reports.find((report) => report.revisions.includes(event.revision)) ??
    operations.find((operation) => isPartOf(event, operation)) ??
    event;
  const body = loaded(query("/journal?limit=200", HISTORY), ({ items }) => {
    const entries = new Set(items.filter((event) => !DETAIL_EVENTS.has(event.type)).map(summarize));
    const shown = [...entries].slice(0, ENTRIES_SHOWN);
    return shown.length === 0
      ? empty("No events yet.")
      : activityList(shown, (entry) => entry.id ?? entry.revision, activityEntry);
  });
  return card("Recent activity", body, link("journal", "", "Full journal"));
}

function activityEntry(entry) {
  if (entry.revisions) {
    return incidentEntry(entry);
  }
  return entry.steps ? operationEntry(entry) : eventEntry(entry);
}

function incidentEntry(report) {
  const outage = report.outage ? ` · write outage ${formatDuration(report.outage)}` : "";
  return html`
    ${link("failovers", report.id, failoverTitle(report))} ${stateBadge(report.state)}
    ${note(html`${ago(report.startedAt)} · ${report.cluster}${outage}`)}
  `;
}

function eventEntry(event) {
  return html`
    <div class="clamped">${event.message}</div>
    ${note(html`${ago(event.at)} · ${event.actor}`)}
  `;
}

export const evacuationsQuery = () => (hasScope("READ") ? query("/evacuations?limit=100", PROGRESS) : {});

export const isActiveEvacuation = (evacuation) => evacuation.phase !== "ENDED";

/** Lists the evacuations, deployments and operations that have not ended. */
export function inProgressCard() {
  const notEnded = (item) => !item.endedAt;
  const sources = [
    [evacuationsQuery(), isActiveEvacuation, evacuationEntry],
    [query("/deployments?limit=100", PROGRESS), notEnded, deploymentEntry],
    ...["WAITING_FOR_OPERATOR", "RUNNING", "CANCELLING"].map((state) => [
      query(`/operations?state=${state}`, PROGRESS),
      notEnded,
      operationEntry,
    ]),
  ];
  const entries = sources.flatMap(([{ data }, isActive, view]) =>
    (data?.items ?? []).filter(isActive).map((item) => ({ item, view })),
  );
  const error = sources.find(([result]) => result.error)?.[0].error;
  if (entries.length === 0 && !error) {
    return nothing;
  }
  return card(
    "In progress",
    html`
      ${activityList(
        entries,
        ({ item }) => `${item.id} ${item.state}`,
        ({ item, view }) => view(item),
      )}
      ${note(error && `This list may be incomplete or outdated: ${error.message}`)}
    `,
  );
}

const EVACUATION_PHASES = {
  MOVING_PRIMARIES: ({ region }) => `Evacuating region ${region}: moving primaries`,
  DRAINING: ({ region, moved }) => `Evacuating region ${region}: ${moved}% of its traffic is shifted away`,
  EVACUATED: ({ region }) => `Region ${region} is evacuated`,
  FAILING_BACK: ({ region, moved }) =>
    `Region ${region} is failing back: ${moved}% of its traffic is still shifted away`,
};

function evacuationEntry(evacuation) {
  return html`
    <div class="mb-1">
      ${EVACUATION_PHASES[evacuation.phase](evacuation)} ${evacuation.paused ? stateBadge("PAUSED") : nothing}
    </div>
    ${progressBar(`Traffic shifted away from ${evacuation.region}`, evacuation.moved)} ${note(evacuation.status)}
    <div class="d-flex flex-wrap gap-2 mt-1">${actionButtons(evacuationActions(evacuation))}</div>
  `;
}

function deploymentEntry(deployment) {
  const regions = Object.entries(deployment.regions)
    .sort()
    .map(([region, { phase, share, waitingFor }]) => {
      const activity = waitingFor ? `waiting for ${label(waitingFor)}` : label(phase);
      return `${region} ${activity.toLowerCase()}${phase === "DEPLOYING" && share > 0 ? ` (${share}%)` : ""}`;
    });
  return html`
    ${link("deployments", deployment.application, `${deployment.id} deploys version ${deployment.release.version}`)}
    ${stateBadge(deployment.state)}${note(regions.join(", "))}${note(deployment.outcome)}
    <div class="d-flex flex-wrap gap-2 mt-1">${actionButtons(deploymentActions(deployment))}</div>
  `;
}

function operationEntry(operation) {
  return html`
    <div class="mb-1">
      ${link("operations", operation.id, operationTitle(operation))} ${stateBadge(operation.state)}
    </div>
    ${operation.endedAt ? nothing : progressBar(operationTitle(operation), operation.progressPercent)}
    ${note(html`${ago(operation.startedAt)} · ${operation.startedBy}`)}
  `;
}
