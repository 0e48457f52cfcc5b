import { actionButtons } from "../actions/dialog.js";
import { operationActions } from "../actions/operations.js";
import { drillTitle, measurement } from "../components/drills.js";
import { stepTable } from "../components/operations.js";
import { card, facts, heading, link, loaded, note, notice, progressBar, stateBadge } from "../components/widgets.js";
import { formatTime } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";

export function drillPage({ id }) {
  const result = query(`/drills/${id}`, { intervalMs: 2000 });
  const drill = result.data;
  const operation = drill?.state === "RUNNING" ? query(`/operations/${id}`, { intervalMs: 2000 }).data : undefined;
  const actions = operation && actionButtons(operationActions(operation));
  return html`
    ${drill ? heading(drillTitle(drill), { state: stateBadge(drill.state), actions }) : heading("Drill")}
    ${loaded(result, () => report(drill, operation))}
  `;
}

function report({ plan, startedAt, startedBy, reason, outcome, rto, rpo, notes, steps }, operation) {
  const objective = (result) => result && html`${measurement(result)}${note(result.detail)}`;
  const summary = facts({
    Plan: link("dr-plans", plan),
    Started: formatTime(startedAt),
    "Started by": startedBy,
    Reason: reason,
  });
  return html`
    ${notes.map((text) => notice("warning", text))}
    ${card(
      "Summary",
      html`
        ${summary}${operation && progressBar("Progress", operation.progressPercent)}${
          outcome && html`<p class="mb-0">${outcome}</p>`
        }
      `,
    )}
    ${(rto ?? rpo) && card("Objectives", facts({ "Recovery time": objective(rto), "Recovery point": objective(rpo) }))}
    ${card("Steps", stepTable(operation?.steps ?? steps))}
  `;
}
