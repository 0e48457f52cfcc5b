import { formatSeconds, label, secondsBetween } from "../format.js";
import { html, nothing } from "../libraries.js";
import { ago, link, note, progressBar, stateBadge, table } from "./widgets.js";

export function operationTitle({ type, node, subject }) {
  return `${label(type)} of ${node ?? subject.split("/").at(-1)}`;
}

export function operationTable(operations) {
  const columns = {
    Operation: (operation) => link("operations", operation.id, operationTitle(operation)),
    State: (operation) => stateBadge(operation.state),
    Started: (operation) => html`${ago(operation.startedAt)}${note(`by ${operation.startedBy}`)}`,
    Result: (operation) =>
      operation.endedAt ? operation.outcome : progressBar(operationTitle(operation), operation.progressPercent),
  };
  return table("Operations", operations, columns);
}

/** Lists the steps of an operation or a drill. */
export function stepTable(steps) {
  const duration = ({ startedAt, endedAt }) => (startedAt ? formatSeconds(secondsBetween(startedAt, endedAt)) : "–");
  return table("Steps", steps, {
    Step: (step) => html`${step.id}${note(!step.id.includes(step.kind) && step.kind)}${note(step.node)}`,
    State: (step) => stateBadge(step.awaitingApproval ? "WAITING_FOR_OPERATOR" : step.state),
    Duration: (step) => html`<span class="text-nowrap">${duration(step)}</span>`,
    Detail: (step) => step.detail,
  });
}

/** Shows the progress of an agent's backup or restore job, if it reports any. */
export function jobProgress(job) {
  if (!job) {
    return nothing;
  }
  const known = job.percent !== undefined;
  return html`
    <p class="mt-2 mb-1">${job.node}: ${job.phase}${known ? `, ${job.percent}%` : ""}</p>
    ${known ? progressBar(job.phase, job.percent) : nothing}
  `;
}
