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
      action("Promote", "promote", "Regions skip the rest of the current step and any pending approval."),
    action("Abort", "abort", "Every region rolls back to its previous release."),
  ];
}

export function redeploy({ id, application, release }) {
  return {
    label: "Deploy again",
    subject: id,
    path: "/deployments",
    body: () => ({ application, redeploy: id }),
    description: `Version ${release.version} is deployed to all regions of ${application}, with the application's
      rollout plan.`,
    preview: (deployment) =>
      `${deployment.id} would start. Strategy: ${label(deployment.rollout.strategy.type).toLowerCase()}.`,
  };
}
