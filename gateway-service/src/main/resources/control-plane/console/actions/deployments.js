import { label } from "../format.js";
import { OPTIONAL_REASON } from "./fields.js";

export function deploymentActions({ id, state, endedAt }) {
  if (endedAt || state === "ROLLING_BACK") {
    return [];
  }
  const action = (text, verb, description, key) => ({
    label: text,
    subject: id,
    path: `/deployments/${id}/${verb}`,
    fields: [OPTIONAL_REASON],
    description,
    key,
  });
  return [
    state === "RUNNING"
      ? action(
          "Pause",
          "pause",
          "The rollout stops at its current step in every region. Failed instances are still replaced.",
          "pause",
        )
      : action(
          "Resume",
          "resume",
          "The deployment continues. A region where it failed stays on its previous release.",
          "pause",
        ),
    state === "RUNNING" &&
      action("Promote", "promote", "Regions end their current hold, approval, bake or wait for analysis."),
    state === "RUNNING" &&
      action(
        "Promote fully",
        "promote?full=true",
        "Regions skip every remaining hold, approval, bake and wait for analysis. The release can still fail.",
      ),
    action("Abort", "abort", "Every region rolls back to its previous release."),
  ];
}

export function redeploy(deployment) {
  return deployEarlierRelease(deployment, "Deploy again", "redeploy", "the application's current environment");
}

export function revert(deployment) {
  return deployEarlierRelease(deployment, "Revert to this", "revertTo", `the environment of ${deployment.id}`);
}

function deployEarlierRelease({ id, application, release }, text, field, environment) {
  return {
    label: text,
    subject: id,
    path: "/deployments",
    body: () => ({ application, [field]: id }),
    description: `Version ${release.version} is deployed to all regions of ${application}, with ${environment}. The
      deployment follows the application's rollout plan, and supersedes an unfinished one.`,
    preview: (deployment) =>
      `${deployment.id} would start. Strategy: ${label(deployment.rollout.strategy.type).toLowerCase()}.`,
  };
}
