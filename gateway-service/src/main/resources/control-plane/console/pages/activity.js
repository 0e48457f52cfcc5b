import { KINDS, mergedTimeline, timelineOfKind } from "../components/timeline.js";
import { card, filterSelect, heading, note } from "../components/widgets.js";
import { fromLocalInput, label, toLocalInput } from "../format.js";
import { html, nothing } from "../libraries.js";
import { href, setParameters } from "../router.js";

const TEXT_FILTERS = ["type", "region", "node", "actor"];
const TIME_FILTERS = ["from", "to"];

export function activityPage({ status, parameters }) {
  const source = Object.hasOwn(KINDS, parameters.kind) && KINDS[parameters.kind];
  const kinds = [["", "All kinds"], ...Object.entries(KINDS).map(([kind, { title }]) => [kind, title])];
  const clusters = [["", "All clusters"], ...status.clusters.map(({ id }) => [id, id])];
  const filters = [filterSelect("Kind", "kind", parameters, kinds), filterSelect("Cluster", "cluster", parameters, clusters)];
  const body = source
    ? html`${source === KINDS.journal ? journalFilter(parameters) : nothing}${timelineOfKind(source, parameters)}`
    : html`
        ${mergedTimeline(parameters.cluster)}
        <div class="mt-3">${note("These are the latest entries. Select a kind to go further back.")}</div>
      `;
  return html`${heading("Activity")}${card("Timeline", body, filters)}`;
}

function journalFilter(parameters) {
  return html`
    <form class="mb-3" role="search" aria-label="Journal filter" autocomplete="off" @submit=${applyFilter}>
      <div class="row g-2 align-items-end">
        ${TEXT_FILTERS.map((name) => field(name, "search", parameters[name] ?? ""))}
        ${TIME_FILTERS.map((name) => field(name, "datetime-local", toLocalInput(parameters[name])))}
        <div class="col-auto">
          <button class="btn btn-sm btn-primary">Filter</button>
          <a class="btn btn-sm btn-default" href=${href("activity", "", { kind: "journal" })}>Clear</a>
        </div>
      </div>
    </form>
  `;
}

function field(name, type, value) {
  return html`
    <div class=${type === "search" ? "col-6 col-lg" : "col-12 col-sm-auto"}>
      <label class="form-label small mb-1" for="filter-${name}">${label(name)}</label>
      <input id="filter-${name}" name=${name} type=${type} class="form-control form-control-sm" .value=${value} />
    </div>
  `;
}

function applyFilter(event) {
  event.preventDefault();
  const form = new FormData(event.target);
  setParameters({
    ...Object.fromEntries(TEXT_FILTERS.map((name) => [name, form.get(name).trim()])),
    ...Object.fromEntries(TIME_FILTERS.map((name) => [name, fromLocalInput(form.get(name))])),
    after: "",
  });
}
