import { plural } from "../format.js";
import { OPTIONAL_REASON } from "./fields.js";

export function evacuate({ id }) {
  return {
    label: "Evacuate",
    subject: id,
    path: `/regions/${id}/evacuations`,
    fields: [OPTIONAL_REASON],
    description: `Database primaries are moved out of ${id}. Traffic is then shifted away in one-minute stages of
      10%, 25%, 50% and 100%.
      A stage waits while the other regions lack capacity.`,
    preview: ({ impact }) => describeImpact(impact),
  };
}

function describeImpact({ nodes, share, requestsPerSecond, utilization, withoutRedundancy }) {
  const traffic =
    share === undefined
      ? "an unknown number of requests"
      : `${Math.round(requestsPerSecond)} requests per second (${share}% of the total)`;
  const parts = [
    `Affects ${plural(nodes, "node")} and ${traffic}`,
    utilization !== undefined && `the other regions would reach ${utilization}% utilization`,
    withoutRedundancy.length > 0 && `no redundancy would remain for ${withoutRedundancy.join(", ")}`,
  ];
  return `${parts.filter(Boolean).join("; ")}.`;
}

export function evacuationActions({ id, phase, paused }) {
  const action = (label, verb, description, key) => ({
    label,
    subject: id,
    path: `/evacuations/${id}/${verb}`,
    fields: [OPTIONAL_REASON],
    description,
    key,
  });
  return [
    phase === "EVACUATED" &&
      action(
        "Fail back",
        "failback",
        "Traffic returns in stages while the region is healthy. Database primaries are not moved back.",
      ),
    paused
      ? action("Resume", "resume", "The evacuation continues from its current stage.", "pause")
      : action(
          "Pause",
          "pause",
          `The evacuation stops at its current stage. A failed region does not fail back automatically until you
            resume.`,
          "pause",
        ),
    ["MOVING_PRIMARIES", "DRAINING"].includes(phase) &&
      action("Abort", "abort", "All traffic returns to the region immediately."),
  ];
}
