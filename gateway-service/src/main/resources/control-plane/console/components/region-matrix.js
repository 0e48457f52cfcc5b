import { formatBytes, formatDuration, formatNumber } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { badge, card, loaded, note, table } from "./widgets.js";

/** Shows, from each region to each other, the gateways' connections and the lag of replication. */
export function regionMatrixCard(regions) {
  const body = loaded(query("/region-matrix", { intervalMs: 10000 }), (matrix) => {
    const columns = Object.fromEntries([
      ["From", ({ id }) => id],
      ...regions.map(({ id: to }) => [`To ${to}`, ({ id: from }) => (from === to ? "–" : cell(matrix, from, to))]),
    ]);
    const failing = matrix.reachability
      .filter(({ down }) => down > 0)
      .map(({ observer, region, nodes, down }) => note(`Observer ${observer} sees ${down} of ${nodes} nodes in ${region} down.`));
    return html`${table("Region matrix", regions, columns)}${failing}`;
  });
  return card("Region matrix", body);
}

function cell({ links, replication }, from, to) {
  const lags = replication
    .filter(({ region }) => region === from)
    .flatMap(({ cluster, standbys }) => standbys.filter(({ region }) => region === to).map((standby) => ({ cluster, ...standby })))
    .map(({ node, lagBytes }) => note(`${node} lag: ${lagBytes === undefined ? "unknown" : formatBytes(lagBytes)}`));
  return html`${connection(links.find((link) => link.from === from && link.to === to))}${lags}`;
}

function connection(link) {
  if (!link) {
    return "Not measured";
  }
  if (!link.latency) {
    return badge("Unreachable", "danger");
  }
  return html`${formatDuration(link.latency)} ${link.lossPercent > 0 ? badge(`${formatNumber(link.lossPercent)}% loss`, "warning") : ""}`;
}
