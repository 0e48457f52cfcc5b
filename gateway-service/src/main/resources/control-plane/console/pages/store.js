import { actionButtons } from "../actions/dialog.js";
import { storeSwitchover } from "../actions/failovers.js";
import { ago, badge, card, empty, facts, heading, loaded, notice, stateBadge, table } from "../components/widgets.js";
import { label } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";

export function storePage() {
  const result = query("/store", { intervalMs: 2000 });
  const store = result.data;
  const header = store?.primary && { state: stateBadge(store.phase), actions: actionButtons([storeSwitchover(store)]) };
  return html`${heading("Store", header)} ${loaded(result, () => (store.managed ? cluster(store) : unmanaged(store)))}`;
}

function unmanaged({ problems }) {
  const text = `The store is external or a single server, so Holdfast does not fail it over. While it is down, traffic
    continues, but no primary is replaced.`;
  return html`${problems.map((problem) => notice("danger", problem))}${card("Summary", empty(text))}`;
}

function cluster({ primary, epoch, recordLocation, blocked, problems, nodes, events }) {
  const nodeColumns = {
    Node: ({ id }) => id,
    State: ({ state }) => badge(label(state), state === "RUNNING" ? "success" : "danger"),
    Role: ({ role }) => role && label(role),
    "Streams from": ({ upstream }) => upstream,
    "Flush LSN": ({ position }) => position?.flushed,
    Location: ({ region, zone }) => `${region} / ${zone}`,
  };
  const eventColumns = { Time: ({ at }) => ago(at), Event: ({ message }) => message, Actor: ({ actor }) => actor };
  return html`
    ${blocked && notice("danger", `Failover of the store is blocked: ${blocked.reason}.`)}
    ${problems.map((problem) => notice("warning", `The store is not redundant: ${problem}.`))}
    ${card("Summary", facts({ Primary: primary, Epoch: epoch, "Primary record": recordLocation }))}
    ${card("Nodes", table("Store nodes", nodes, nodeColumns))}
    ${card("Recent decisions", table("Store decisions", events.toReversed(), eventColumns, { key: ({ at }) => at }))}
  `;
}
