// The work that is in progress, for the overview.

import { deploymentActions } from "../actions/deployments.js";
import { actionButtons } from "../actions/dialog.js";
import { evacuationActions } from "../actions/regions.js";
import { hasScope } from "../caller.js";
import { label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { operationTitle } from "./operations.js";
import { activityList, ago, card, link, note, progressBar, stateBadge } from "./widgets.js";

const PROGRESS = { intervalMs: 3000 };

export const evacuationsQuery = () => (hasScope("READ") ? query("/evacuations?limit=100", PROGRESS) : {});

export const isActiveEvacuation = (evacuation) => evacuation.phase !== "ENDED";

/** Lists the evacuations, deployments and operations that have not ended. */
export function inProgressCard() {
  const notEnded = (item) => !item.endedAt;
  const sources = [
    [evacuationsQuery(), isActiveEvacuation, evacuationEntry],
    [query("/deployments?limit=100", PROGRESS), notEnded, deploymentEntry],
    ...["WAITING_FOR_OPERATOR", "RUNNING", "CANCELLING"].map((state) => [
      query(`/operations?state=${state}`, PROGRESS),
      notEnded,
      operationEntry,
    ]),
  ];
  const entries = sources.flatMap(([{ data }, isActive, view]) =>
    (data?.items ?? []).filter(isActive).map((item) => ({ item, view })),
  );
  const error = sources.find(([result]) => result.error)?.[0].error;
  if (entries.length === 0 && !error) {
    return nothing;
  }
  return card(
    "In progress",
    html`
      ${activityList(
        entries,
        ({ item }) => `${item.id} ${item.state}`,
        ({ item, view }) => view(item),
      )}
      ${note(error && `This list may be incomplete or outdated: ${error.message}`)}
    `,
  );
}

const EVACUATION_PHASES = {
  MOVING_PRIMARIES: ({ region }) => `Evacuating region ${region}: moving primaries`,
  DRAINING: ({ region, moved }) => `Evacuating region ${region}: ${moved}% of its traffic is shifted away`,
  EVACUATED: ({ region }) => `Region ${region} is evacuated`,
  FAILING_BACK: ({ region, moved }) =>
    `Region ${region} is failing back: ${moved}% of its traffic is still shifted away`,
};

function evacuationEntry(evacuation) {
  return html`
    <div class="mb-1">
      ${EVACUATION_PHASES[evacuation.phase](evacuation)} ${evacuation.paused ? stateBadge("PAUSED") : nothing}
    </div>
    ${progressBar(`Traffic shifted away from ${evacuation.region}`, evacuation.moved)} ${note(evacuation.status)}
    <div class="d-flex flex-wrap gap-2 mt-1">${actionButtons(evacuationActions(evacuation))}</div>
  `;
}

function deploymentEntry(deployment) {
  const regions = Object.entries(deployment.regions)
    .sort()
    .map(([region, { phase, share, waitingFor }]) => {
      const activity = waitingFor ? `waiting for ${label(waitingFor)}` : label(phase);
      return `${region} ${activity.toLowerCase()}${phase === "DEPLOYING" && share > 0 ? ` (${share}%)` : ""}`;
    });
  return html`
    ${link("deployments", deployment.application, `${deployment.id} deploys version ${deployment.release.version}`)}
    ${stateBadge(deployment.state)}${note(regions.join(", "))}${note(deployment.outcome)}
    <div class="d-flex flex-wrap gap-2 mt-1">${actionButtons(deploymentActions(deployment))}</div>
  `;
}

function operationEntry(operation) {
  return html`
    <div class="mb-1">
      ${link("operations", operation.id, operationTitle(operation))} ${stateBadge(operation.state)}
    </div>
    ${progressBar(operationTitle(operation), operation.progressPercent)}
    ${note(html`${ago(operation.startedAt)} · ${operation.startedBy}`)}
  `;
}
