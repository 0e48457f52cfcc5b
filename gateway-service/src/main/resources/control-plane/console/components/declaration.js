// What a cluster's declaration says: the document itself, and the endpoints of a database.

import { guard, html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { card, loaded, note, table } from "./widgets.js";

/** The response also lists every node, and a change of the state reloads it in any case. */
export const declaration = (id) => query(`/clusters/${id}`, { intervalMs: 60000 });

/** The status tells the type of a cluster only once it has a primary. */
export const isDatabase = ({ id, primary }) =>
  primary ? Boolean(primary.guaranteed) : declaration(id).data?.spec.type === "POSTGRESQL";

export function declarationCard(id) {
  const body = loaded(
    declaration(id),
    ({ spec, version }) => html`
      <details>
        <summary>Version ${version}, with defaults filled in and secrets masked</summary>
        <pre class="listing" tabindex="0">${guard([spec], () => toYaml(spec).join("\n"))}</pre>
      </details>
      ${note(html`To change it, edit your manifest and run <code>holdfast apply</code>.`)}
    `,
  );
  return card("Declaration", body);
}

/** Words that no YAML parser reads as another type. Other text is quoted. */
const PLAIN = /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z/][\w./-]*$/i;

const scalar = (value) => (typeof value === "string" && PLAIN.test(value) ? value : JSON.stringify(value));
const isNested = (value) => typeof value === "object" && value !== null && Object.keys(value).length > 0;

/** Returns the lines of a value. */
function toYaml(value) {
  if (!isNested(value)) {
    return [scalar(value)];
  }
  if (Array.isArray(value)) {
    return value.flatMap((item) => toYaml(item).map((line, index) => (index === 0 ? "- " : "  ") + line));
  }
  return Object.entries(value).flatMap(([key, item]) =>
    isNested(item) ? [`${scalar(key)}:`, ...toYaml(item).map((line) => `  ${line}`)] : `${scalar(key)}: ${scalar(item)}`,
  );
}

export function connectCard({ id, members }) {
  const body = loaded(declaration(id), ({ spec: { listeners = {}, databases = {}, publish = {} } }) => {
    const [database, { owner = "USER" }] = Object.entries(databases)[0] ?? ["postgres", {}];
    const [path, user] = [database, owner].map(encodeURIComponent);
    const gateway = (name, port) => port && { name, hosts: `${location.hostname}:${port}` };
    const endpoints = [
      gateway("Read-write", listeners.readWrite) ?? { name: "Read-write", hosts: members.map(({ address }) => address) },
      gateway("Read-only", listeners.readOnly),
    ].filter(Boolean);
    const code = (text) => html`<code class="connection-string">${text}</code>`;
    // With several hosts, the driver must find the primary.
    const option = (hosts, text) => (Array.isArray(hosts) ? text : "");
    const columns = {
      Endpoint: ({ name }) => html`<span class="text-nowrap">${name}</span>`,
      libpq: ({ hosts }) => code(`postgresql://${user}@${hosts}/${path}${option(hosts, "?target_session_attrs=read-write")}`),
      JDBC: ({ hosts }) => code(`jdbc:postgresql://${hosts}/${path}?user=${user}${option(hosts, "&targetServerType=primary")}`),
    };
    return html`
      ${table("Endpoints", endpoints, columns, { key: ({ name }) => name })}
      ${note(
        listeners.readWrite
          ? `Every gateway opens these ports. If clients reach the gateways under another name than this console, use
            that name. The read-only port leads to the standbys.`
          : "The cluster declares no read-write listener, so clients connect to the nodes.",
      )}
      ${note("Log in with the role's password, which the console does not show. The quickstart prints its own.")}
      ${publish.dns?.primary ? note(`The primary is also published in DNS as ${publish.dns.primary}`) : nothing}
      ${publish.kubernetes?.primary ? note(`The primary is also the Service ${publish.kubernetes.primary}.`) : nothing}
    `;
  });
  return card("Connect", body);
}
