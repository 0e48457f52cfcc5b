import { byUrgency, groupByState, primaryWarning } from "../components/node-state.js";
import { nodeStateBadge } from "../components/node-table.js";
import { badge, card, heading, link, paginated, searchBox, stateBadge, table } from "../components/widgets.js";
import { formatNumber } from "../format.js";
import { requestRate } from "../history.js";
import { html } from "../libraries.js";

const COLUMNS = {
  Cluster: (cluster) => link("clusters", cluster.id),
  Nodes: ({ members }) =>
    groupByState(members).map(
      ({ state, nodes }) => html`${nodeStateBadge(state, `${formatNumber(nodes.length)} ${state.toLowerCase()}`)}`,
    ),
  Primary: ({ primary }) => (primary ? html`${primary.primary} ${primaryBadge(primary)}` : "–"),
  "Requests per second": ({ id }) => {
    const rate = requestRate((traffic) => traffic.cluster === id);
    return rate ? formatNumber(rate) : "–";
  },
};

function primaryBadge(primary) {
  const warning = primary.phase === "STEADY" && primaryWarning(primary);
  return warning ? badge(warning, "warning") : stateBadge(primary.phase);
}

export function clustersPage({ status, parameters }) {
  const search = (parameters.search ?? "").trim().toLowerCase();
  const matches = (cluster) => cluster.id.includes(search) || cluster.members.some((node) => node.id.includes(search));
  const whenEmpty = search
    ? "No cluster or node matches the filter."
    : "No clusters are declared. Declare one with holdfast apply.";
  const list = paginated(byUrgency(status.clusters.filter(matches)), parameters, (page) =>
    table("Clusters", page, COLUMNS, { whenEmpty }),
  );
  return html`${heading("Clusters")}${card("All clusters", list, searchBox("Find a cluster or node", parameters))}`;
}
