// The only module that knows how requests are authenticated. The token is kept in this tab's session storage.

import { html, nothing } from "./libraries.js";
import { finishLogin, isLoginResponse, loadProvider, renew, startLogin } from "./oidc.js";
import { requestRender } from "./rendering.js";

const STORAGE_KEY = "holdfast.grant";
const RENEWAL_RETRY_MS = 10000;
/** A token must be valid in an HTTP header. */
const TOKEN_SYNTAX = /^[\x21-\x7e]+$/;

/** `grant` has the token. `accepted` tells an expired token from one that was never valid. Null while signed out. */
let session = null;
let provider = null;
let error = "";
let onChange = null;

/** Restores the session, and calls the listener now and after every sign-in and sign-out. */
export function watchCredentials(listener) {
  onChange = listener;
  window.addEventListener("hashchange", signInFromUrl);
  loadProvider()
    .then((found) => (provider = found))
    .catch((failure) => console.warn("Cannot load the sign-in settings:", failure.message))
    .finally(requestRender);
  if (isLoginResponse()) {
    finishLogin().then(signIn, reportLoginFailure);
  } else if (!signInFromUrl()) {
    const grant = JSON.parse(sessionStorage.getItem(STORAGE_KEY));
    session = grant ? { grant, accepted: true } : null;
    onChange();
  }
}

/** Signs in with /#token=TOKEN, and removes the token from the address bar and the history. */
function signInFromUrl() {
  const token = new URLSearchParams(location.hash.slice(1)).get("token");
  if (token === null) {
    return false;
  }
  history.replaceState(null, "", location.pathname + location.search);
  signIn({ token });
  return true;
}

function reportLoginFailure(failure) {
  signOut(`Single sign-on failed: ${failure.message}.`);
}

function signIn(grant) {
  if (!TOKEN_SYNTAX.test(grant.token)) {
    signOut("A token must contain only printable ASCII characters and no spaces.");
    return;
  }
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(grant));
  session = { grant, accepted: false };
  error = "";
  onChange();
}

/** @param reason shown on the sign-in page */
export function signOut(reason = "") {
  sessionStorage.removeItem(STORAGE_KEY);
  session = null;
  error = reason;
  onChange();
}

export function isSignedIn() {
  return session !== null;
}

/** Requests share one renewal, and wait for it only if the token has expired. The provider may be down. */
async function renewIfDue(used) {
  if (used.grant.renewAt <= Date.now()) {
    used.renewal ??= renew(used.grant)
      .catch((failure) => {
        console.warn("Cannot renew the token:", failure.message);
        return { ...used.grant, renewAt: Date.now() + RENEWAL_RETRY_MS };
      })
      .then((grant) => {
        Object.assign(used, { grant, renewal: null });
        if (used === session) {
          sessionStorage.setItem(STORAGE_KEY, JSON.stringify(grant));
        }
      });
  }
  if (used.grant.expiresAt <= Date.now()) {
    await used.renewal;
  }
}

/** Like fetch, with the credentials added. Status 401 signs out and keeps the route, so that sign-in returns to it. */
export async function authenticatedFetch(path, options) {
  const used = session;
  await renewIfDue(used);
  const headers = { ...options.headers, Authorization: `Bearer ${used.grant.token}` };
  const response = await fetch(path, { ...options, headers, cache: "no-store" });
  used.accepted ||= response.ok;
  if (response.status === 401 && used === session) {
    signOut(
      used.accepted ? "The token has expired or was revoked. Sign in again to continue." : "The token is not valid.",
    );
  }
  return response;
}

export function signInPage() {
  const submit = (event) => {
    event.preventDefault();
    const token = event.target.elements.token.value.trim();
    event.target.reset();
    signIn({ token });
  };
  const singleSignOn = html`
    <button type="button" class="btn btn-primary mb-3" @click=${() => startLogin(provider).catch(reportLoginFailure)}>
      Use single sign-on
    </button>
  `;
  return html`
    <form class="card card-body sign-in" autocomplete="off" @submit=${submit}>
      <h1>Sign in</h1>
      ${provider ? singleSignOn : nothing}
      <p>
        Enter a token with the
        <code>read</code>
        scope. It is stored in this browser tab until the tab is closed.
      </p>
      <label class="form-label" for="token">Access token</label>
      <div class="input-group">
        <input
          id="token"
          class="form-control"
          type="password"
          required
          autocomplete="off"
          aria-describedby="token-error"
        />
        <button class="btn btn-primary">Sign in</button>
      </div>
      <p id="token-error" class="text-danger-emphasis mt-2 mb-0" role="alert">${error}</p>
    </form>
  `;
}
