import { pausedRestoreActions } from "../actions/backups.js";
import { actionButtons } from "../actions/dialog.js";
import { formatTime } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { card, facts, loaded, notice } from "./widgets.js";

export function isPausedRestore({ type, state }) {
  return type === "RESTORE" && state === "WAITING_FOR_OPERATOR";
}

/** Shows how to connect to the copy of a restore that awaits approval, and nothing for any other operation. */
export function pausedRestore(operation) {
  if (!isPausedRestore(operation)) {
    return nothing;
  }
  const restore = query(`/restores/${operation.id}`, { intervalMs: 2000 });
  return card("Restore awaiting approval", loaded(restore, connection), actionButtons(pausedRestoreActions(operation)));
}

function connection({ preview, approvalDeadline }) {
  if (!preview) {
    return notice("warning", "The read-only server is restarting, or its agent is unreachable.");
  }
  return html`
    ${facts({
      Node: preview.node,
      Host: preview.host,
      Port: preview.port,
      "Deleted unless approved by": formatTime(approvalDeadline),
    })}
    <p class="mt-2 mb-1">The copy is read-only. Connect with a role and password that it had at the recovery target:</p>
    <code class="text-break">psql ${preview.uri} -U ROLE</code>
    <p class="mt-2 mb-0">
      The cluster has not been changed. To restore one table, run <code>pg_dump --table TABLE</code> on this URI with the
      name of your database, load the dump into the cluster, and choose Discard.
    </p>
  `;
}
