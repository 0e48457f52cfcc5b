import { hasScopeFor } from "../caller.js";
import { isDatabase } from "../components/declaration.js";
import { explainNodeState, nodeState } from "../components/node-state.js";
import { nodeActionButton, nodeStateBadge } from "../components/node-table.js";
import { risksOfCard } from "../components/risks.js";
import { ago, badge, card, empty, facts, heading, link, loaded, note, notice, table } from "../components/widgets.js";
import { formatDuration, label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { href } from "../router.js";

const LOG_LINES = 100;

export function nodePage({ id, status }) {
  const cluster = status.clusters.find(({ members }) => members.some((member) => member.id === id));
  if (!cluster) {
    return html`${heading(`Node ${id}`)}${notice("warning", "This gateway knows no such node.")}`;
  }
  const node = cluster.members.find((member) => member.id === id);
  const summary = facts({
    Cluster: link("clusters", cluster.id),
    Role: label(node.role),
    Location: `${node.region}/${node.zone}`,
    Address: node.address,
    "Health changed": node.since && ago(node.since),
  });
  const events = html`<a href=${href("activity", "", { kind: "journal", node: id })}>Events</a>`;
  return html`
    ${heading(`Node ${id}`, { state: nodeStateBadge(nodeState(node)), actions: nodeActionButton(node) })}
    ${risksOfCard(new Set([`node ${id}`]))} ${card("Summary", html`${summary}${note(explainNodeState(node))}`, events)}
    ${card("Health checks", loaded(query(`/nodes/${id}/health`), checks))}
    ${isDatabase(cluster) ? card("Server log", serverLog(id, cluster.id)) : nothing}
  `;
}

function checks({ rule, reason, observers }) {
  const columns = {
    Observer: ({ observer, location }) => html`<span class="text-break">${observer}</span>${note(location)}`,
    Opinion: opinion,
    Since: ({ since }) => since && ago(since),
    "Last check": ({ lastProbe, evidence }) => probe(lastProbe ?? evidence),
  };
  const options = { key: ({ observer }) => observer, whenEmpty: "No observer has checked this node." };
  return html`
    <p>${reason}</p>
    ${table("Observers", observers, columns, options)}${note(rule)}
  `;
}

function opinion({ opinion: value, live, isolated }) {
  if (!live || isolated) {
    return badge(live ? "Isolated" : "Not running", "warning");
  }
  return value ? badge(label(value), value === "UP" ? "success" : "danger") : "None yet";
}

function probe(result) {
  return result
    ? html`
        ${label(result.outcome)}${result.detail && `: ${result.detail}`}
        ${note(html`${ago(result.at)}${result.latency && ` · ${formatDuration(result.latency)}`}`)}
      `
    : "–";
}

function serverLog(id, cluster) {
  if (!hasScopeFor("ADMIN", cluster)) {
    return empty("The log can contain SQL text and data, so it requires the admin scope.");
  }
  // The reversed container keeps the last line in view.
  return loaded(query(`/nodes/${id}/log?lines=${LOG_LINES}`), ({ lines, warning }) =>
    lines.length === 0
      ? empty(warning ?? "The log is empty.")
      : html`
          ${warning && notice("warning", warning)}
          <div class="listing d-flex flex-column-reverse" role="group" aria-label="Last lines" tabindex="0">
            <pre class="flex-shrink-0">${lines.join("\n")}</pre>
          </div>
          ${note(html`For more lines, run <code>holdfast logs ${id} --lines 1000</code>.`)}
        `,
  );
}
