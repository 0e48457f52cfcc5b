import { deploymentActions, redeploy } from "../actions/deployments.js";
import { actionButton, actionButtons } from "../actions/dialog.js";
import {
  ago,
  card,
  empty,
  facts,
  heading,
  link,
  loadedPage,
  note,
  progressBar,
  stateBadge,
  table,
} from "../components/widgets.js";
import { label, plural } from "../format.js";
import { html, nothing, repeat } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

/** Shows the latest deployment of each application, or all deployments of the application `id`. */
export function deploymentsPage({ id, parameters }) {
  const result = query(`/deployments${queryString({ application: id, limit: 20, after: parameters.after })}`, {
    intervalMs: 2000,
  });
  const view = (deployments) => {
    if (deployments.length === 0) {
      return card(
        "Deployments",
        empty("Nothing has been deployed. Declare an application, and deploy a release with POST /api/v1/deployments."),
      );
    }
    const shown = id ? deployments.slice(0, 1) : deployments;
    return html`
      ${repeat(shown, (deployment) => deployment.id, deploymentCard)}
      ${id ? card("History", history(deployments)) : nothing}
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
    Phase: (region) => html`${stateBadge(region.phase)}${note(region.failure)}`,
    Progress: (region) => regionProgress(deployment, region),
    Changed: (region) => ago(region.since),
  };
  const body = html`
    ${summary}${outcome && html`<p class="my-2">${outcome}</p>`}${table(`Regions of ${id}`, rollouts, columns)}
  `;
  return card(`${application}, version ${release.version}`, body, actionButtons(deploymentActions(deployment)));
}

/** A rolling deployment replaces instances and has no traffic share. */
function regionProgress({ id, rollout }, { id: region, phase, ready, share }) {
  const bar = (percent, tone) => progressBar(`Traffic on ${id} in ${region}`, percent, tone);
  if (phase === "DONE" || phase === "AWAITING_SCALE_DOWN") {
    return bar(100, "success");
  }
  if (phase !== "DEPLOYING") {
    return "–";
  }
  const instances = `${plural(ready, "new instance")} ready`;
  return rollout.strategy.type === "ROLLING"
    ? instances
    : html`${bar(share)}${note(`${share}% of the traffic, ${instances}`)}`;
}

function history(deployments) {
  return table("History", deployments, {
    Deployment: (deployment) => deployment.id,
    Version: (deployment) => deployment.release.version,
    State: (deployment) => html`${stateBadge(deployment.state)}${note(deployment.outcome)}`,
    Started: (deployment) => html`${ago(deployment.startedAt)}${note(`by ${deployment.startedBy}`)}`,
    Actions: (deployment) => (deployment.state === "SUCCEEDED" ? actionButton(redeploy(deployment)) : nothing),
  });
}
