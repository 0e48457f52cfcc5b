// Conditions that need an operator's attention, from the gateway's status.

import { actionButton } from "../actions/dialog.js";
import { resumeAllFailovers } from "../actions/failovers.js";
import { hasScope } from "../caller.js";
import { formatTime, plural } from "../format.js";
import { html, nothing } from "../libraries.js";
import { stream } from "../status.js";
import { firingAlerts } from "./alerts.js";
import { link, notice } from "./widgets.js";

const MAX_NOTICES = 5;

const describePause = ({ by, since, reason }) => `by ${by} since ${formatTime(since)}: ${reason}`;

export const inPlaceOf = (node) => (node ? ` in place of ${node}` : "");

/** Returns the notices that every page shows. */
export function systemNotices() {
  const { status, failures, receivedAt } = stream;
  const notices = [
    failures > 1 &&
      notice("warning", `This gateway is unreachable. Showing the status as of ${formatTime(receivedAt)}.`),
    !status.storeReachable &&
      notice(
        "danger",
        `The store or the control services are unreachable, so nothing fails over. Traffic continues with the last
          known state, which is shown here.`,
      ),
    status.observersSilentSince &&
      notice(
        "danger",
        `No observer has run since ${formatTime(status.observersSilentSince)}, so the health of nodes is unknown.
          Routing uses the last verdicts. Start health-service.`,
      ),
    status.storeReachable &&
      firingAlerts().error &&
      notice("warning", "health-service does not respond, so alerts are unknown and the health of nodes may be outdated."),
    status.globalPause &&
      notice(
        "warning",
        html`
          Automatic failover is paused for all clusters ${describePause(status.globalPause)}
          ${hasScope("OPERATE") ? actionButton(resumeAllFailovers()) : nothing}
        `,
      ),
    ...status.clusters.flatMap(outageNotices),
    ...status.clusters.flatMap(dependencyNotices),
  ].filter(Boolean);
  const rest = notices.splice(MAX_NOTICES);
  return rest.length === 0
    ? notices
    : [
        ...notices,
        html`
          <details class="mb-2">
            <summary>${plural(rest.length, "more notice")}</summary>
            ${rest}
          </details>
        `,
      ];
}

function outageNotices({ id, primary, spares, down, panic }) {
  const name = link("clusters", id);
  return [
    down && !panic && notice("danger", html`Cluster ${name} has no serving node, so its requests fail.`),
    primary?.blocked && notice("danger", html`The primary of ${name} may be down, and failover is blocked.`),
    spares?.shortfall > 0 && notice("danger", html`Cluster ${name} has too few nodes, and no spare is available.`),
    panic &&
      notice(
        "danger",
        html`
          Cluster ${name} is in panic mode: too few nodes are available, so requests are distributed over all nodes.
        `,
      ),
  ];
}

function dependencyNotices({ id, lostDependency }) {
  const name = link("clusters", id);
  return [
    lostDependency &&
      notice(
        "warning",
        html`
          Cluster ${name} depends on ${link("clusters", lostDependency)}, which is down. Until it recovers, failed
          checks do not mark nodes of ${id} as unhealthy unless they refuse connections.
        `,
      ),
  ];
}

const HOLD_EFFECTS = {
  KEEP_PRIMARY: ["info", "Switchovers are held"],
  KEEP_RUNNING: ["info", "Switchovers and restarts of the primary are held"],
  WRITES_PAUSED: ["danger", "Writes are paused"],
  WRITES_FENCED: ["info", "This cluster rejects writes"],
};

function holdNotice({ type, operation, reason }) {
  const [level, effect] = HOLD_EFFECTS[type] ?? [];
  return effect && notice(level, html`${effect}: ${reason}. See operation ${link("operations", operation)}.`);
}

/** Returns the notices about a primary, most urgent first. */
export function primaryNotices({ blocked, paused, scheduled, durabilityRisks, pendingDataLossChecks, servedBy, holds }) {
  return [
    ...(holds ?? []).filter(({ type }) => type !== "WRITES_FENCED" || !servedBy).map(holdNotice),
    servedBy &&
      notice("info", html`Since an upgrade, this cluster rejects writes, and its listeners lead to ${link("clusters", servedBy)}.`),
    blocked && notice("danger", `Failover blocked: ${blocked.reason} (${blocked.code}). ${blocked.remedy}`),
    paused && notice("warning", `Automatic failover is paused for this cluster ${describePause(paused)}`),
    scheduled &&
      notice(
        "info",
        html`
          Switchover from ${scheduled.from} to ${scheduled.target ?? "the best standby"} at ${formatTime(scheduled.at)},
          scheduled by ${scheduled.by}${scheduled.reason ? `: ${scheduled.reason}` : ""}.
        `,
      ),
    durabilityRisks.length > 0 &&
      notice("warning", `A failover could lose acknowledged writes. ${durabilityRisks.join(". ")}.`),
    pendingDataLossChecks.length > 0 &&
      notice(
        "warning",
        `Possible data loss on ${pendingDataLossChecks.join(", ")}. The loss is measured when the former primary
          returns.`,
      ),
  ].filter(Boolean);
}

/** Returns the notices about the spares of a cluster, most urgent first. */
export function spareNotices({ shortfall, activating, paused, active }) {
  return [
    shortfall > 0 && notice("danger", `Short of ${plural(shortfall, "node")}, and no spare is available.`),
    ...activating.map(({ spare, replacedNode, blocked }) =>
      notice(
        blocked ? "danger" : "info",
        `${spare} is being activated${inPlaceOf(replacedNode)}${blocked ? `, but is blocked: ${blocked}` : ""}.`,
      ),
    ),
    paused && notice("warning", `Automatic activation and release of spares is paused ${describePause(paused)}`),
    ...active.map(({ spare, replacedNode, since }) =>
      notice("info", `${spare} has been active${inPlaceOf(replacedNode)} since ${formatTime(since)}.`),
    ),
  ].filter(Boolean);
}
