// Obtains access tokens with the authorization code flow and PKCE (RFC 7636). The console never reads a token's claims:
// the API verifies each one, so the ID token is not used.

const PENDING_KEY = "holdfast.login";
const TIMEOUT_MS = 10000;

/** Returns the gateway's `issuer`, `clientId` and `scope`, or null if it has no provider for the console. */
export async function loadProvider() {
  const provider = await fetchJson("/login.json");
  return provider.issuer ? provider : null;
}

/** Leaves the page for the provider, which redirects back with a code. */
export async function startLogin(provider) {
  if (!window.isSecureContext) {
    throw new Error("the console must be opened with HTTPS");
  }
  const metadata = await fetchJson(`${provider.issuer.replace(/\/$/, "")}/.well-known/openid-configuration`);
  const pending = {
    issuer: provider.issuer,
    clientId: provider.clientId,
    tokenEndpoint: metadata.token_endpoint,
    state: randomText(),
    verifier: randomText(),
    route: location.hash,
  };
  const url = new URL(metadata.authorization_endpoint);
  const parameters = {
    response_type: "code",
    client_id: provider.clientId,
    scope: provider.scope,
    redirect_uri: redirectUri(),
    state: pending.state,
    code_challenge: base64Url(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(pending.verifier))),
    code_challenge_method: "S256",
  };
  Object.entries(parameters).forEach(([name, value]) => url.searchParams.set(name, value));
  sessionStorage.setItem(PENDING_KEY, JSON.stringify(pending));
  location.assign(url);
}

export function isLoginResponse() {
  return new URLSearchParams(location.search).has("state");
}

/** Exchanges the code in the address bar for a grant, and restores the route at which the login started. */
export async function finishLogin() {
  const response = new URLSearchParams(location.search);
  const pending = JSON.parse(sessionStorage.getItem(PENDING_KEY));
  sessionStorage.removeItem(PENDING_KEY);
  history.replaceState(null, "", location.pathname + (pending?.route ?? ""));
  // A provider that implements RFC 9207 names itself.
  if (pending?.state !== response.get("state") || (response.get("iss") ?? pending.issuer) !== pending.issuer) {
    throw new Error("the response does not belong to a sign-in from this tab");
  }
  if (response.has("error")) {
    throw new Error(response.get("error_description") ?? response.get("error"));
  }
  const { clientId, tokenEndpoint } = pending;
  return requestGrant(
    { clientId, tokenEndpoint },
    {
      grant_type: "authorization_code",
      code: response.get("code"),
      code_verifier: pending.verifier,
      redirect_uri: redirectUri(),
    },
  );
}

/** Returns the next grant. The provider may invalidate the previous refresh token. */
export function renew(grant) {
  return requestGrant(grant, { grant_type: "refresh_token", refresh_token: grant.refreshToken });
}

/** A grant has the access `token`. One that can be renewed has `renewAt` and `expiresAt`, in epoch milliseconds. */
async function requestGrant(previous, parameters) {
  const body = new URLSearchParams({ client_id: previous.clientId, ...parameters });
  const response = await fetchJson(previous.tokenEndpoint, { method: "POST", body });
  const refreshToken = response.refresh_token ?? previous.refreshToken;
  const lifetime = refreshToken && response.expires_in * 1000;
  const after = (share) => (lifetime ? Date.now() + share * lifetime : undefined);
  return { ...previous, token: response.access_token, refreshToken, renewAt: after(0.75), expiresAt: after(0.95) };
}

async function fetchJson(url, options = {}) {
  const response = await fetch(url, { ...options, signal: AbortSignal.timeout(TIMEOUT_MS) }).catch((cause) => {
    throw new Error(`${url} is unreachable, or does not allow requests from ${location.origin}`, { cause });
  });
  const json = response.headers.get("Content-Type")?.includes("json") ? await response.json() : null;
  if (!response.ok || !json) {
    throw new Error(json?.error_description ?? json?.error ?? `${url} returned status ${response.status}`);
  }
  return json;
}

function redirectUri() {
  return `${location.origin}/`;
}

function randomText() {
  return base64Url(crypto.getRandomValues(new Uint8Array(32)));
}

function base64Url(bytes) {
  return btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}
