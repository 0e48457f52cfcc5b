import { drillTable } from "../components/drills.js";
import { card, heading, link, loaded, loadedPage, note, stateBadge, table } from "../components/widgets.js";
import { formatDuration } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const COLUMNS = {
  Plan: (plan) => html`${link("dr-plans", plan.id)}${note(plan.spec.description)}`,
  Readiness: (plan) => stateBadge(plan.status.conditions.find(({ type }) => type === "READY").reason),
  "Recovery time objective": (plan) => formatDuration(plan.spec.objectives.rto),
  "Recovery point objective": (plan) => formatDuration(plan.spec.objectives.rpo),
};

export function drPlansPage({ parameters }) {
  const whenEmpty = "No DR plan is declared. Declare one with holdfast apply.";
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
