import { formatTime } from "../format.js";
import { html } from "../libraries.js";

const SCOPES = [
  ["READ", "Read"],
  ["OPERATE", "Operate"],
  ["ADMIN", "Admin"],
  ["HEARTBEAT", "Heartbeat"],
];

const LIFETIMES = [
  ["90d", "90 days"],
  ["1d", "1 day"],
  ["30d", "30 days"],
  ["365d", "1 year"],
];

const ALLOWANCES = [
  ["networks", "Networks", "CIDR ranges and host names, such as 10.1.0.0/16, *.shop.example.com. Empty allows any."],
  ["ports", "Listener ports", "Such as 6000-6099. Empty allows any that is not reserved."],
  ["directories", "Backup directories", "Empty allows none."],
  ["clientBundles", "Client certificates", "Names of SSL bundles. Empty allows none."],
];

const items = (text = "") => text.split(",").map((item) => item.trim()).filter(Boolean);

function requestOf({ id, scope, labels, expiresIn, ...allow }) {
  return {
    id,
    scopes: [scope],
    clusterLabels: Object.fromEntries(items(labels).map((label) => label.split("=").map((part) => part.trim()))),
    allow: Object.fromEntries(Object.entries(allow).map(([name, text]) => [name, items(text)])),
    expiresIn,
  };
}

export const createToken = {
  label: "Create token",
  path: "/tokens",
  description: "Creates a bearer token for the API, the command line and this console.",
  fields: [
    { name: "id", label: "Name", required: true, dryRunValue: "dry-run", help: "Lowercase letters, digits and hyphens." },
    { name: "scope", label: "Scope", options: SCOPES },
    { name: "expiresIn", label: "Expires in", options: LIFETIMES },
    { name: "labels", label: "Cluster labels (optional)", help: "Such as team=shop. Empty applies to everything." },
    ...ALLOWANCES.map(([name, label, help]) => ({
      name,
      label: `${label} (optional)`,
      help,
      when: ({ scope, labels }) => scope === "ADMIN" && labels.trim() !== "",
    })),
  ].map((field) => ({ ...field, affectsDryRun: true })),
  body: requestOf,
  preview: ({ expiresAt }) => `The token would expire at ${formatTime(expiresAt)}.`,
  outcome: ({ value }) => html`
    <label class="form-label" for="token-value">Copy the token now. It is not shown again.</label>
    <input id="token-value" class="form-control font-monospace" readonly value=${value} @focus=${(event) => event.target.select()} />
  `,
};

export function revokeToken({ id }) {
  return {
    label: "Revoke",
    subject: `token ${id}`,
    method: "DELETE",
    path: `/tokens/${id}`,
    description: "Every gateway and service rejects the token within two seconds. This cannot be undone.",
    destructive: true,
  };
}
