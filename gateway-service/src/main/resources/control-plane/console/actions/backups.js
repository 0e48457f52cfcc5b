import { laterTargets, latestWindow } from "../components/recovery-window.js";
import { formatBytes, formatTime, fromLocalInput, toLocalInput } from "../format.js";
import { href } from "../router.js";
import { STARTS_OPERATION } from "./operations.js";

/** @param status the cluster's BackupStatus */
export function backupActions(status) {
  const { cluster, secondRepository, listedAt } = status;
  const backups = [...status.backups, ...(secondRepository?.backups ?? [])];
  const repositories = [
    ["FIRST", "First"],
    ["SECOND", "Second"],
  ];
  const repositoryField = secondRepository
    ? [{ name: "repository", label: "Repository", options: repositories, affectsDryRun: true }]
    : [];
  const types = [
    ["FULL", "Full"],
    ["DIFFERENTIAL", "Differential"],
    ["INCREMENTAL", "Incremental"],
  ];
  const backUp = {
    ...STARTS_OPERATION,
    label: "Back up",
    subject: cluster,
    path: `/clusters/${cluster}/backups`,
    fields: [
      {
        name: "type",
        label: "Type",
        options: types,
        help: "With the built-in engine, every backup is full.",
        affectsDryRun: true,
      },
      ...repositoryField,
    ],
    description: "The primary is backed up while it keeps serving. Retention then removes expired backups.",
  };
  const verify = {
    ...STARTS_OPERATION,
    label: "Verify",
    subject: cluster,
    path: `/clusters/${cluster}/backups/verifications`,
    fields: repositoryField,
    body: ({ repository }) => (repository ? { target: { repository } } : {}),
    description:
      "The latest state is restored into an isolated scratch instance and checked. The cluster is not changed.",
  };
  const windows = [...status.windows, ...(secondRepository?.windows ?? [])];
  return backups.length > 0 || !listedAt ? [backUp, verify, restore({ cluster, backups, windows })] : [backUp];
}

/** The first argument has the repository's name and all of its backups. */
export function deleteBackup({ cluster, repository, backups }, { label }) {
  const hasDependents = backups.some(({ dependsOn }) => dependsOn?.includes(label));
  return {
    ...STARTS_OPERATION,
    label: "Delete",
    subject: label,
    method: "DELETE",
    path: `/clusters/${cluster}/backups/${label}?repository=${repository}&cascade=${hasDependents}`,
    destructive: true,
    description: `The backup is deleted from the repository${hasDependents ? ", with all that depend on it" : ""}.
      This cannot be undone, and can shorten the recovery window.`,
    preview: ({ parameters }) => `This would delete ${parameters.labels.join(", ")}.`,
  };
}

function restore({ cluster, backups, windows }) {
  const snapshots = backups
    .filter((backup) => backup.snapshot)
    .map(({ snapshot }) => [`snapshot/${snapshot}`, `Snapshot ${snapshot}`]);
  const points = [["time", "A point in time"], ["end", "The end of the archive"], ...snapshots];
  const replacesAtOnce = ({ cutover }) => cutover === "now";
  const last = latestWindow(windows);
  return {
    label: "Restore",
    subject: cluster,
    path: "/restores",
    destructive: replacesAtOnce,
    description: `Holdfast first recovers a copy, while ${cluster} keeps serving. Replacing the data then discards every
      change after the target, in all databases: all servers are stopped, the copy becomes the primary, and the other
      nodes are cloned from it.`,
    fields: [
      { name: "point", label: "Restore to", options: points, affectsDryRun: true },
      {
        name: "time",
        label: `Time (${Intl.DateTimeFormat().resolvedOptions().timeZone})`,
        type: "datetime-local",
        value: last ? toLocalInput(last.until) : "",
        help: last && `The archive covers ${formatTime(last.from)} to ${formatTime(last.until)}. ${laterTargets(last)}`,
        required: true,
        affectsDryRun: true,
        when: ({ point }) => point === "time",
      },
      {
        name: "cutover",
        label: "Replace the data",
        options: [
          ["pause", "Only after I have inspected and approved the copy"],
          ["now", "As soon as the copy is recovered"],
        ],
        help: "To restore only one table, dump it from the copy while you inspect it, and then discard the copy.",
        affectsDryRun: true,
      },
      { ...confirmation(cluster), when: replacesAtOnce },
    ],
    body: ({ point, time, confirm, cutover }) => ({
      cluster,
      confirm,
      target: recoveryTarget(point, time),
      pauseBeforeCutover: cutover === "pause" || undefined,
    }),
    preview: describePlan,
    next: ({ operation }) => href("operations", operation.id),
  };
}

/** @param operation a restore that awaits approval */
export function pausedRestoreActions({ id, cluster, parameters: { inPlace, node } }) {
  const approve = {
    label: "Approve",
    subject: `restore of ${cluster}`,
    path: `/restores/${id}/approve`,
    destructive: inPlace,
    description: inPlace
      ? `This discards every change after the target, in all databases of ${cluster}. All servers are stopped, the copy
        on ${node} becomes the primary, and the other nodes are cloned from it.`
      : `The copy on ${node} becomes the primary of ${cluster}, and the other nodes are cloned from it.`,
    fields: inPlace ? [confirmation(cluster)] : [],
  };
  const discard = {
    label: "Discard",
    subject: `restore of ${cluster}`,
    path: `/operations/${id}/cancel`,
    description: `The read-only server on ${node} is stopped, and the copy is deleted. The cluster is not changed.`,
  };
  return [approve, discard];
}

function confirmation(cluster) {
  return {
    name: "confirm",
    label: `Type ${cluster} to confirm`,
    pattern: cluster,
    required: true,
    dryRunValue: cluster,
  };
}

function describePlan({ plan: { repository, backup, walBytes } }, { target }) {
  const start = `the backup ${backup.label} (${formatBytes(backup.databaseBytes)})`;
  if (target?.snapshot) {
    return `Recovery would read ${start} from ${repository}.`;
  }
  const until = target?.time ? ` until ${formatTime(target.time)}` : "";
  return `Recovery would start from ${start}, and replay the WAL${until}. So far, ${formatBytes(walBytes)} of WAL are
    archived after that backup in ${repository}.`;
}

function recoveryTarget(point, time) {
  if (point === "end") {
    return undefined;
  }
  if (point !== "time") {
    return { snapshot: point.slice("snapshot/".length) };
  }
  // Without a time, the API would restore to the end of the archive.
  if (!time) {
    throw new Error("enter the time to restore to");
  }
  return { time: fromLocalInput(time) };
}
