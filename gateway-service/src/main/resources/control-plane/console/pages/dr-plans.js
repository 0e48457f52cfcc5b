import { drillTable } from "../components/drills.js";
import { card, heading, link, loaded, loadedPage, note, stateBadge, table } from "../components/widgets.js";
import { formatDuration } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const COLUMNS = {
  Plan: (plan) => html`${link("dr-plans", plan.id)}${note(plan.declaration.description)}`,
  Readiness: (plan) => stateBadge(plan.readiness ?? "NOT_ASSESSED"),
  "Recovery time objective": (plan) => formatDuration(plan.declaration.objectives.rto),
  "Recovery point objective": (plan) => formatDuration(plan.declaration.objectives.rpo),
};

export function drPlansPage({ parameters }) {
  const whenEmpty = "No DR plan is declared. Declare one with PUT /api/v1/dr-plans/{id}.";
  const plans = query(`/dr-plans${queryString({ limit: 50, after: parameters.after })}`);
  return html`
    ${heading("DR plans")}
    ${card(
      "Plans",
      loadedPage(plans, parameters, (items) => table("Plans", items, COLUMNS, { whenEmpty })),
    )}
    ${card(
      "Recent drills",
      loaded(query("/drills?limit=10"), ({ items }) => drillTable(items)),
    )}
  `;
}
