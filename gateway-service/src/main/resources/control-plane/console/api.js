import { authenticatedFetch } from "./credentials.js";

/** Some requests query every agent of a cluster, or list a backup repository. */
const TIMEOUT_MS = 30000;

/** An error response. Any other error from `request` means that no response arrived. */
export class Problem extends Error {
  constructor(status, body) {
    const message = body?.detail ?? body?.title ?? `Rejected with status ${status}.`;
    const fields = (body?.errors ?? [])
      .filter((error) => !message.includes(error.message))
      .map((error) => `${error.field} ${error.message}`);
    super(`${message} ${fields.join("; ")}`.trim());
    this.status = status;
    this.code = body?.code;
  }
}

/**
 * Calls the API and returns the JSON response, or null if there is none.
 *
 * @param path relative to /api/v1
 * @throws Problem if the status is not 2xx
 */
export async function request(method, path, { body, headers = {}, signal } = {}) {
  const response = await authenticatedFetch(`/api/v1${path}`, {
    method,
    headers: { Accept: "application/json", ...(body && { "Content-Type": "application/json" }), ...headers },
    body: body && JSON.stringify(body),
    signal: AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), signal].filter(Boolean)),
  });
  const text = await response.text();
  const json = text && response.headers.get("Content-Type")?.includes("json") ? JSON.parse(text) : null;
  if (!response.ok) {
    throw new Problem(response.status, json);
  }
  return json;
}
