import { html, nothing } from "../libraries.js";
import { declaration } from "./declaration.js";
import { card, empty, loaded, table } from "./widgets.js";

const OPTIONS = ["order", "rateLimit", "retries", "streamIdleTimeout", "cors", "allowHttp", "response", "fallback"];

const COLUMNS = {
  Route: ({ id, host, pathPrefix }) => html`${host}${pathPrefix}${id ? ` (${id})` : nothing}`,
  Predicates: (route) => rules(route.predicates),
  Filters: (route) => rules(route.filters),
  Options: (route) => OPTIONS.filter((option) => route[option]).join(", "),
};

/** Lists the declared routes of a cluster. */
export function routesCard(cluster) {
  const body = loaded(declaration(cluster), ({ spec: { routes } }) =>
    routes.length === 0
      ? empty("None. Gateways route no HTTP requests to this cluster.")
      : table("Routes", routes, COLUMNS, { key: (route) => routes.indexOf(route) }),
  );
  return card("Routes", body);
}

function rules(declared) {
  const format = (rule) => (typeof rule === "string" ? rule : `${rule.name} ${JSON.stringify(rule.args)}`);
  return declared.map((rule) => html`<div class="font-monospace text-break">${format(rule)}</div>`);
}
