import { href } from "../router.js";
import { OPTIONAL_REASON, REQUIRED_REASON } from "./fields.js";
import { STARTS_OPERATION } from "./operations.js";

const DRILL_MODES = [
  ["DRY_RUN", "Dry run: only check the steps"],
  ["SCRATCH", "Scratch: also restore into scratch instances"],
  ["LIVE", "Live: carry out the steps on the real system"],
];

/** The requests carry the version that the operator saw, so that they are rejected if the plan has changed since. */
export function drPlanActions({ id, version }) {
  const plan = { ...STARTS_OPERATION, subject: id, headers: { "If-Match": `"${version}"` } };
  return [
    {
      ...plan,
      label: "Run drill",
      path: "/drills",
      fields: [{ name: "mode", label: "Mode", options: DRILL_MODES, affectsDryRun: true }, OPTIONAL_REASON],
      body: (values) => ({ plan: id, ...values }),
      description: `A drill tests the plan against its objectives. A live drill moves real traffic and primaries,
          and then rolls back.`,
      next: (drill) => href("drills", drill.id),
    },
    {
      ...plan,
      label: "Execute",
      path: `/dr-plans/${id}/executions`,
      destructive: true,
      fields: [REQUIRED_REASON],
      description: "The plan runs on the real system, whatever its readiness, and nothing is undone afterward.",
    },
  ];
}
