import { formatOutage } from "../components/availability.js";
import { card, facts, heading, link, loaded, stateBadge, table } from "../components/widgets.js";
import { authenticatedFetch } from "../credentials.js";
import { formatDuration, formatTime } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";

export function incidentPage({ id }) {
  const result = query(`/incidents/${id}`);
  const actions = result.data && html`
    <button class="btn btn-sm btn-default" @click=${(event) => download(id, event.target)}>Export as Markdown</button>
  `;
  return html`
    ${heading(`Incident ${id}`, { state: result.data && stateBadge(result.data.state), actions })}
    ${loaded(result, details)}
  `;
}

function details(incident) {
  const summary = html`
    <p>${incident.cause} ${incident.impact}</p>
    ${facts({
      Cluster: link("clusters", incident.cluster),
      Started: formatTime(incident.startedAt),
      Ended: incident.endedAt && formatTime(incident.endedAt),
      Outage: formatOutage(incident),
      Preparation: incident.preparation && formatDuration(incident.preparation),
      Failovers: incident.failovers.length > 0 ? incident.failovers.map((id) => html`${link("failovers", id)} `) : "None",
    })}
  `;
  const columns = {
    Time: ({ at }) => html`<span class="text-nowrap">${formatTime(at)}</span>`,
    Actor: ({ actor }) => actor,
    Event: ({ message }) => message,
  };
  const options = { key: ({ revision }) => revision, whenEmpty: "The journal has no event of this time." };
  return html`${card("Summary", summary)}${card("Actions", table("Actions", incident.actions, columns, options))}`;
}

async function download(id, button) {
  const response = await authenticatedFetch(`/api/v1/incidents/${id}/postmortem`, {}).catch(() => null);
  if (!response?.ok) {
    button.textContent = "Export failed; try again";
    return;
  }
  const url = URL.createObjectURL(await response.blob());
  Object.assign(document.createElement("a"), { href: url, download: `${id}.md` }).click();
  URL.revokeObjectURL(url);
}
