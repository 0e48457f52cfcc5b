import { alertActions, endSilence, testReceiver } from "../actions/alerts.js";
import { actionButton, actionButtons } from "../actions/dialog.js";
import { hasScope } from "../caller.js";
import { describeMatch } from "../components/alerts.js";
import {
  ago,
  badge,
  card,
  filterSelect,
  heading,
  link,
  loaded,
  loadedPage,
  note,
  stateBadge,
  table,
} from "../components/widgets.js";
import { formatDuration, formatTime, label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const STATES = [
  ["", "Firing"],
  ["RESOLVED", "Resolved"],
];
const SEVERITIES = [
  ["", "All severities"],
  ["CRITICAL", "Critical"],
  ["WARNING", "Warning"],
];

/** The sections that show the resources in an alert's labels. */
const LABEL_SECTIONS = { cluster: "clusters", plan: "dr-plans" };

export function alertsPage({ parameters }) {
  const { state, severity, after } = parameters;
  const resolved = state === "RESOLVED";
  const alerts = query(`/alerts${queryString({ state, severity, limit: 50, after })}`);
  const list = loadedPage(alerts, parameters, (items) => alertTable(items, resolved));
  const filters = [
    filterSelect("State", "state", parameters, STATES),
    filterSelect("Severity", "severity", parameters, SEVERITIES),
  ];
  return html`
    ${heading("Alerts")}
    ${card(resolved ? "Resolved alerts" : "Firing alerts", list, filters)}
    ${card("Silences", loaded(query("/silences"), silenceTable))}
    ${hasScope("READ") ? card("Receivers", loaded(query("/receivers"), receiverTable)) : nothing}
  `;
}

function alertTable(alerts, resolved) {
  const actions = (alert) => html`<div class="d-flex flex-wrap gap-2">${actionButtons(alertActions(alert))}</div>`;
  const columns = {
    Alert: (alert) => html`<span class="text-lg-nowrap">${label(alert.rule)}</span>`,
    Severity: (alert) =>
      html`${stateBadge(alert.severity)} ${alert.silencedBy.length > 0 ? badge("Silenced") : nothing}`,
    Summary: summary,
    Started: (alert) => ago(alert.startedAt),
    ...(resolved ? { Resolved: (alert) => ago(alert.resolvedAt) } : { Actions: actions }),
  };
  return table("Alerts", alerts, columns, { whenEmpty: "No alert matches." });
}

function summary({ summary: text, labels, runbookUrl, nextCommand, acknowledgement }) {
  const resource = ([name, value]) =>
    html`${name} ${LABEL_SECTIONS[name] ? link(LABEL_SECTIONS[name], value) : value} · `;
  // This gateway serves the runbooks, even if the external URL in the alert is not configured.
  const runbook = link("runbooks", runbookUrl.split("/").at(-1).replace(".md", ""), "Runbook");
  const { by, at, comment } = acknowledgement ?? {};
  return html`
    ${text}
    ${note(html`${Object.entries(labels).map(resource)}${runbook} · <code>${nextCommand}</code>`)}
    ${note(acknowledgement && html`Acknowledged by ${by} ${ago(at)}${comment && `: ${comment}`}`)}
  `;
}

function silenceTable({ items }) {
  const columns = {
    Matches: describeMatch,
    Reason: (silence) => html`${silence.reason}${note(`by ${silence.createdBy}`)}`,
    Starts: ({ startsAt, repeatEvery }) =>
      html`${formatTime(startsAt)}${note(repeatEvery && `every ${formatDuration(repeatEvery)}`)}`,
    Ends: (silence) => formatTime(silence.endsAt),
    Actions: (silence) => actionButton(endSilence(silence)),
  };
  return table("Silences", items, columns, { whenEmpty: "No silence is active." });
}

function receiverTable({ items }) {
  const columns = {
    Receiver: ({ id }) => id,
    Type: ({ type }) => label(type),
    "Last delivery": ({ state, error }) => html`${stateBadge(state)}${note(error)}`,
    Actions: (receiver) => actionButton(testReceiver(receiver)),
  };
  return table("Receivers", items, columns, { whenEmpty: "No receiver is configured, so nobody is notified of alerts." });
}
