import { actionButton } from "../actions/dialog.js";
import { nodeAction } from "../actions/operations.js";
import { formatBytes, formatNumber, label } from "../format.js";
import { isGlobalGateway } from "../history.js";
import { html, nothing } from "../libraries.js";
import { explainNodeState, groupByState, NODE_STATES, nodeState } from "./node-state.js";
import { ago, badge, card, filterSelect, link, note, paginated, searchBox, table } from "./widgets.js";

/** Up to this many nodes stay sorted by ID, so that rows do not move. In a longer list, problems come first. */
const SHORT_LIST = 20;

export function nodeStateBadge(state, text = state) {
  const { tone, symbol } = NODE_STATES[state];
  return badge(
    html`
      <span aria-hidden="true">${symbol}</span>
      ${text}
    `,
    tone,
  );
}

/** An enabled primary has no button, because it receives writes regardless of its admin state. */
export const nodeActionButton = (node) =>
  node.role === "PRIMARY" && node.adminState === "ENABLED" ? nothing : actionButton(nodeAction(node));

/** @param replication the `standbys` and `agents` of a PostgreSQL cluster; undefined for other clusters */
export function nodesCard(cluster, parameters, replication) {
  const groups = groupByState(cluster.members);
  const search = (parameters.search ?? "").trim().toLowerCase();
  const nodes = (cluster.nodes > SHORT_LIST ? groups.flatMap((group) => group.nodes) : cluster.members)
    .filter((node) => !parameters.state || nodeState(node) === parameters.state)
    .filter((node) => `${node.id} ${node.region}/${node.zone} ${node.address}`.includes(search));
  const columns = {
    Node: (node) => link("nodes", node.id),
    State: (node) => html`${nodeStateBadge(nodeState(node))}${note(explainNodeState(node))}`,
    Role: (node) => (node.role === "PRIMARY" ? badge("Primary", "primary") : label(node.role)),
    ...(replication && {
      Lag: (node) => lag(node, replication.standbys),
      Agent: (node) => agentState(replication.agents.find((agent) => agent.node === node.id)),
    }),
    "Health changed": (node) => (node.since ? ago(node.since) : "Not checked yet"),
    Location: (node) => html`
      ${node.region}/${node.zone}${note(node.address + (node.weight === 1 ? "" : `, weight ${node.weight}`))}
    `,
    // A global gateway counts requests for the regional gateways, not for the nodes behind them.
    "In flight": (node) => (isGlobalGateway() && node.outstanding === 0 ? "–" : formatNumber(node.outstanding)),
    Actions: nodeActionButton,
  };
  const count = (state) => formatNumber(groups.find((group) => group.state === state)?.nodes.length ?? 0);
  const states = [
    ["", "All states"],
    ...Object.keys(NODE_STATES).map((state) => [state, `${state} (${count(state)})`]),
  ];
  const whenEmpty = cluster.nodes === 0 ? "The cluster has no nodes." : "No node matches the filter.";
  return card(
    "Nodes",
    paginated(nodes, parameters, (page) => table(`Nodes of cluster ${cluster.id}`, page, columns, { whenEmpty })),
    html`${searchBox("Filter nodes", parameters)}${filterSelect("Node state", "state", parameters, states)}`,
  );
}

function lag(node, standbys) {
  if (node.role === "PRIMARY") {
    return "–";
  }
  const standby = standbys.find((candidate) => candidate.node === node.id);
  const bytes = standby?.lagBytes === undefined ? "Unknown" : formatBytes(standby.lagBytes);
  return html`${bytes}${note(standby && (standby.streaming ? "Streaming" : "Not streaming"))}`;
}

function agentState(agent) {
  if (!agent) {
    return "Unknown";
  }
  const state = agent.reachable ? "Reachable" : badge("Unreachable", "danger");
  return html`${state}${note(agent.finding && `${agent.finding}. ${agent.remedy}`)}`;
}
