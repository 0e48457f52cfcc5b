import { formatTime } from "../format.js";
import { html, nothing } from "../libraries.js";
import { href } from "../router.js";
import { note, table } from "./widgets.js";

/** Lists journal events. Each attribute links to the journal, filtered by it. */
export function eventTable(events) {
  const filter = (event, name) =>
    event[name]
      ? html`
          <a class="d-inline-block py-1 me-2" href=${href("journal", "", { [name]: event[name] })}>${event[name]}</a>
        `
      : nothing;
  const columns = {
    Time: (event) => html`
      <time class="fw-normal text-nowrap" datetime=${event.at}>${formatTime(event.at)}</time>
      ${note(`Revision ${event.revision}`)}
    `,
    Event: (event) => html`${event.message}${evidence(event)}`,
    Type: (event) => html`<span class="small">${filter(event, "type")}</span>`,
    Subject: (event) => html`
      <span class="text-lg-nowrap">${["region", "cluster", "node"].map((name) => filter(event, name))}</span>
    `,
    Actor: (event) => html`<span class="text-lg-nowrap">${filter(event, "actor")}</span>`,
  };
  return table("Events", events, columns, { key: (event) => event.revision, whenEmpty: "No event matches." });
}

function evidence({ evidence = {}, traceId }) {
  const details = { ...evidence, ...(traceId && { traceId }) };
  return Object.keys(details).length === 0
    ? nothing
    : html`
        <details class="small">
          <summary class="text-body-secondary">Evidence</summary>
          <pre>${JSON.stringify(details, null, 2)}</pre>
        </details>
      `;
}
