// Who is signed in, and what they may do. This only hides what the API would deny.
import { query } from "./queries.js";
import { stream } from "./status.js";

const RANKS = { READ: 1, OPERATE: 2, ADMIN: 3 };

/** Returns the caller's `name`, `scopes` and `grants`, or undefined until they are known. */
export const caller = () => query("/caller", { intervalMs: 60000 }).data;

/** Returns whether the caller has the scope for everything. Until the caller is known, that is assumed. */
export function hasScope(scope) {
  return caller()?.scopes.some((granted) => RANKS[granted] >= RANKS[scope]) ?? true;
}

/** Returns whether the caller has the scope for the cluster, or without one, for any cluster. */
export function hasScopeFor(scope, clusterId) {
  const labels = stream.status?.clusters.find(({ id }) => id === clusterId)?.labels;
  const selects = ({ clusterLabels }) =>
    !labels || Object.entries(clusterLabels).every(([name, value]) => labels[name] === value);
  return hasScope(scope) || caller().grants.some((grant) => RANKS[grant.scope] >= RANKS[scope] && selects(grant));
}

/** Returns a text such as "ada (admin)" or "bob (read; admin for team=shop)". */
export function describeCaller() {
  const { name, scopes, grants } = caller() ?? {};
  const limited = ({ scope, clusterLabels }) =>
    `${scope.toLowerCase()} for ${Object.entries(clusterLabels).map((label) => label.join("="))}`;
  return name && `${name} (${[...scopes.map((scope) => scope.toLowerCase()).sort(), ...grants.map(limited)].join("; ")})`;
}
