import { formatNumber } from "../format.js";
import { nothing } from "../libraries.js";
import { query } from "../queries.js";
import { badge } from "./widgets.js";

const COUNT_LIMIT = 100;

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

/** Describes the alerts that a silence matches. */
export function describeMatch({ rule, labels }) {
  const conditions = Object.entries(labels).map(([name, value]) => `${name} ${value}`);
  return (rule ?? "Every rule") + (conditions.length > 0 ? ` for ${conditions.join(", ")}` : "");
}
