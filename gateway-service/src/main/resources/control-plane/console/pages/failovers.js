import { failoverTable } from "../components/failovers.js";
import { card, filterSelect, heading, loadedPage } from "../components/widgets.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

export function failoversPage({ status, parameters }) {
  const { cluster, after } = parameters;
  const clusters = status.clusters.filter(({ primary, spares }) => primary || spares).map(({ id }) => [id, id]);
  const reports = loadedPage(
    query(`/failovers${queryString({ cluster, limit: 50, after })}`),
    parameters,
    failoverTable,
  );
  return html`
    ${heading("Failovers")}
    ${card("History", reports, filterSelect("Cluster", "cluster", parameters, [["", "All clusters"], ...clusters]))}
  `;
}
