import { formatTime, label, plural } from "../format.js";

/** The states of a node, most urgent first. The symbol tells them apart without color. */
export const NODE_STATES = {
  Unhealthy: { tone: "danger", symbol: "▲" },
  Ejected: { tone: "warning", symbol: "◆" },
  Unknown: { tone: "warning", symbol: "◇" },
  Degraded: { tone: "warning", symbol: "▼" },
  Draining: { tone: "info", symbol: "◐" },
  Synchronizing: { tone: "info", symbol: "◌" },
  Maintenance: { tone: "info", symbol: "■" },
  Idle: { tone: "secondary", symbol: "○" },
  Serving: { tone: "success", symbol: "●" },
};

/** Returns the key of the node's state in NODE_STATES. */
export function nodeState(node) {
  if (node.adminState !== "ENABLED") {
    return node.adminState === "DRAINING" ? "Draining" : "Maintenance";
  }
  if (node.health === "UNHEALTHY") {
    return "Unhealthy";
  }
  if (node.phase === "SYNCHRONIZING") {
    return "Synchronizing";
  }
  if (node.ejectedUntil) {
    return "Ejected";
  }
  if (node.health === "UNKNOWN") {
    return "Unknown";
  }
  if (!node.takesTraffic) {
    return "Idle";
  }
  return node.degraded ? "Degraded" : "Serving";
}

const EXPLANATIONS = {
  Unhealthy: (node) => node.reason,
  Ejected: (node) => `Requests from this gateway failed; ejected until ${formatTime(node.ejectedUntil)}`,
  Unknown: (node) =>
    node.reason ?? (node.takesTraffic ? "Still receives traffic based on the last verdict" : "Receives no traffic"),
  Degraded: (node) => `Weight reduced to 10%: ${node.reason}`,
  Draining: (node) => `${plural(node.outstanding, "request")} in flight from this gateway`,
  Synchronizing: () => "Receives traffic once it is healthy and synchronized",
  Maintenance: (node) =>
    `Taken out of service by an operator${node.health === "UNHEALTHY" ? `; still unhealthy: ${node.reason}` : ""}`,
  Idle: (node) => (node.weight === 0 ? "Weight is 0" : "Receives no traffic"),
};

export const explainNodeState = (node) => EXPLANATIONS[nodeState(node)]?.(node);

/** Returns `{ state, nodes }` for each state that occurs, most urgent first. */
export function groupByState(nodes) {
  const groups = Map.groupBy(nodes, nodeState);
  return Object.keys(NODE_STATES)
    .filter((state) => groups.has(state))
    .map((state) => ({ state, nodes: groups.get(state) }));
}

/** Returns the most urgent condition of a primary in a few words, or undefined. */
export function primaryWarning({ phase, paused, durabilityRisks, pendingDataLossChecks }) {
  const conditions = [
    phase !== "STEADY" && label(phase),
    paused && "Failover paused",
    durabilityRisks.length > 0 && "Durability at risk",
    pendingDataLossChecks.length > 0 && "Loss not measured",
  ];
  return conditions.find(Boolean);
}

/** Sorts the clusters that need attention first, and keeps the order otherwise. */
export function byUrgency(clusters) {
  const needsAttention = ({ nodes, healthy, panic, primary }) =>
    healthy < nodes || panic || (primary && primaryWarning(primary));
  return [...clusters.filter(needsAttention), ...clusters.filter((cluster) => !needsAttention(cluster))];
}
