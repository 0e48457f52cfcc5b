import { eventTable } from "../components/events.js";
import { card, heading, loadedPage } from "../components/widgets.js";
import { fromLocalInput, label, toLocalInput } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";
import { href, queryString } from "../router.js";

const TEXT_FILTERS = ["type", "region", "cluster", "node", "actor"];
const TIME_FILTERS = ["from", "to"];

export function journalPage({ status, parameters }) {
  const filter = Object.fromEntries([...TEXT_FILTERS, ...TIME_FILTERS].map((name) => [name, parameters[name]]));
  const events = query(`/journal${queryString({ ...filter, limit: 50, after: parameters.after })}`);
  const suggestions = {
    type: [...new Set(events.data?.items.map((event) => event.type))].sort(),
    region: status.regions.map((region) => region.id),
    cluster: status.clusters.map((cluster) => cluster.id),
  };
  return html`
    ${heading("Journal")}
    <form
      class="card card-body mb-3"
      role="search"
      aria-label="Journal filter"
      autocomplete="off"
      @submit=${applyFilter}
    >
      <div class="row g-2 align-items-end">
        ${TEXT_FILTERS.map((name) => field(name, "search", filter[name] ?? "", suggestions[name]))}
        ${TIME_FILTERS.map((name) => field(name, "datetime-local", toLocalInput(filter[name])))}
        <div class="col-auto">
          <button class="btn btn-sm btn-primary">Filter</button>
          <a class="btn btn-sm btn-default" href=${href("journal")}>Clear</a>
        </div>
      </div>
    </form>
    ${card("Events", loadedPage(events, parameters, eventTable))}
  `;
}

function field(name, type, value, suggestions = []) {
  return html`
    <div class=${type === "search" ? "col-6 col-lg" : "col-12 col-sm-auto"}>
      <label class="form-label small mb-1" for="filter-${name}">${label(name)}</label>
      <input
        id="filter-${name}"
        name=${name}
        type=${type}
        class="form-control form-control-sm"
        list="values-${name}"
        .value=${value}
      />
      <datalist id="values-${name}">
        ${suggestions.map((suggestion) => html`<option value=${suggestion}></option>`)}
      </datalist>
    </div>
  `;
}

function applyFilter(event) {
  event.preventDefault();
  const form = new FormData(event.target);
  location.hash = href("journal", "", {
    ...Object.fromEntries(TEXT_FILTERS.map((name) => [name, form.get(name).trim()])),
    ...Object.fromEntries(TIME_FILTERS.map((name) => [name, fromLocalInput(form.get(name))])),
  });
}
