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
  runbookLink,
  stateBadge,
  table,
} from "../components/widgets.js";
import { formatDuration, formatTime, label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { href, queryString } from "../router.js";

const SEVERITIES = [
  ["", "All severities"],
  ["CRITICAL", "Critical"],
  ["WARNING", "Warning"],
];

/** The sections that show the resources in an alert's labels. */
const LABEL_SECTIONS = { cluster: "clusters", node: "nodes", plan: "dr-plans" };

export function alertsPage({ parameters }) {
  const { severity, after } = parameters;
  const list = loadedPage(query(`/alerts${queryString({ severity, limit: 50, after })}`), parameters, alertTable);
  const filters = html`
    <a href=${href("activity", "", { kind: "alerts" })}>Resolved alerts</a>
    ${filterSelect("Severity", "severity", parameters, SEVERITIES)}
  `;
  return html`
    ${heading("Alerts")}
    ${card("Firing alerts", list, filters)}
    ${card("Silences", loaded(query("/silences"), silenceTable))}
    ${hasScope("READ") ? card("Receivers", loaded(query("/receivers"), receiverTable)) : nothing}
  `;
}

function alertTable(alerts) {
  const actions = (alert) => html`<div class="d-flex flex-wrap gap-2">${actionButtons(alertActions(alert))}</div>`;
  const columns = {
    Alert: (alert) => html`<span class="text-lg-nowrap">${label(alert.rule)}</span>`,
    Severity: (alert) =>
      html`${stateBadge(alert.severity)} ${alert.silencedBy.length > 0 ? badge("Silenced") : nothing}`,
    Summary: summary,
    Started: (alert) => ago(alert.startedAt),
    Actions: actions,
  };
  return table("Alerts", alerts, columns, { whenEmpty: "No alert matches." });
}

function summary({ summary: text, labels, runbookUrl, nextCommand, acknowledgement }) {
  const resource = ([name, value]) =>
    html`${name} ${LABEL_SECTIONS[name] ? link(LABEL_SECTIONS[name], value) : value} · `;
  const { by, at, comment } = acknowledgement ?? {};
  return html`
    ${text}
    ${note(html`${Object.entries(labels).map(resource)}${runbookLink(runbookUrl)} · <code>${nextCommand}</code>`)}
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
