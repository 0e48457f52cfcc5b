// The dialog through which every change is made. It submits only a request whose dry run has passed.
//
// An action is an object with:
//   label, subject   the button's text, and the name of the resource
//   description      what will happen
//   path, method     the request; the method defaults to POST
//   query(values)    the query parameters, as an object
//   headers          additional request headers
//   fields           inputs, see fields.js
//   body(values)     the request body; defaults to the values of the fields
//   preview(result)  describes the response to the dry run; its second argument is the request body
//   next(result)     the route that shows the progress
//   outcome(result)  what the dialog shows instead of closing
//   failure(result)  the error that a successful response reports, if any
//   destructive      whether data can be lost; a boolean, or a function of the values

import { Problem, request } from "../api.js";
import { hasScope, hasScopeFor } from "../caller.js";
import { html, keyed, nothing, repeat } from "../libraries.js";
import { reloadQueries } from "../queries.js";
import { requestRender } from "../rendering.js";
import { initialValues, renderField, requestValues } from "./fields.js";

/** Waits for the user to stop typing. */
const DRY_RUN_DELAY_MS = 300;

/** The state of the open dialog, or null. */
let current = null;

/** Follows RequiredScope, which the API applies. */
function requiredScope({ method, path }) {
  const deletesData = method === "DELETE" && !path.startsWith("/silences/");
  return deletesData || /^\/(restores|clusters\/[^/]+\/upgrades)/.test(path) ? "ADMIN" : "OPERATE";
}

export function actionButton(action) {
  if (action.path.startsWith("/tokens") && !hasScope("ADMIN")) {
    return nothing;
  }
  if (!hasScopeFor(requiredScope(action), /^\/clusters\/([^/]+)/.exec(action.path)?.[1])) {
    return nothing;
  }
  return html`
    <button
      type="button"
      class="btn btn-sm btn-default"
      aria-haspopup="dialog"
      aria-label=${action.subject ? `${action.label}, ${action.subject}` : nothing}
      @click=${(event) => openDialog(action, event.currentTarget)}
    >
      ${action.label}…
    </button>
  `;
}

/** Actions that replace each other share a `key`, so that their button keeps the focus. */
export function actionButtons(actions) {
  return repeat(actions.filter(Boolean), (action) => action.key ?? action.label, actionButton);
}

function openDialog(action, opener) {
  current = { action: { method: "POST", fields: [], ...action }, opener, values: initialValues(action.fields ?? []) };
  scheduleDryRun(current, 0);
  // Runs after the render that the dry run has requested.
  requestAnimationFrame(() => current && document.getElementById("action").showModal());
}

export function closeDialog() {
  const opener = current?.opener;
  clearTimeout(current?.timer);
  current = null;
  document.getElementById("action")?.close();
  if (opener) {
    (opener.isConnected ? opener : document.getElementById("main")).focus();
  }
  requestRender();
}

function requestBody({ action, values }, dryRun) {
  const entered = requestValues(action.fields, values, dryRun);
  if (action.body) {
    return action.body(entered);
  }
  return action.fields.length > 0 ? entered : undefined;
}

function requestTarget({ action, values }, dryRun) {
  const query = new URLSearchParams({ ...action.query?.(values), ...(dryRun && { dryRun }) }).toString();
  return query ? `${action.path}${action.path.includes("?") ? "&" : "?"}${query}` : action.path;
}

function scheduleDryRun(state, delay) {
  const dryRun = { pending: true };
  clearTimeout(state.timer);
  Object.assign(state, { dryRun, error: "", timer: setTimeout(() => runDryRun(state, dryRun), delay) });
  requestRender();
}

/** A response to an earlier dry run changes only its own `dryRun`, which is no longer shown. */
async function runDryRun(state, dryRun) {
  const { method, headers, preview } = state.action;
  try {
    const body = requestBody(state, true);
    const result = await request(method, requestTarget(state, true), { body, headers });
    Object.assign(dryRun, { preview: preview?.(result, body), passed: true });
  } catch (error) {
    dryRun.error = error instanceof Problem ? error.message : `Could not perform the dry run: ${error.message}.`;
  }
  dryRun.pending = false;
  requestRender();
}

async function submit(state) {
  const { method, headers, next, failure, outcome } = state.action;
  // A retry after an unknown outcome repeats the key and the body, so that the request takes effect only once.
  const values = JSON.stringify(state.values);
  if (state.attempt?.values !== values) {
    state.attempt = {
      values,
      body: requestBody(state, false),
      headers: { ...headers, "Idempotency-Key": newIdempotencyKey() },
    };
  }
  Object.assign(state, { submitting: true, error: "" });
  requestRender();
  try {
    const result = await request(method, requestTarget(state, false), state.attempt);
    if (failure?.(result)) {
      Object.assign(state, { attempt: null, error: failure(result) });
    } else if (outcome) {
      state.outcome = outcome(result);
      requestRender();
      requestAnimationFrame(() => document.querySelector("#action input")?.focus());
    } else if (state === current) {
      closeDialog();
      if (next) {
        location.hash = next(result);
      }
    }
  } catch (error) {
    if (error instanceof Problem && error.status < 500) {
      Object.assign(state, { attempt: null, error: error.message });
    } else {
      const cause = error instanceof Problem ? error.message : `No response (${error.message}).`;
      state.error = `${cause} The request may have been executed. It is safe to retry.`;
    }
  }
  state.submitting = false;
  reloadQueries();
}

/** Avoids crypto.randomUUID, which is available only over HTTPS or on localhost. */
function newIdempotencyKey() {
  return [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

export function actionDialog() {
  return html`
    <dialog id="action" class="card shadow" aria-labelledby="action-title" @cancel=${closeDialog}>
      ${current ? keyed(current, current.outcome ? outcomeOf(current) : form(current)) : nothing}
    </dialog>
  `;
}

function outcomeOf({ action, outcome }) {
  return html`
    <div class="card-body">
      <h2 id="action-title" class="fs-5">${action.label}</h2>
      <div class="mb-3">${outcome}</div>
      <div class="text-end"><button type="button" class="btn btn-primary" @click=${closeDialog}>Close</button></div>
    </div>
  `;
}

function form(state) {
  const { action, values, dryRun, submitting } = state;
  const onInput = (field, value) => {
    values[field.name] = value;
    if (field.affectsDryRun) {
      scheduleDryRun(state, DRY_RUN_DELAY_MS);
    }
  };
  const onSubmit = (event) => {
    event.preventDefault();
    if (state.dryRun.passed && !state.submitting) {
      submit(state);
    }
  };
  const error = state.error || dryRun.error;
  const isDestructive = typeof action.destructive === "function" ? action.destructive(values) : action.destructive;
  return html`
    <form class="card-body" autocomplete="off" @submit=${onSubmit}>
      <h2 id="action-title" class="fs-5">${action.label}${action.subject ? `: ${action.subject}` : ""}</h2>
      <p>${action.description}</p>
      ${action.fields.map((field) => renderField(field, values, onInput))}
      <div role="status">
        ${submitting ? html`<p>Waiting for the response…</p>` : dryRunResult(dryRun)}
      </div>
      <div role="alert">
        ${error ? html`<div class="alert alert-danger py-2">${error}</div>` : nothing}
      </div>
      <div class="d-flex flex-wrap justify-content-end gap-2">
        <button type="button" class="btn btn-default" @click=${closeDialog}>Close</button>
        ${
          dryRun.error
            ? html`
                <button type="button" class="btn btn-default" @click=${() => scheduleDryRun(state, 0)}>
                  Repeat dry run
                </button>
              `
            : nothing
        }
        <button class="btn ${isDestructive ? "btn-danger" : "btn-primary"}" ?disabled=${!dryRun.passed}>
          ${action.label}
        </button>
      </div>
    </form>
  `;
}

function dryRunResult({ pending, passed, preview }) {
  if (pending) {
    return html`<div class="alert alert-secondary py-2">Performing a dry run…</div>`;
  }
  return passed
    ? html`
        <div class="alert alert-info py-2">
          <strong>Dry run passed.</strong>
          ${preview}
        </div>
      `
    : nothing;
}
