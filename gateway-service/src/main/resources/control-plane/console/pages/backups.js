import { backupActions, deleteBackup } from "../actions/backups.js";
import { actionButton, actionButtons } from "../actions/dialog.js";
import { jobProgress, operationTable } from "../components/operations.js";
import { pausedRestore } from "../components/paused-restore.js";
import { recoveryWindows } from "../components/recovery-window.js";
import {
  ago,
  badge,
  card,
  empty,
  facts,
  heading,
  link,
  loaded,
  note,
  notice,
  paginated,
  table,
} from "../components/widgets.js";
import { formatBytes, formatDuration, formatTime, label, plural } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { href } from "../router.js";

/** Shows the backups of the cluster `id`, or of the first PostgreSQL cluster. */
export function backupsPage({ id, status, parameters }) {
  const databases = status.clusters.filter(({ primary }) => primary?.guaranteed).map((cluster) => cluster.id);
  const cluster = id ?? databases[0];
  if (!cluster) {
    return html`${heading("Backups")}${card("Backups", empty("There is no PostgreSQL cluster with a primary."))}`;
  }
  const result = query(`/clusters/${cluster}/backups`, { intervalMs: 10000 });
  const unconfigured = result.error?.code === "backups-not-configured";
  const tab = (name) => html`
    <a
      class="nav-link py-1 ${name === cluster ? "active" : ""}"
      aria-current=${name === cluster ? "page" : nothing}
      href=${href("backups", name)}
    >
      ${name}
    </a>
  `;
  return html`
    ${
      databases.length > 1
        ? html`<nav class="nav nav-pills mb-2" aria-label="Clusters">${databases.map(tab)}</nav>`
        : nothing
    }
    ${heading(`Backups of ${cluster}`, { actions: result.data && actionButtons(backupActions(result.data)) })}
    ${unconfigured ? notice("warning", result.error.message) : loaded(result, (data) => details(data, parameters))}
  `;
}

/** Summarizes the backups for the page of their cluster. */
export function backupsCard(cluster) {
  const result = query(`/clusters/${cluster}/backups`, { intervalMs: 30000, minIntervalMs: 10000 });
  if (result.error?.code === "backups-not-configured") {
    return card("Backups", notice("warning", result.error.message));
  }
  const summary = (status) => {
    const latest = status.backups.at(-1);
    return html`
      ${repository(status, { "Last backup": latest ? ago(latest.completedAt) : badge("None", "warning") })}
      ${ifListed(status, recoveryWindows)}
    `;
  };
  return card("Backups", loaded(result, summary), link("backups", cluster, "Back up or restore"));
}

/** Names the newest period of clock skew, if it reaches into a window. */
function clockSkewNotice({ clockSkews = [], windows }) {
  const skew = clockSkews.at(-1);
  if (!skew || (skew.until && !windows.some(({ from }) => Date.parse(from) <= Date.parse(skew.until)))) {
    return undefined;
  }
  const period = `from ${formatTime(skew.from)} ${skew.until ? `to ${formatTime(skew.until)}` : "on"}`;
  return notice("warning", `The clock of ${skew.node} was wrong ${period}. A restore to such a time may need an LSN.`);
}

function details(status, parameters) {
  const { cluster, problems, running, secondRepository: second } = status;
  const recent = query(`/restores?cluster=${cluster}&limit=5`);
  const restores = loaded(recent, ({ items }) => operationTable(items));
  const firstBackups = ({ backups }) =>
    paginated(backups.toReversed(), parameters, (page) => backupTable(page, { cluster, repository: "FIRST", backups }));
  return html`
    ${problems.map((problem) => notice("danger", problem))}
    ${recent.data?.items.map(pausedRestore)}
    ${
      running &&
      card(
        "In progress",
        html`${link("operations", running.operation, label(running.type))}${jobProgress(running.progress)}`,
      )
    }
    ${clockSkewNotice(status)}
    ${card("Recovery window", ifListed(status, recoveryWindows))}
    ${card("Repository", repository(status))}
    ${card("Backups", ifListed(status, firstBackups))}
    ${second && secondRepository(cluster, second)}
    ${card("Recent restores", restores)}
  `;
}

function ifListed(status, render) {
  return status.listedAt ? render(status) : empty("Unknown, because the repository has not been listed.");
}

function secondRepository(cluster, status) {
  const secondBackups = ({ backups }) => backupTable(backups.toReversed(), { cluster, repository: "SECOND", backups });
  return html`
    ${card("Second repository", repository(status))}
    ${card("Recovery window of the second repository", ifListed(status, recoveryWindows))}
    ${card("Backups in the second repository", ifListed(status, secondBackups))}
  `;
}

function repository({ repository: location, archiving, pendingSegments, lastVerification, listedAt }, firstFacts = {}) {
  const pending =
    pendingSegments === undefined ? "The primary is unreachable" : `${plural(pendingSegments, "segment")} pending`;
  return facts({
    ...firstFacts,
    "WAL archiving": html`${archiving ? badge("Working", "success") : badge("Not working", "danger")}${note(pending)}`,
    "Last verification": lastVerification ? verification(lastVerification) : badge("Never", "warning"),
    Listed: listedAt ? ago(listedAt) : badge("Unknown", "warning"),
    Location: html`<span class="text-break">${location}</span>`,
  });
}

function verification({ problems, skipped, startedAt, restoreDuration }) {
  const detail =
    problems.length > 0 ? problems.join(" ") : restoreDuration && `Restored in ${formatDuration(restoreDuration)}`;
  return html`
    ${problems.length > 0 ? badge("Failed", "danger") : badge("Passed", "success")} ${ago(startedAt)}${note(detail)}
    ${note(skipped?.join(" "))}
  `;
}

function integrity(backup) {
  const color = { CLEAN: "success", CORRUPT: "danger" }[backup.integrity] ?? "warning";
  return html`${badge(label(backup.integrity ?? "NOT_CHECKED"), color)}${note(backup.defect?.detail)}`;
}

function backupTable(backups, source) {
  const columns = {
    Backup: (backup) => html`${backup.label}${note(backup.snapshot && `Snapshot ${backup.snapshot}`)}`,
    Type: (backup) => label(backup.type),
    Completed: (backup) => formatTime(backup.completedAt),
    Size: (backup) => html`
      ${formatBytes(backup.databaseBytes)}${note(`${formatBytes(backup.repositoryBytes)} stored`)}
    `,
    Integrity: integrity,
    Verified: (backup) => (backup.verifiedAt ? ago(backup.verifiedAt) : "No"),
    Actions: (backup) => (backup.snapshot ? nothing : actionButton(deleteBackup(source, backup))),
  };
  return table("Backups", backups, columns, {
    key: (backup) => backup.label,
    whenEmpty: "The repository has no backup.",
  });
}
