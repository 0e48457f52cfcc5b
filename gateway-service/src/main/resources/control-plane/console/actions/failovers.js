import { OPTIONAL_REASON, REQUIRED_REASON } from "./fields.js";

/** Returns the actions on the primary of an active-passive cluster. */
export function primaryActions(cluster) {
  const { id, primary } = cluster;
  const action = (label, path, description, more) => ({
    label,
    subject: id,
    path: `/clusters/${id}/${path}`,
    description,
    ...more,
  });
  return [
    action("Switch over", "switchover", describeSwitchover(cluster), switchover(cluster)),
    action("Fail over", "failover", describeFailover(cluster), { ...promotion(cluster), destructive: true }),
    primary.paused
      ? action("Resume failover", "failover/resume", `If the primary of ${id} fails, it is replaced automatically.`, {
          key: "pause",
        })
      : action(
          "Pause failover",
          "failover/pause",
          `If the primary of ${id} fails, it is not replaced until you resume automatic failover or fail over
            manually. The pause does not expire.`,
          { key: "pause", fields: [REQUIRED_REASON] },
        ),
    primary.scheduled &&
      action(
        "Cancel switchover",
        "switchover/cancel",
        `The scheduled switchover is canceled, and ${primary.primary} remains primary.`,
      ),
    primary.blocked?.code === "FLAPPING" &&
      action(
        "Acknowledge flapping",
        "failover/acknowledge",
        `Confirms that you have investigated the repeated failovers of ${id}. The next automatic failover may start
          immediately.`,
      ),
  ];
}

/** Returns the action that moves the primary of a highly available store. */
export function storeSwitchover(store) {
  return {
    label: "Switch over",
    subject: "the store",
    path: "/store/switchover",
    description: `${store.primary} is shut down cleanly, and a standby is promoted. No data is lost, and traffic
      continues. Changes and failovers wait for a few seconds.`,
    ...promotion({ members: store.nodes, primary: store }),
  };
}

/** The request carries the epoch that the operator saw, so that it is rejected if the primary has changed since. */
function promotion({ members, primary }) {
  const standbys = members.filter((node) => node.id !== primary.primary).map((node) => [node.id, node.id]);
  return {
    fields: [
      { name: "target", label: "New primary", options: [["", "Best candidate"], ...standbys], affectsDryRun: true },
      OPTIONAL_REASON,
    ],
    body: (values) => ({ ...values, epoch: primary.epoch }),
    preview: ({ epoch, warnings = [] }) =>
      [epoch > primary.epoch ? `Epoch ${epoch} would start immediately.` : "", ...warnings].join(" "),
  };
}

/** Only a PostgreSQL cluster has failover slots, which a forced switchover may lose. */
function switchover(cluster) {
  const base = promotion(cluster);
  if (!cluster.primary.guaranteed) {
    return base;
  }
  const [target] = base.fields;
  return {
    ...base,
    fields: [
      target,
      {
        name: "force",
        label: "If failover slots would be lost",
        help: "The consumers of a lost slot miss changes. Forcing requires the admin scope.",
        options: [
          ["", "Reject the switchover"],
          ["true", "Force the switchover"],
        ],
        affectsDryRun: true,
      },
      { ...OPTIONAL_REASON, when: ({ force }) => !force },
      { ...REQUIRED_REASON, when: ({ force }) => Boolean(force) },
    ],
    query: ({ force }) => (force ? { force } : {}),
    body: ({ target, reason }) => base.body({ target, reason }),
  };
}

function describeSwitchover({ id, primary }) {
  const procedure = primary.guaranteed
    ? `${primary.primary} is shut down cleanly, and a standby is promoted after it has received all WAL. No data is
      lost.`
    : `The hooks of ${id} fence ${primary.primary} gracefully and promote another node.`;
  return `${procedure} Sessions on ${primary.primary} are closed, and writes pause until the new primary is ready,
    usually for a few seconds.`;
}

function describeFailover({ id, primary }) {
  let procedure = `The hooks of ${id} fence ${primary.primary} and promote another node.`;
  if (primary.guaranteed?.required > 0) {
    procedure = `${primary.primary} is fenced by its standbys. A standby is promoted only if it is proven to have
      every acknowledged write.`;
  } else if (primary.guaranteed) {
    procedure = `The standby with the highest flush LSN is promoted. Writes that it has not received from
      ${primary.primary} are lost.`;
  }
  return `Use this for an unhealthy primary. For a healthy primary, switch over instead. ${procedure} Sessions on
    the old primary are closed.`;
}

export function resumeAllFailovers() {
  return {
    label: "Resume globally",
    path: "/failovers/resume",
    description: "Automatic failover resumes in all clusters that are not paused individually.",
  };
}
