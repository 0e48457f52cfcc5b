import { pausedRestoreActions } from "../actions/backups.js";
import { actionButtons } from "../actions/dialog.js";
import { formatTime } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { card, facts, link, loaded, note, notice } from "./widgets.js";

export function isPausedRestore({ type, state }) {
  return type === "RESTORE" && state === "WAITING_FOR_OPERATOR";
}

/** Shows how to connect to the copy of a restore that awaits approval, and nothing for any other operation. */
export function pausedRestore(operation) {
  if (!isPausedRestore(operation)) {
    return nothing;
  }
  const restore = query(`/restores/${operation.id}`, { intervalMs: 2000 });
  const body = loaded(restore, (data) => connection(data, operation.cluster));
  return card("Restore awaiting approval", body, actionButtons(pausedRestoreActions(operation)));
}

function connection({ preview, approvalDeadline }, cluster) {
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
    <p class="mt-2 mb-1">
      The cluster has not been changed. Approve replaces all of its data with the copy. To restore only a dropped
      table, run this command, and then choose Discard:
    </p>
    <code class="text-break">
      pg_dump --table TABLE ${preview.uri.replace(/\/postgres$/, "/DATABASE")} -U ROLE |
      psql --single-transaction --set ON_ERROR_STOP=1 READ_WRITE_URI
    </code>
    ${note(html`
      The page of ${link("clusters", cluster)} has the read-write URI. Use the pg_dump of the server's major version. If
      the table still exists, the command fails and changes nothing.
    `)}
  `;
}
