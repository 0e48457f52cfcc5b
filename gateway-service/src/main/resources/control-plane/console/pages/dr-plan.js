import { actionButtons } from "../actions/dialog.js";
import { drPlanActions } from "../actions/dr-plans.js";
import { drillTable } from "../components/drills.js";
import { card, facts, heading, loaded, loadedPage, note, stateBadge, table } from "../components/widgets.js";
import { formatDuration, label } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const promotion =
  (verb) =>
  ({ cluster, target, region, allowDataLoss }) =>
    `${verb} ${cluster} to ${target ?? (region ? `region ${region}` : "the best standby")}` +
    (allowDataLoss ? ", allowing data loss" : "");

/** Describes a step by the field that gives its kind. */
const STEP_KINDS = {
  switchover: promotion("Switch over"),
  failover: promotion("Fail over"),
  evacuation: ({ region }) => `Evacuate region ${region}`,
  routingControl: ({ control, state }) => `Turn routing control ${control} ${state.toLowerCase()}`,
  scale: ({ application, region, nodes }) => `Scale ${application} in ${region} to ${nodes}`,
  restore: ({ cluster, source }) => `Restore ${cluster} from the backups of ${source ?? cluster}`,
  http: ({ url }) => `Call ${url}`,
  wait: (duration) => `Wait for ${formatDuration(duration)}`,
  approval: ({ message }) => `Ask an operator: ${message}`,
};

export function drPlanPage({ id, parameters }) {
  const plan = query(`/dr-plans/${id}`);
  const readiness = query(`/dr-plans/${id}/readiness`, { intervalMs: 15000 });
  const drills = query(`/drills${queryString({ plan: id, limit: 10, after: parameters.after })}`);
  const state = readiness.data && stateBadge(readiness.error ? "UNKNOWN" : readiness.data.status);
  return html`
    ${heading(`DR plan ${id}`, { state, actions: plan.data && actionButtons(drPlanActions(plan.data)) })}
    ${card(
      "Plan",
      loaded(plan, ({ spec }) => steps(spec)),
    )}
    ${card(
      "Readiness",
      loaded(readiness, ({ checks }) => checkTable(checks)),
    )}
    ${card("Drills", loadedPage(drills, parameters, drillTable))}
  `;
}

function steps({ description, objectives, steps: declared }) {
  const describe = (step) => Object.entries(STEP_KINDS).flatMap(([kind, text]) => (step[kind] ? text(step[kind]) : []));
  return html`
    ${facts({
      Purpose: description,
      "Recovery time objective": formatDuration(objectives.rto),
      "Recovery point objective": formatDuration(objectives.rpo),
    })}
    ${table("Steps", declared, {
      Step: (step) => step.id,
      Action: (step) => html`
        ${describe(step)}${note(step.dependsOn?.length > 0 && `After ${step.dependsOn.join(", ")}`)}
      `,
    })}
  `;
}

function checkTable(checks) {
  const columns = {
    Step: (check) => check.step,
    Check: (check) => label(check.type),
    Status: (check) => stateBadge(check.status),
    Evidence: (check) => check.detail,
  };
  return table("Readiness checks", checks, columns, {
    key: (check, index) => index,
    whenEmpty: "No step of this plan can be checked.",
  });
}
