import { formatNumber } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { activityList, ago, badge, card, link, note, stateBadge } from "./widgets.js";

const COUNT_LIMIT = 100;
const ALERTS_SHOWN = 4;

export const firingAlerts = () => query(`/alerts?limit=${COUNT_LIMIT}`);

const isCritical = (alert) => alert.severity === "CRITICAL";

/** Counts the firing alerts for the navigation. An unknown count must not look like zero. */
export function alertCount() {
  const { data, error } = firingAlerts();
  if (error) {
    return badge("unknown", "warning");
  }
  if (!data?.items.length) {
    return nothing;
  }
  return badge(
    formatNumber(data.items.length) + (data.next ? "+" : ""),
    data.items.some(isCritical) ? "danger" : "warning",
  );
}

/** Lists a few firing alerts, critical ones first. */
export function firingAlertsCard() {
  const { data, error } = firingAlerts();
  if (!data?.items.length) {
    return nothing;
  }
  const shown = data.items.toSorted((a, b) => isCritical(b) - isCritical(a)).slice(0, ALERTS_SHOWN);
  const entry = (alert) => html`
    <div class="clamped">${stateBadge(alert.severity)} ${alert.summary}</div>
    ${note(ago(alert.startedAt))}
  `;
  const body = html`
    ${activityList(shown, (alert) => alert.id, entry)}
    ${note(error && `This list may be outdated: ${error.message}`)}
  `;
  return card("Firing alerts", body, link("alerts", "", "All alerts"));
}

/** Describes the alerts that a silence matches. */
export function describeMatch({ rule, labels }) {
  const conditions = Object.entries(labels).map(([name, value]) => `${name} ${value}`);
  return (rule ?? "Every rule") + (conditions.length > 0 ? ` for ${conditions.join(", ")}` : "");
}
