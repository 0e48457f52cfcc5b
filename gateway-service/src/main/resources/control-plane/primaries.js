"use strict";

// Shows the primaries of active-passive clusters, their operator actions, and the spares of N+1 clusters. Load this
// file before status.js, whose helpers it calls at run time.

const FAILOVERS_SHOWN = 3;
/** The limit covers all clusters. It is high so that a flapping cluster does not crowd out the reports of the others. */
const FAILOVERS_LIMIT = 100;
/** The server queries the agents before it responds, for up to two seconds each. */
const RESPONSE_TIMEOUT_MS = 15000;
const FAILOVERS_RETRY_MS = 5000;
const READINESS_INTERVAL_MS = 5000;

// Actions -------------------------------------------------------------------------------------------------------------

/**
 * Operator actions. Each has a button `label`, and a `description` that is shown before confirmation.
 *
 * - `path` is relative to the cluster, or to /api/v1 if `global` is set. For other resources, `buildPath` returns it.
 * - `requiresBody` sends a JSON body even if it is empty.
 * - `describeDryRun` formats the response to a dry run.
 * - `reason` is "optional", "required" or absent.
 * - `target` lets the operator select the new primary.
 */
const ACTIONS = {
  switchover: {
    label: "Switch over",
    path: "/switchover",
    target: true,
    reason: "optional",
    epoch: true,
    description: ({ id, primary }) =>
      (primary.guaranteed
        ? primary.primary + " is shut down cleanly, and a standby is promoted after it has received all WAL. No data is lost."
        : "The hooks of " + id + " fence " + primary.primary + " gracefully and promote another node.") +
      " Sessions on " + primary.primary + " are closed, and writes pause until the new primary is ready, usually for a few seconds.",
  },
  failover: {
    label: "Fail over",
    path: "/failover",
    target: true,
    reason: "optional",
    epoch: true,
    description: ({ id, primary }) =>
      "Use this for an unhealthy primary. For a healthy primary, switch over instead. " + describeFailover(id, primary) + " Sessions on the old primary are closed.",
  },
  pause: {
    label: "Pause failover",
    path: "/failover/pause",
    reason: "required",
    description: ({ id }) =>
      "If the primary of " + id + " fails, it is not replaced until you resume automatic failover or fail over manually. The pause does not expire.",
  },
  resume: {
    label: "Resume failover",
    path: "/failover/resume",
    description: ({ id }) => "If the primary of " + id + " fails, it is replaced automatically.",
  },
  acknowledge: {
    label: "Acknowledge flapping",
    path: "/failover/acknowledge",
    description: ({ id }) =>
      "Confirms that you have investigated the repeated failovers of " + id + ". The next automatic failover may start immediately.",
  },
  unschedule: {
    label: "Cancel switchover",
    path: "/switchover/cancel",
    description: ({ primary }) => "The scheduled switchover is canceled, and " + primary.primary + " remains primary.",
  },
  resumeGlobal: {
    label: "Resume globally",
    path: "/failovers/resume",
    global: true,
    description: () => "Automatic failover resumes in all clusters that are not paused individually.",
  },
};

/** Describes the effect of a failover on this primary. */
function describeFailover(id, primary) {
  if (!primary.guaranteed) {
    return "The hooks of " + id + " fence " + primary.primary + " and promote another node.";
  }
  return primary.guaranteed.required > 0
    ? primary.primary + " is fenced by its standbys. A standby is promoted only if it is proven to have every acknowledged write."
    : "The standby with the highest flush LSN is promoted. Writes that it has not received from " + primary.primary + " are lost.";
}

function actionsFor(primary) {
  const offered = ["switchover", "failover", primary.paused ? "resume" : "pause"];
  if (primary.scheduled) {
    offered.push("unschedule");
  }
  if (primary.blocked && primary.blocked.code === "FLAPPING") {
    offered.push("acknowledge");
  }
  return offered;
}

function actionButton(action) {
  const button = element("button", "plain-button");
  button.type = "button";
  button.setAttribute("aria-haspopup", "dialog");
  setText(button, ACTIONS[action].label + "…");
  return button;
}

// Status --------------------------------------------------------------------------------------------------------------

function newPrimary() {
  const section = element("div", "primary");
  const who = element("p", "who");
  who.append(element("span", "state"), element("span", "text"));
  const actions = element("div", "actions");
  const historySection = element("div", "past");
  historySection.append(element("h4", "", "Recent failovers"), element("ol", "failovers"));
  section.append(who, element("p", "soft holders"), element("p", "soft readiness"), element("div", "matters"), actions, historySection);
  return section;
}

const PHASES = {
  STEADY: { shape: "serving", tone: "good", text: "Steady" },
  SUSPECTED: { shape: "unknown", tone: "warn", text: "Suspected" },
  BLOCKED: { shape: "unhealthy", tone: "bad", text: "Blocked" },
};

function renderPrimary(section, cluster) {
  section.hidden = !cluster.primary;
  if (!cluster.primary) {
    return;
  }
  const primary = cluster.primary;
  const phase = PHASES[primary.phase] || {
    shape: "joining",
    tone: "info",
    text: primary.phase.charAt(0) + primary.phase.slice(1).toLowerCase(),
  };
  showState(section.querySelector(".state"), phase);
  // STEADY needs no description, and BLOCKED shows the more specific reason instead.
  const phaseDescription = ["STEADY", "BLOCKED"].includes(primary.phase) ? "" : ": " + primary.phaseDescription;
  setText(section.querySelector(".text"), primary.primary + " is primary in epoch " + primary.epoch + phaseDescription);
  setText(section.querySelector(".holders"), describeGuarantee(primary));
  const current = currentReadiness(cluster);
  setText(section.querySelector(".readiness"), current ? current.summary : "");
  const notices = primaryNotices(primary).concat(current ? readinessNotices(current) : []);
  reconcile(section.querySelector(".matters"), notices, (notice) => notice.id, newClusterNotice, renderClusterNotice);
  reconcile(
    section.querySelector(".actions"),
    actionsFor(primary),
    // Pause and resume share one button, so that it keeps the focus after use.
    (action) => (action === "resume" ? "pause" : action),
    () => element("span"),
    (container, action) => renderAction(container, action, cluster),
  );
  renderFailovers(section.querySelector(".past"), cluster.id);
}

function renderAction(container, action, cluster) {
  if (!container.firstChild) {
    container.append(actionButton(action));
  }
  const button = container.firstChild;
  setText(button, ACTIONS[action].label + "…");
  button.setAttribute("aria-label", ACTIONS[action].label + ", " + cluster.id);
  button.onclick = () => openAction(action, cluster, button);
}

/** Describes which standbys are guaranteed to have every acknowledged write. */
function describeGuarantee(primary) {
  if (!primary.guaranteed) {
    return "";
  }
  const { required, standbys } = primary.guaranteed;
  if (required === 0) {
    return "No standby is guaranteed to have every acknowledged write.";
  }
  const names = [...standbys].sort().join(", ");
  return required === standbys.length
    ? "Every acknowledged write is also on " + names + "."
    : "Every acknowledged write is also on at least " + required + " of " + names + ".";
}

/** Returns the notices for a primary, most urgent first. */
function primaryNotices(primary) {
  const notices = [];
  if (primary.blocked) {
    notices.push({
      id: "blocked",
      tone: "bad",
      text: "Failover blocked: " + primary.blocked.reason + " (" + primary.blocked.code + ").",
      detail: primary.blocked.remedy,
    });
  }
  if (primary.paused) {
    notices.push({ id: "paused", text: "Automatic failover is paused for this cluster " + describePause(primary.paused) });
  }
  if (primary.scheduled) {
    const planned = primary.scheduled;
    notices.push({
      id: "scheduled",
      tone: "info",
      text:
        "Switchover from " + planned.from + " to " + (planned.target || "the best standby") + " at " +
        new Date(planned.at).toLocaleString() + ", scheduled by " + planned.by + (planned.reason ? ": " + planned.reason : "") + ".",
    });
  }
  if (primary.durabilityRisks.length > 0) {
    notices.push({
      id: "durability",
      text: "A failover could lose acknowledged writes. " + primary.durabilityRisks.join(". ") + ".",
    });
  }
  if (primary.pendingDataLossChecks.length > 0) {
    notices.push({
      id: "losses",
      text: "Possible data loss on " + primary.pendingDataLossChecks.join(", ") + ". The loss is measured when the former primary returns.",
    });
  }
  return notices;
}

/** Formats the author, time and reason of a pause, as the end of a sentence. */
function describePause(pause) {
  return "by " + pause.by + " since " + new Date(pause.since).toLocaleString() + ": " + pause.reason;
}

function newClusterNotice() {
  const line = element("p", "notice");
  line.append(element("span", "text"), element("span", "more"));
  return line;
}

function renderClusterNotice(line, notice) {
  line.classList.toggle("bad", notice.tone === "bad");
  line.classList.toggle("info", notice.tone === "info");
  setText(line.querySelector(".text"), notice.text);
  setText(line.querySelector(".more"), notice.detail ? " " + notice.detail : "");
}

// Failover readiness --------------------------------------------------------------------------------------------------

/** `byCluster` holds the last response for each cluster, with the epoch in which it was requested. */
const readiness = { byCluster: new Map(), polling: false };

/** Conditions that `primaryNotices` already shows. */
const SHOWN_ELSEWHERE = ["PAUSED", "DURABILITY_WEAKENED"];

/** Returns null during a failover, when the phase is more informative, and for a response about a former primary. */
function currentReadiness({ id, primary }) {
  const last = readiness.byCluster.get(id);
  return last && last.epoch === primary.epoch && primary.phase === "STEADY" ? last.body : null;
}

function readinessNotices({ conditions }) {
  return conditions
    .filter(({ type }) => !SHOWN_ELSEWHERE.includes(type))
    .map(({ type, node, blocking, reason, remedy }) => ({
      id: type + "/" + (node || ""),
      tone: blocking ? "bad" : "",
      text: reason + ".",
      detail: remedy,
    }));
}

/** Polls the PostgreSQL clusters one at a time until the user signs out. */
async function pollReadiness() {
  if (readiness.polling) {
    return;
  }
  readiness.polling = true;
  while (session.status) {
    for (const cluster of session.status.clusters.filter(({ primary }) => primary && primary.guaranteed)) {
      await readReadiness(cluster);
    }
    rerender();
    await new Promise((resolve) => setTimeout(resolve, READINESS_INTERVAL_MS));
  }
  readiness.byCluster.clear();
  readiness.polling = false;
}

async function readReadiness({ id, primary }) {
  try {
    const response = await apiRequest("GET", "/api/v1/clusters/" + encodeURIComponent(id) + "/readiness", session.token);
    if (!response.ok) {
      throw new Error("status " + response.status);
    }
    readiness.byCluster.set(id, { epoch: primary.epoch, body: response.body });
  } catch (failure) {
    console.info("Could not read the failover readiness of " + id + ":", failure.message);
    readiness.byCluster.delete(id);
  }
}

// Spares --------------------------------------------------------------------------------------------------------------

function newSpares() {
  const section = element("div", "primary spares");
  const historySection = element("div", "past");
  historySection.append(element("h4", "", "Recent activations"), element("ol", "failovers"));
  section.append(element("div", "matters"), historySection);
  return section;
}

function renderSpares(section, cluster) {
  if (!cluster.spares) {
    section.hidden = true;
    return;
  }
  const notices = spareNotices(cluster.spares);
  const historySection = section.querySelector(".past");
  reconcile(section.querySelector(".matters"), notices, (notice) => notice.id, newClusterNotice, renderClusterNotice);
  renderFailovers(historySection, cluster.id);
  section.hidden = notices.length === 0 && historySection.hidden;
}

/** Returns the notices for the spares of a cluster, most urgent first. */
function spareNotices(spares) {
  const notices = [];
  if (spares.shortfall > 0) {
    notices.push({ id: "shortfall", tone: "bad", text: "Short of " + plural(spares.shortfall, "node", "nodes") + ", and no spare is available." });
  }
  for (const { spare, replacedNode, blocked } of spares.activating) {
    notices.push({
      id: "activating-" + spare,
      tone: blocked ? "bad" : "info",
      text: spare + " is being activated" + inPlaceOf(replacedNode) + (blocked ? ", but is blocked: " + blocked : "") + ".",
    });
  }
  if (spares.paused) {
    notices.push({ id: "paused", text: "Automatic activation and release of spares is paused " + describePause(spares.paused) });
  }
  for (const { spare, replacedNode, since } of spares.active) {
    notices.push({ id: "active-" + spare, tone: "info", text: spare + " has been active" + inPlaceOf(replacedNode) + " since " + new Date(since).toLocaleString() + "." });
  }
  return notices;
}

function inPlaceOf(replacedNode) {
  return replacedNode ? " in place of " + replacedNode : "";
}

// Failover history ----------------------------------------------------------------------------------------------------

const failovers = { reports: null, fingerprint: "", reading: false, retryTimer: null };

/** Reloads the failover reports if a primary or spare has changed since they were last read. */
function refreshFailoversIfChanged(clusters) {
  const fingerprint = JSON.stringify(
    clusters
      .filter((cluster) => cluster.primary || (cluster.spares && cluster.spares.epoch > 0))
      .map(({ id, primary, spares }) =>
        primary ? [id, primary.epoch, primary.phase, primary.pendingDataLossChecks] : [id, spares.epoch, spares.activating],
      ),
  );
  if (fingerprint !== "[]" && fingerprint !== failovers.fingerprint && !failovers.reading && !failovers.retryTimer) {
    readFailovers(fingerprint);
  }
}

async function readFailovers(fingerprint) {
  const token = session.token;
  failovers.reading = true;
  try {
    const response = await apiRequest("GET", "/api/v1/failovers?limit=" + FAILOVERS_LIMIT, token);
    if (!response.ok) {
      throw new Error("status " + response.status);
    }
    if (token === session.token) {
      failovers.reports = response.body.items;
      failovers.fingerprint = fingerprint;
    }
  } catch (failure) {
    console.info("Could not read the failover history:", failure.message);
    failovers.retryTimer = setTimeout(() => {
      failovers.retryTimer = null;
      rerender();
    }, FAILOVERS_RETRY_MS);
  } finally {
    failovers.reading = false;
  }
  rerender();
}

function resetFailovers() {
  clearTimeout(failovers.retryTimer);
  Object.assign(failovers, { reports: null, fingerprint: "", retryTimer: null });
}

function renderFailovers(historySection, cluster) {
  const reports = (failovers.reports || []).filter((report) => report.cluster === cluster).slice(0, FAILOVERS_SHOWN);
  historySection.hidden = reports.length === 0;
  reconcile(historySection.querySelector("ol"), reports, (report) => report.id, newFailover, renderFailover);
}

function newFailover() {
  const line = element("li");
  const about = element("span", "soft");
  const time = element("time");
  time.dataset.suffix = " ago";
  about.append(time, element("span", "came"));
  line.append(element("span", "what"), about);
  return line;
}

const KINDS = { AUTOMATIC_FAILOVER: "Automatic failover", MANUAL_FAILOVER: "Manual failover", SWITCHOVER: "Switchover" };

function renderFailover(line, report) {
  setText(line.querySelector(".what"), failoverTitle(report));
  setTime(line.querySelector("time"), report.startedAt);
  const details = [];
  if (report.state !== "COMPLETED") {
    details.push(enumLabel(report.state));
  }
  if (report.outage) {
    details.push("write outage: " + formatApiDuration(report.outage));
  }
  if (report.dataLossSummary) {
    details.push("data loss: " + report.dataLossSummary);
  }
  setText(line.querySelector(".came"), details.map((part) => " · " + part).join(""));
}

function failoverTitle({ kind, formerPrimary, primary }) {
  if (kind === "SPARE_ACTIVATION") {
    return "Spare" + (primary ? " " + primary : "") + inPlaceOf(formerPrimary);
  }
  return (KINDS[kind] || kind) + " from " + formerPrimary + (primary ? " to " + primary : "");
}

/** Formats an API duration, such as 1200ms, 3s or PT1M2.345678S, for display. */
function formatApiDuration(text) {
  const short = /^(\d+)(ms|s)$/.exec(text);
  const long = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(text);
  if (!short && !long) {
    return text;
  }
  const total = short
    ? Number(short[1]) / (short[2] === "ms" ? 1000 : 1)
    : Number(long[1] || 0) * 3600 + Number(long[2] || 0) * 60 + Number(long[3] || 0);
  return total < 60 ? total.toFixed(1) + " s" : duration(total);
}

// Action dialog -------------------------------------------------------------------------------------------------------

/** The state of the dialog, or null while it is closed. `key` is the Idempotency-Key, reused until a response arrives. */
let dialogState = null;

function openAction(action, cluster, opener) {
  const { label, target, reason, description } = ACTIONS[action];
  dialogState = { action, cluster, opener, key: null, sent: "", dryRunCount: 0, busy: false };
  setText(byId("act-title"), label + (cluster ? ": " + cluster.id : ""));
  setText(byId("act-happens"), description(cluster || {}));
  byId("act-target-field").hidden = !target;
  if (target) {
    const others = cluster.members.map((node) => node.id).filter((node) => node !== cluster.primary.primary);
    const best = element("option", "", "Best candidate");
    best.value = "";
    byId("act-target").replaceChildren(best, ...others.map((node) => element("option", "", node)));
  }
  byId("act-reason-field").hidden = !reason;
  byId("act-reason").required = reason === "required";
  byId("act-reason").value = "";
  setText(byId("act-reason-label"), reason === "required" ? "Reason" : "Reason (optional)");
  setText(byId("act-confirm"), label);
  byId("act-confirm").disabled = false;
  setText(byId("act-error"), "");
  byId("act").showModal();
  runDryRun();
}

/** Builds the request body. A dry run uses a placeholder if a required reason is still empty. */
function requestBody(dryRun) {
  const { target, reason, epoch } = ACTIONS[dialogState.action];
  const body = {};
  if (target && byId("act-target").value) {
    body.target = byId("act-target").value;
  }
  const enteredReason = byId("act-reason").value.trim();
  if (reason && (enteredReason || (dryRun && reason === "required"))) {
    body.reason = enteredReason || "dry run";
  }
  if (epoch) {
    body.epoch = dialogState.cluster.primary.epoch;
  }
  return Object.keys(body).length > 0 || ACTIONS[dialogState.action].requiresBody ? JSON.stringify(body) : undefined;
}

function requestPath() {
  const { buildPath, path, global } = ACTIONS[dialogState.action];
  if (buildPath) {
    return "/api/v1" + buildPath(dialogState.cluster);
  }
  return "/api/v1" + (global ? "" : "/clusters/" + encodeURIComponent(dialogState.cluster.id)) + path;
}

/** Sends the request as a dry run and shows the result. */
async function runDryRun() {
  const state = dialogState;
  const dryRunNumber = ++state.dryRunCount;
  setText(byId("act-outcome"), "Performing a dry run…");
  setText(byId("act-error"), "");
  let outcome = "";
  let errorMessage = "";
  try {
    const response = await apiRequest("POST", requestPath() + "?dryRun=true", session.token, requestBody(true));
    if (response.ok) {
      outcome = describeDryRunResult(state, response.body);
    } else {
      errorMessage = describeProblem(response);
    }
  } catch (failure) {
    errorMessage = "Could not perform the dry run: " + failure.message + ".";
  }
  if (state === dialogState && dryRunNumber === state.dryRunCount && !state.busy) {
    setText(byId("act-outcome"), outcome);
    setText(byId("act-error"), errorMessage);
  }
}

/** Describes the response to a successful dry run. */
function describeDryRunResult({ action, cluster }, response) {
  if (ACTIONS[action].describeDryRun) {
    return ACTIONS[action].describeDryRun(response);
  }
  if (cluster && cluster.primary && response.epoch > cluster.primary.epoch) {
    return "Dry run passed: epoch " + response.epoch + " would start immediately.";
  }
  return "Dry run passed.";
}

async function submitAction() {
  const state = dialogState;
  const body = requestBody(false);
  // Reuse the key when the same request is retried after a lost response, so that it takes effect only once.
  if (state.key === null || state.sent !== body) {
    state.key = newIdempotencyKey();
    state.sent = body;
  }
  state.busy = true;
  byId("act-confirm").disabled = true;
  setText(byId("act-error"), "");
  setText(byId("act-outcome"), "Waiting for the response…");
  let errorMessage;
  try {
    const response = await apiRequest("POST", requestPath(), session.token, body, state.key);
    state.key = null;
    errorMessage = response.ok ? "" : describeProblem(response);
  } catch (failure) {
    errorMessage = "No response (" + failure.message + "). The request may have been executed. It is safe to retry.";
  }
  state.busy = false;
  if (state !== dialogState) {
    return;
  }
  byId("act-confirm").disabled = false;
  setText(byId("act-outcome"), "");
  if (errorMessage) {
    setText(byId("act-error"), errorMessage);
  } else {
    byId("act").close();
  }
}

/** Formats a problem response, including its field errors. */
function describeProblem({ status, body }) {
  const fields = ((body && body.errors) || []).map((error) => error.field + " " + error.message).join("; ");
  const message = (body && (body.detail || body.title)) || "Rejected with status " + status + ".";
  return fields && !message.includes(fields) ? message + " " + fields : message;
}

/** Avoids crypto.randomUUID, which is available only over HTTPS or on localhost. */
function newIdempotencyKey() {
  return [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

async function apiRequest(method, path, token, body, key) {
  const headers = { Authorization: "Bearer " + token, Accept: "application/json" };
  if (body !== undefined) {
    headers["Content-Type"] = "application/json";
  }
  if (key !== undefined) {
    headers["Idempotency-Key"] = key;
  }
  const response = await fetch(path, { method, headers, body, cache: "no-store", signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) });
  const text = await response.text();
  const json = (response.headers.get("Content-Type") || "").includes("json");
  return { ok: response.ok, status: response.status, body: json && text ? JSON.parse(text) : null };
}

function closeAction() {
  if (byId("act").open) {
    byId("act").close();
  }
}

/** The browser returns the focus to the button that opened the dialog. If that button was removed, focus its cluster. */
function onDialogClosed() {
  const { opener, cluster } = dialogState;
  dialogState = null;
  if (!opener.isConnected && session.token) {
    (byId("cluster-" + (cluster ? cluster.id : "")) || byId("main")).focus();
  }
}

function initActionDialog() {
  byId("act-form").addEventListener("submit", (submitted) => {
    submitted.preventDefault();
    if (!dialogState.busy) {
      submitAction();
    }
  });
  byId("act-target").addEventListener("change", runDryRun);
  byId("act-cancel").addEventListener("click", closeAction);
  byId("act").addEventListener("close", onDialogClosed);
}
