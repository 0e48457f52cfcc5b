import { actionButton } from "../actions/dialog.js";
import { createToken, revokeToken } from "../actions/tokens.js";
import { badge, card, heading, loaded, note, paginated, table } from "../components/widgets.js";
import { formatTime, label } from "../format.js";
import { html } from "../libraries.js";
import { query } from "../queries.js";

const COLUMNS = {
  Token: ({ id }) => id,
  Scopes: ({ scopes }) => scopes.map(label).join(", "),
  Clusters: ({ clusterLabels = {}, allow = {} }) =>
    html`${Object.entries(clusterLabels).map((pair) => pair.join("=")).join(", ") || "All"}
    ${note(Object.values(allow).flat().join(", "))}`,
  Created: ({ createdAt, createdBy }) => html`${formatTime(createdAt)}${note(`by ${createdBy}`)}`,
  Expires: ({ expiresAt, expired }) => (expired ? badge("Expired", "warning") : formatTime(expiresAt)),
  Actions: (token) => actionButton(revokeToken(token)),
};

export function tokensPage({ parameters }) {
  const list = (shown) =>
    table("Tokens", shown, COLUMNS, { whenEmpty: "No token has been created. Configured tokens are not listed." });
  return html`
    ${heading("Tokens", { actions: actionButton(createToken) })}
    ${loaded(query("/tokens?limit=1000"), ({ items }) => card("Stored tokens", paginated(items, parameters, list)))}
  `;
}
