import { href } from "../router.js";

const COMPARISON = {
  name: "comparison",
  label: "Data comparison",
  options: [
    ["now", "Compare all tables first"],
    ["skip", "Rely on the last comparison"],
  ],
  affectsDryRun: true,
};

/** Returns the action that starts a major upgrade, or false if there is no other PostgreSQL cluster. */
export function startUpgrade({ id }, clusters) {
  const targets = clusters.filter((other) => other.id !== id && other.primary?.guaranteed);
  return (
    targets.length > 0 && {
      label: "Upgrade",
      subject: id,
      path: `/clusters/${id}/upgrades`,
      description: `${id} is copied to an empty cluster that runs a newer PostgreSQL version. It keeps serving until you
        approve the cutover, but rejects DDL until the upgrade ends.`,
      fields: [
        {
          name: "toCluster",
          label: "New cluster",
          options: targets.map((target) => [target.id, target.id]),
          affectsDryRun: true,
        },
      ],
      preview: ({ warnings }) => ["The preflight check has passed.", ...warnings].join(" "),
      next: ({ operation }) => href("operations", operation.id),
    }
  );
}

/** Returns the decisions that a waiting upgrade accepts. */
export function upgradeActions({ state, parameters: { source, target, serving } }) {
  if (state !== "WAITING_FOR_OPERATOR") {
    return [];
  }
  const subject = `upgrade of ${source}`;
  const move = (label, path, to) => ({
    label,
    key: "move",
    subject,
    path: `/clusters/${source}/upgrades/${path}`,
    description: `Writes pause while the listeners of ${source} move to ${to}, and sessions that do not use a pooler are
      closed. No write is lost. If ${to} is not ready within 10 seconds, ${serving} resumes.`,
    fields: [COMPARISON],
    body: ({ comparison }) => ({ skipComparison: comparison === "skip" }),
  });
  const finish = {
    label: "Finish",
    subject,
    path: `/clusters/${source}/upgrades/finish`,
    destructive: true,
    description: `${source} stops following ${target}, so no rollback is possible afterward. ${target} accepts DDL again.`,
  };
  return serving === source ? [move("Cut over", "cutover", target)] : [move("Roll back", "rollback", source), finish];
}
