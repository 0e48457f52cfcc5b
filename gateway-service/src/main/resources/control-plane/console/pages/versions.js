import { ago, badge, card, heading, loaded, notice, paginated, table } from "../components/widgets.js";
import { label } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";

const TONES = { RUNNING: "success", UNREACHABLE: "danger" };

const COLUMNS = {
  Process: ({ id }) => html`<span class="text-break">${id}</span>`,
  Component: ({ component }) => component,
  Version: ({ version }) => version ?? "Unknown",
  State: ({ state }) => badge(label(state), TONES[state] ?? "warning"),
  Observed: ({ observedAt }) => observedAt && ago(observedAt),
};

const isConfirmed = ({ state, version }) => state === "RUNNING" && version !== undefined;

export function versionsPage({ parameters }) {
  const result = query("/processes", { intervalMs: 10000 });
  return html`${heading("Versions")} ${loaded(result, (data) => content(data, parameters))}`;
}

function content({ versions, processes }, parameters) {
  const unconfirmed = processes.filter((process) => !isConfirmed(process));
  const rows = [...unconfirmed, ...processes.filter(isConfirmed)];
  const warnings = [
    versions.length > 1 && `Mixed versions are running: ${versions.join(", ")}.`,
    unconfirmed.length > 0 && `The version is not confirmed for ${unconfirmed.length} of ${rows.length} processes.`,
  ].filter(Boolean);
  const list = (shown) => table("Processes", shown, COLUMNS, { key: ({ component, id }) => `${component} ${id}` });
  return html`
    ${warnings.length > 0
      ? warnings.map((text) => notice("warning", text))
      : notice("success", `All processes run version ${versions[0]}.`)}
    ${card("Processes", paginated(rows, parameters, list))}
  `;
}
