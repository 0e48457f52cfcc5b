"use strict";

// Shows evacuations and deployments ("region tasks") and their operator actions. Load this file after primaries.js,
// whose dialog it uses, and before status.js.

const REGION_TASKS_INTERVAL_MS = 3000;

// Actions -------------------------------------------------------------------------------------------------------------

const evacuationPath = (verb) => ({ id }) => "/evacuations/" + encodeURIComponent(id) + "/" + verb;
const deploymentPath = (verb) => ({ id }) => "/deployments/" + encodeURIComponent(id) + "/" + verb;

Object.assign(ACTIONS, {
  evacuate: {
    label: "Evacuate",
    buildPath: ({ id }) => "/regions/" + encodeURIComponent(id) + "/evacuations",
    requiresBody: true,
    reason: "optional",
    description: ({ id }) =>
      "Database primaries are moved out of " + id + ". Traffic is then shifted away in one-minute stages of 10%, 25%, 50% and 100%. A stage waits while the other regions lack capacity.",
    describeDryRun: ({ impact }) => "Dry run passed. " + describeImpact(impact),
  },
  pauseEvacuation: {
    label: "Pause",
    buildPath: evacuationPath("pause"),
    requiresBody: true,
    reason: "optional",
    description: () => "The evacuation stops at its current stage. A failed region does not fail back automatically until you resume.",
  },
  resumeEvacuation: {
    label: "Resume",
    buildPath: evacuationPath("resume"),
    requiresBody: true,
    reason: "optional",
    description: () => "The evacuation continues from its current stage.",
  },
  failback: {
    label: "Fail back",
    buildPath: evacuationPath("failback"),
    requiresBody: true,
    reason: "optional",
    description: () => "Traffic returns in stages while the region is healthy. Database primaries are not moved back.",
  },
  abortEvacuation: {
    label: "Abort",
    buildPath: evacuationPath("abort"),
    requiresBody: true,
    reason: "optional",
    description: () => "All traffic returns to the region immediately.",
  },
  pauseDeployment: {
    label: "Pause",
    buildPath: deploymentPath("pause"),
    requiresBody: true,
    reason: "optional",
    description: () => "The rollout stops at its current step in every region. Failed instances are still replaced.",
  },
  resumeDeployment: {
    label: "Resume",
    buildPath: deploymentPath("resume"),
    requiresBody: true,
    reason: "optional",
    description: () => "The deployment continues. A region where it failed stays on its previous release.",
  },
  promote: {
    label: "Promote",
    buildPath: deploymentPath("promote"),
    requiresBody: true,
    reason: "optional",
    description: () => "Regions skip the rest of the current step and any pending approval.",
  },
  abortDeployment: {
    label: "Abort",
    buildPath: deploymentPath("abort"),
    requiresBody: true,
    reason: "optional",
    description: () => "Every region rolls back to its previous release.",
  },
});

/** Describes the impact of evacuating a region, in one sentence. */
function describeImpact(impact) {
  const traffic =
    impact.share === undefined
      ? "an unknown number of requests"
      : Math.round(impact.requestsPerSecond) + " requests per second (" + impact.share + "% of the total)";
  const parts = ["Affects " + plural(impact.nodes, "node", "nodes") + " and " + traffic];
  if (impact.utilization !== undefined) {
    parts.push("the other regions would reach " + impact.utilization + "% utilization");
  }
  if (impact.withoutRedundancy.length > 0) {
    parts.push("no redundancy would remain for " + impact.withoutRedundancy.join(", "));
  }
  return parts.join("; ") + ".";
}

// Status --------------------------------------------------------------------------------------------------------------

const regionTasks = { evacuations: [], deployments: [], timer: null };

/** Starts polling for evacuations and deployments once at least one region exists. */
function startRegionTaskPolling(regions) {
  if (regions.length > 0 && regionTasks.timer === null) {
    regionTasks.timer = setTimeout(pollRegionTasks, 0);
  }
}

function resetRegionTasks() {
  clearTimeout(regionTasks.timer);
  Object.assign(regionTasks, { evacuations: [], deployments: [], timer: null });
}

async function pollRegionTasks() {
  const token = session.token;
  try {
    const responses = await Promise.all([apiRequest("GET", "/api/v1/evacuations?limit=100", token), apiRequest("GET", "/api/v1/deployments?limit=100", token)]);
    const failed = responses.find((response) => !response.ok);
    if (failed) {
      throw new Error("status " + failed.status);
    }
    if (token === session.token) {
      regionTasks.evacuations = responses[0].body.items.filter((evacuation) => evacuation.phase !== "ENDED");
      regionTasks.deployments = responses[1].body.items.filter((deployment) => !deployment.endedAt);
      rerender();
    }
  } catch (failure) {
    console.info("Could not read evacuations and deployments:", failure.message);
  }
  if (token === session.token && token) {
    regionTasks.timer = setTimeout(pollRegionTasks, REGION_TASKS_INTERVAL_MS);
  }
}

const EVACUATION_PHASES = {
  MOVING_PRIMARIES: (evacuation) => "Evacuating region " + evacuation.region + ": moving primaries",
  DRAINING: (evacuation) => "Evacuating region " + evacuation.region + ": " + evacuation.moved + "% of its traffic is shifted away",
  EVACUATED: (evacuation) => "Region " + evacuation.region + " is evacuated",
  FAILING_BACK: (evacuation) => "Region " + evacuation.region + " is failing back: " + evacuation.moved + "% of its traffic is still shifted away",
};

function evacuationActions({ phase, paused }) {
  const pauseOrResume = paused ? "resumeEvacuation" : "pauseEvacuation";
  if (phase === "EVACUATED") {
    return ["failback", pauseOrResume];
  }
  return phase === "FAILING_BACK" ? [pauseOrResume] : [pauseOrResume, "abortEvacuation"];
}

function deploymentActions({ state }) {
  if (state === "ROLLING_BACK") {
    return [];
  }
  return state === "RUNNING" ? ["pauseDeployment", "promote", "abortDeployment"] : ["resumeDeployment", "abortDeployment"];
}

/** Returns the active evacuations and deployments as one list. */
function activeRegionTasks() {
  return [
    ...regionTasks.evacuations.map((evacuation) => ({
      id: evacuation.id,
      title: (EVACUATION_PHASES[evacuation.phase] || (() => evacuation.id + " is " + evacuation.phase))(evacuation),
      detail: (evacuation.paused ? "Paused. " : "") + evacuation.status,
      actions: evacuationActions(evacuation),
    })),
    ...regionTasks.deployments.map((deployment) => ({
      id: deployment.id,
      title: deployment.id + " deploys version " + deployment.release.version + (deployment.state === "RUNNING" ? "" : ", " + enumLabel(deployment.state)),
      detail: Object.entries(deployment.regions)
        .sort()
        .map(([region, { phase, share }]) => region + " " + enumLabel(phase) + (phase === "DEPLOYING" && share > 0 ? " (" + share + "%)" : ""))
        .join(", ") + (deployment.outcome ? ". " + deployment.outcome : ""),
      actions: deploymentActions(deployment),
    })),
  ];
}

function renderRegionTasks() {
  const tasks = activeRegionTasks();
  byId("moves").hidden = tasks.length === 0;
  reconcile(byId("moves"), tasks, (task) => task.id, newRegionTask, renderRegionTask);
}

function newRegionTask() {
  const line = element("li");
  line.append(element("p", "what"), element("p", "soft more"), element("div", "actions"));
  return line;
}

function renderRegionTask(line, task) {
  setText(line.querySelector(".what"), task.title);
  setText(line.querySelector(".more"), task.detail);
  reconcile(
    line.querySelector(".actions"),
    task.actions,
    (action) => action,
    () => element("span"),
    (container, action) => renderAction(container, action, task),
  );
}

/** Offers evacuation if the region is on, another region exists, and no evacuation is active. */
function renderEvacuate(cell, region, regions) {
  const possible = regions.length > 1 && !region.off && regionTasks.evacuations.length === 0;
  reconcile(
    cell,
    possible ? ["evacuate"] : [],
    (action) => action,
    () => element("span"),
    (container, action) => renderAction(container, action, region),
  );
}
