import { actionButton } from "../actions/dialog.js";
import { evacuate } from "../actions/regions.js";
import { hasScope } from "../caller.js";
import { evacuationsQuery, inProgressCard, isActiveEvacuation } from "../components/activity.js";
import { availabilityCard } from "../components/availability.js";
import { regionMatrixCard } from "../components/region-matrix.js";
import { risksCard } from "../components/risks.js";
import { mergedTimeline } from "../components/timeline.js";
import { topologyDiagram } from "../components/topology.js";
import { badge, card, empty, facts, heading, link, note, table } from "../components/widgets.js";
import { formatNumber } from "../format.js";
import { requestRate } from "../history.js";
import { html, nothing } from "../libraries.js";
import { isStale } from "../status.js";

const ENTRIES_SHOWN = 6;

export function overviewPage({ status }) {
  const undeclared = empty("No regions are declared. Declare one with holdfast apply.");
  return html`
    ${heading("Overview")} ${risksCard()}
    <section class="card card-body mb-3 summary" aria-label="Summary">${summary(status)}</section>
    <div class="row gx-3">
      <div class="col-lg-8">
        ${card("Topology", status.regions.length > 0 ? topology(status) : undeclared)}
        ${availabilityCard()}
        ${card("Regions", regionTable(status.regions))}
        ${status.regions.length > 1 && hasScope("READ") ? regionMatrixCard(status.regions) : nothing}
      </div>
      <div class="col-lg-4">
        ${inProgressCard()}
        ${card("Recent activity", mergedTimeline(undefined, ENTRIES_SHOWN), link("activity", "", "All activity"))}
      </div>
    </div>
  `;
}

function topology(status) {
  const hasDatabase = status.clusters.some(({ primary }) => primary?.guaranteed);
  return html`
    ${topologyDiagram(status)}${note(hasDatabase && "Open a database to see what would happen if a zone were lost.")}
  `;
}

function summary({ clusters }) {
  const nodes = clusters.flatMap((cluster) => cluster.members);
  const share = (field) =>
    `${formatNumber(clusters.reduce((sum, cluster) => sum + cluster[field], 0))} of ${formatNumber(nodes.length)}`;
  const rate = requestRate();
  return facts({
    "Healthy nodes": isStale() ? "Unknown" : share("healthy"),
    "Receiving traffic": share("takingTraffic"),
    Clusters: formatNumber(clusters.length),
    "Requests per second": rate === undefined ? "–" : formatNumber(rate),
    "In-flight requests": formatNumber(nodes.reduce((sum, node) => sum + node.outstanding, 0)),
  });
}

function regionTable(regions) {
  const evacuating = evacuationsQuery().data?.items.some(isActiveEvacuation);
  const routing = ({ off, share }) =>
    off || share < 100 ? badge(off ? "Off" : `${share}% share`, "warning") : badge("On", "success");
  return table("Regions", regions, {
    Region: ({ id, displayName }) => html`${displayName}${note(displayName !== id && id)}`,
    Routing: routing,
    Zones: (region) => region.zones.join(", "),
    "Receiving traffic": (region) => `${formatNumber(region.takingTraffic)} of ${formatNumber(region.nodes)}`,
    ...(regions.length > 1 && hasScope("OPERATE") && {
      Actions: (region) => (region.off || evacuating ? nothing : actionButton(evacuate(region))),
    }),
  });
}
