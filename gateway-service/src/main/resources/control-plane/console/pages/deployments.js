import { deploymentActions, redeploy, revert } from "../actions/deployments.js";
import { actionButtons } from "../actions/dialog.js";
import {
  ago,
  card,
  empty,
  facts,
  heading,
  link,
  loadedPage,
  note,
  notice,
  progressBar,
  stateBadge,
  table,
} from "../components/widgets.js";
import { formatDuration, formatNumber, formatSeconds, label, plural, secondsBetween } from "../format.js";
import { html, nothing, repeat } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const CATCHING_UP = "Gets no traffic until it runs the same release as the other regions.";

const NO_VALUE = "–";

/** Formats each signal of a release. Without requests, the error rate and the latencies are unknown. */
const SIGNALS = {
  Requests: ({ requests }) => formatNumber(requests),
  Errors: ({ requests, errors }) =>
    requests > 0 ? `${formatNumber((100 * errors) / requests)}% (${formatNumber(errors)})` : NO_VALUE,
  "Median latency": ({ medianLatency }) => (medianLatency ? formatDuration(medianLatency) : NO_VALUE),
  "95th percentile": ({ p95Latency }) => (p95Latency ? formatDuration(p95Latency) : NO_VALUE),
  Restarts: ({ restarts }) => formatNumber(restarts),
};

/** Shows the latest deployment of each application, or all deployments of the application `id`. */
export function deploymentsPage({ id, parameters }) {
  const result = query(`/deployments${queryString({ application: id, limit: 20, after: parameters.after })}`, {
    intervalMs: 2000,
  });
  const view = (deployments) => {
    if (deployments.length === 0) {
      return card("Deployments", empty("Nothing has been deployed. Declare an application, and run holdfast deploy."));
    }
    const shown = id ? deployments.slice(0, 1) : deployments;
    return html`
      ${repeat(shown, (deployment) => deployment.id, deploymentCard)}
      ${id ? card("History", history(deployments, !parameters.after)) : nothing}
    `;
  };
  return html`${heading(id ? `Deployments of ${id}` : "Deployments")}${loadedPage(result, parameters, view)}`;
}

function deploymentCard(deployment) {
  const { id, application, release, state, rollout, regions, startedAt, startedBy, outcome } = deployment;
  const summary = facts({
    State: stateBadge(state),
    Deployment: link("deployments", application, id),
    Instances: link("clusters", application),
    Strategy: label(rollout.strategy.type),
    Started: html`${ago(startedAt)} by ${startedBy}`,
  });
  const rollouts = Object.entries(regions)
    .sort()
    .map(([region, progress]) => ({ id: region, ...progress }));
  const columns = {
    Region: (region) => region.id,
    Phase: (region) => html`${stateBadge(region.phase)}${note(region.failure)}${note(region.catchingUp && CATCHING_UP)}`,
    Progress: (region) => regionProgress(deployment, region),
    Changed: (region) => ago(region.since),
  };
  const body = html`
    ${summary}${outcome && html`<p class="my-2">${outcome}</p>`}
    ${deployment.endedAt ? nothing : rollouts.filter((region) => region.waitingFor).map(waitingNotice)}
    ${table(`Regions of ${id}`, rollouts, columns)}
    <div class="row">${rollouts.map((region) => (region.analysis ? comparison(deployment, region) : nothing))}</div>
  `;
  return card(`${application}, version ${release.version}`, body, actionButtons(deploymentActions(deployment)));
}

function waitingNotice({ id, waitingFor, waitingSince, analysis }) {
  const advice = {
    ANALYSIS: analysis?.message,
    APPROVAL: "Promote the deployment to continue.",
    INSTANCES: "Too few instances of the new release are ready.",
  };
  const duration = waitingSince ? ` ${formatSeconds(Math.floor(secondsBetween(waitingSince)))}` : "";
  const title = `Region ${id} has waited${duration} for ${label(waitingFor).toLowerCase()}:`;
  return notice(waitingFor === "APPROVAL" ? "info" : "warning", html`<strong>${title}</strong> ${advice[waitingFor]}`);
}

function regionProgress({ id, rollout }, { id: region, phase, previousRelease, step, ready, share }) {
  if (phase === "WAITING" || (phase === "ROLLED_BACK" && share === 0)) {
    return NO_VALUE;
  }
  const steps = previousRelease ? rollout.strategy.steps.length : 0;
  const details = [
    `${share}% of the traffic`,
    phase === "DEPLOYING" && `${plural(ready, "new instance")} ready`,
    phase === "DEPLOYING" && steps > 0 && `step ${step + 1} of ${steps}`,
    phase === "BAKING" && `bake time ${formatDuration(rollout.bakeTime)}`,
  ];
  const tones = { DONE: "success", AWAITING_SCALE_DOWN: "success", ROLLING_BACK: "warning", ROLLED_BACK: "warning" };
  const bar = progressBar(`Traffic on ${id} in ${region}`, share, tones[phase]);
  return html`${bar}${note(details.filter(Boolean).join(", "))}`;
}

/** Shows each signal of the previous release beside that of the new one. */
function comparison({ id, application, endedAt }, { id: region, previousRelease, failure, waitingFor, analysis }) {
  const { result, message, evaluatedAt, previous, current } = analysis;
  const columns = {
    Signal: (signal) => signal,
    [previousRelease ? `Previous (${application}-${previousRelease})` : "Previous"]: (signal) =>
      previous ? SIGNALS[signal](previous) : NO_VALUE,
    [`New (${id})`]: (signal) => SIGNALS[signal](current),
  };
  const shownAbove = message === failure || (waitingFor === "ANALYSIS" && !endedAt);
  return html`
    <div class="col-lg-6 mt-3">
      <h3 class="fs-6 mb-1">Analysis in ${region} ${stateBadge(result)}</h3>
      ${note(html`Evaluated ${ago(evaluatedAt)}${message && !shownAbove ? `: ${message}` : ""}`)}
      ${table(`Signals of ${id} in ${region}`, Object.keys(SIGNALS), columns, { key: (signal) => signal })}
    </div>
  `;
}

/** @param startsWithLatest whether this is the first page */
function history(deployments, startsWithLatest) {
  const actions = (deployment) => {
    const isLatest = startsWithLatest && deployment === deployments[0];
    const buttons = actionButtons([redeploy(deployment), !isLatest && revert(deployment)]);
    return html`<div class="d-flex flex-wrap gap-2">${buttons}</div>`;
  };
  return table("History", deployments, {
    Deployment: (deployment) => deployment.id,
    Version: (deployment) => deployment.release.version,
    State: (deployment) => html`${stateBadge(deployment.state)}${note(deployment.outcome)}`,
    Started: (deployment) => html`${ago(deployment.startedAt)}${note(`by ${deployment.startedBy}`)}`,
    Actions: (deployment) => (deployment.state === "SUCCEEDED" ? actions(deployment) : nothing),
  });
}
