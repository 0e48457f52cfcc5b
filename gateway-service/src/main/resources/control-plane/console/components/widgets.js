// Bootstrap components as templates. A tone is one of Bootstrap's color names, such as success or danger.

import { formatNumber, formatSeconds, formatTime, label, secondsBetween } from "../format.js";
import { html, nothing, repeat } from "../libraries.js";
import { href, setParameters } from "../router.js";

const PAGE_SIZE = 50;

/** The tones of the API's state constants. Other states are neutral. */
const TONES = {
  success: [
    "STEADY",
    "READY",
    "COMPLETED",
    "SUCCEEDED",
    "DONE",
    "MET",
    "VERIFIED",
    "SAME",
    "RESOLVED",
    "PASSED",
    "CONTINUE",
    "RESUME",
    "AVAILABLE",
  ],
  info: [
    "RUNNING",
    "DEPLOYING",
    "BAKING",
    "FENCING",
    "PROMOTING",
    "REPOINTING",
    "VERIFYING",
    "RECOVERING",
    "CANCELLING",
  ],
  warning: [
    "SUSPECTED",
    "AT_RISK",
    "UNKNOWN",
    "PAUSED",
    "WAITING_FOR_OPERATOR",
    "ROLLING_BACK",
    "ROLLED_BACK",
    "INTERRUPTED",
    "ABORTED",
    "INCONCLUSIVE",
    "UNDECIDED",
    "WARNING",
    "POSSIBLE",
    "LOST",
  ],
  danger: [
    "BLOCKED",
    "NOT_READY",
    "FAILED",
    "FAILING",
    "HALTED",
    "MISSED",
    "CONSISTENCY_CHECK_FAILED",
    "DIFFERENT",
    "CRITICAL",
    "ONGOING",
  ],
};

export function toneOf(state) {
  return Object.keys(TONES).find((tone) => TONES[tone].includes(state)) ?? "secondary";
}

export function badge(text, tone = "secondary") {
  return html`<span class="badge border bg-${tone}-subtle text-${tone}-emphasis border-${tone}-subtle">${text}</span>`;
}

export const stateBadge = (state) => badge(label(state), toneOf(state));

export function link(section, id, text = id) {
  return html`<a href=${href(section, id)}>${text}</a>`;
}

/** Links to the runbook on this gateway, which serves it even if the external URL in an alert is not configured. */
export const runbookLink = (url) => link("runbooks", url.split("/").at(-1).replace(".md", ""), "Runbook");

/** Formats the parts between backticks as code. */
export const withCode = (text) => text.split("`").map((part, index) => (index % 2 ? html`<code>${part}</code>` : part));

export const note = (content) => (content ? html`<div class="small text-body-secondary">${content}</div>` : nothing);

export const empty = (content) => html`
  <p class="text-body-secondary mb-0">${content}</p>
`;

export const notice = (tone, content) => html`
  <div class="alert alert-${tone} py-2 mb-2">${content}</div>
`;

export function spinner() {
  return html`
    <p class="text-body-secondary mb-0">
      <span class="spinner-border spinner-border-sm" aria-hidden="true"></span>
      Loading…
    </p>
  `;
}

export function ago(time) {
  const age = formatSeconds(Math.floor(secondsBetween(time)));
  return html`<time class="text-nowrap" datetime=${time} title=${formatTime(time)}>${age} ago</time>`;
}

export function heading(title, { state, actions } = {}) {
  return html`
    <div class="d-flex flex-wrap align-items-center gap-2 mb-3">
      <h1 class="mb-0 text-break">${title}</h1>
      ${state}
      <div class="d-flex flex-wrap gap-2 ms-md-auto">${actions}</div>
    </div>
  `;
}

export function card(title, body, actions) {
  return html`
    <section class="card mb-3" aria-label=${title}>
      <div class="card-header d-flex flex-wrap align-items-center gap-2">
        <h2 class="mb-0 me-auto">${title}</h2>
        ${actions}
      </div>
      <div class="card-body">${body}</div>
    </section>
  `;
}

/** Shows named values side by side, and omits those that are undefined. */
export function facts(values) {
  const fact = ([name, value]) => html`
    <div>
      <dt>${name}</dt>
      <dd>${value}</dd>
    </div>
  `;
  return html`
    <dl class="facts">
      ${Object.entries(values)
        .filter(([, value]) => value !== undefined)
        .map(fact)}
    </dl>
  `;
}

export function activityList(items, key, view) {
  return html`<ul class="activity">${repeat(items, key, (item) => html`<li>${view(item)}</li>`)}</ul>`;
}

export function progressBar(name, percent, tone = "primary") {
  return html`
    <div
      class="progress"
      role="progressbar"
      aria-label=${name}
      aria-valuenow=${percent}
      aria-valuemin="0"
      aria-valuemax="100"
    >
      <div class="progress-bar bg-${tone}" .style=${`width: ${percent}%`}></div>
    </div>
  `;
}

/** Renders the data of a query. If a reload fails, the last data stays, with a warning. */
export function loaded({ data, error, receivedAt }, view) {
  if (data === undefined) {
    return error ? notice("warning", `Could not load: ${error.message}`) : spinner();
  }
  const warning =
    error && notice("warning", `Showing data as of ${formatTime(receivedAt)}. Could not reload: ${error.message}`);
  return html`${warning}<div class=${error ? "stale" : ""}>${view(data)}</div>`;
}

/**
 * Renders a table that becomes a list on a narrow screen.
 *
 * @param columns functions from a row to a cell, by column title; the first cell is the row's header
 */
export function table(name, rows, columns, { key = (row) => row.id, whenEmpty = "None." } = {}) {
  if (rows.length === 0) {
    return empty(whenEmpty);
  }
  const [[, header], ...cells] = Object.entries(columns);
  const row = (item) => html`
    <tr>
      <th scope="row">${header(item)}</th>
      ${cells.map(([title, cell]) => html`<td data-title=${title}><div>${cell(item)}</div></td>`)}
    </tr>
  `;
  return html`
    <table class="table align-middle mb-0" aria-label=${name}>
      <thead>
        <tr>
          ${Object.keys(columns).map((title) => html`<th scope="col">${title}</th>`)}
        </tr>
      </thead>
      <tbody>${repeat(rows, key, row)}</tbody>
    </table>
  `;
}

function pager(text, previous, next) {
  const button = ({ title, enabled, changes }) => html`
    <button class="btn btn-sm btn-default" ?disabled=${!enabled} @click=${() => setParameters(changes)}>
      ${title}
    </button>
  `;
  return html`
    <div class="d-flex align-items-center gap-2 mt-3">
      <span class="me-auto small text-body-secondary">${text}</span>
      ${button(previous)}${button(next)}
    </div>
  `;
}

/** Renders the part of a long list that the route parameter `page` selects. */
export function paginated(items, parameters, view) {
  const last = Math.max(0, Math.ceil(items.length / PAGE_SIZE) - 1);
  const page = Math.min(last, Math.max(0, parseInt(parameters.page, 10) || 0));
  const shown = items.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE);
  const [from, to, total] = [page * PAGE_SIZE + 1, page * PAGE_SIZE + shown.length, items.length].map(formatNumber);
  const previous = { title: "Previous", enabled: page > 0, changes: { page: page - 1 } };
  const next = { title: "Next", enabled: page < last, changes: { page: page + 1 } };
  return html`${view(shown)}${last > 0 ? pager(`${from} to ${to} of ${total}`, previous, next) : nothing}`;
}

/** Renders a query for one page of an API list, which the route parameter `after` selects. */
export function loadedPage(result, parameters, view) {
  return loaded(result, ({ items, next }) => {
    const first = { title: "First page", enabled: parameters.after, changes: { after: "" } };
    const following = { title: "Next", enabled: next, changes: { after: next } };
    return html`${view(items)}${next || parameters.after ? pager("", first, following) : nothing}`;
  });
}

/** An input that filters a list through the route parameter `search`. */
export function searchBox(name, parameters) {
  return html`
    <input
      type="search"
      class="form-control form-control-sm w-auto"
      aria-label=${name}
      placeholder=${name}
      .value=${parameters.search ?? ""}
      @input=${(event) => setParameters({ search: event.target.value, page: "" })}
    />
  `;
}

/** A selection that filters a list through a route parameter. `options` are pairs of a value and its text. */
export function filterSelect(name, parameter, parameters, options) {
  const select = (event) => setParameters({ [parameter]: event.target.value, page: "", after: "" });
  const option = ([value, text]) => html`
    <option value=${value} .selected=${value === (parameters[parameter] ?? "")}>${text}</option>
  `;
  return html`
    <select class="form-select form-select-sm w-auto" aria-label=${name} @change=${select}>
      ${repeat(options, ([value]) => value, option)}
    </select>
  `;
}
