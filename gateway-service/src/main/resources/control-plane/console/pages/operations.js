import { operationTable } from "../components/operations.js";
import { card, filterSelect, heading, loadedPage } from "../components/widgets.js";
import { label } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const STATES = ["RUNNING", "WAITING_FOR_OPERATOR", "CANCELLING", "SUCCEEDED", "FAILED", "CANCELLED"];

export function operationsPage({ parameters }) {
  const { state, after } = parameters;
  const operations = query(`/operations${queryString({ state, limit: 50, after })}`, { intervalMs: 3000 });
  const filter = filterSelect("State", "state", parameters, [
    ["", "All states"],
    ...STATES.map((name) => [name, label(name)]),
  ]);
  return html`
    ${heading("Operations")}
    ${card("Drains, restarts, backups and DR plans", loadedPage(operations, parameters, operationTable), filter)}
  `;
}
