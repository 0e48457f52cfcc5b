import { actionButtons } from "../actions/dialog.js";
import { operationActions } from "../actions/operations.js";
import { jobProgress, operationTitle, stepTable } from "../components/operations.js";
import { isPausedRestore, pausedRestore } from "../components/paused-restore.js";
import { card, facts, heading, link, loaded, progressBar, stateBadge, toneOf } from "../components/widgets.js";
import { formatSeconds, formatTime, secondsBetween } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";

const POLLING = { intervalMs: 2000 };

export function operationPage({ id }) {
  const result = query(`/operations/${id}`, POLLING);
  const operation = result.data;
  const title = operation
    ? heading(operationTitle(operation), {
        state: stateBadge(operation.state),
        actions: actionButtons(isPausedRestore(operation) ? [] : operationActions(operation)),
      })
    : heading("Operation");
  return html`${title}${loaded(result, details)}`;
}

function details(operation) {
  const { cluster, state, startedAt, startedBy, endedAt, progressPercent, outcome, steps } = operation;
  const upgrade = operation.type === "UPGRADE" ? operation.parameters : undefined;
  const progress = html`
    ${facts({
      Cluster: cluster && link("clusters", cluster),
      "New cluster": upgrade && link("clusters", upgrade.target),
      Serving: upgrade?.serving,
      Started: formatTime(startedAt),
      "Started by": startedBy,
      Duration: formatSeconds(Math.round(secondsBetween(startedAt, endedAt))),
      "Steps completed": `${progressPercent}%`,
    })}
    ${progressBar("Steps completed", progressPercent, endedAt ? toneOf(state) : "primary")}
    ${jobProgress(runningJob(operation))}
    <p class="mt-2 mb-0" role="status">${outcome}</p>
  `;
  return html`${pausedRestore(operation)}${card("Progress", progress)}${card("Steps", stepTable(steps))}`;
}

/** The progress within a step of a restore or a backup is reported by the agent, and is not part of the operation. */
function runningJob({ id, type, cluster, endedAt }) {
  if (endedAt) {
    return undefined;
  }
  if (type === "RESTORE") {
    return query(`/restores/${id}`, POLLING).data?.progress;
  }
  const running = type.includes("BACKUP") ? query(`/clusters/${cluster}/backups`).data?.running : undefined;
  return running?.operation === id ? running.progress : undefined;
}
