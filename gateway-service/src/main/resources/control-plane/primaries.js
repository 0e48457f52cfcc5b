"use strict";

// How it stands with the primaries of clusters that have one, and what an operator can do about it; and with the spares of N+1
// clusters. Read before status.js, whose helpers are used here once the page runs.

const FAILOVERS_SHOWN = 3;
/** Over all clusters: enough that a quiet one is still among them beside one that fails over all the time. */
const FAILOVERS_READ = 100;
/** Agents are asked before an answer is given, each for two seconds at most. */
const ANSWER_LIMIT_MS = 15000;
const FAILOVERS_RETRY_MS = 5000;
const READINESS_INTERVAL_MS = 5000;

// What can be done ----------------------------------------------------------------------------------------------------

/**
 * Each action: its button, its path below the cluster (or below /api/v1, when `everywhere`), and what will happen, said
 * before it does. `at` gives the path below /api/v1 where it isn't about a cluster, `document` has it sent with a document however
 * little there is to say, and `foretells` tells what the answer to a rehearsal means. `reason` is "optional", "required" or absent; `target` asks who is to become primary.
 */
const ACTIONS = {
  switchover: {
    label: "Switch over",
    path: "/switchover",
    target: true,
    reason: "optional",
    epoch: true,
    happens: ({ id, primary }) =>
      (primary.claimed
        ? primary.primary + " is stopped in good order, a standby takes up all of its log and is promoted. Nothing is lost."
        : "The hooks of " + id + " fence " + primary.primary + " in good order and promote another node.") +
      " Sessions on " + primary.primary + " end, and writes wait until the new primary takes them, usually for some seconds.",
  },
  failover: {
    label: "Fail over",
    path: "/failover",
    target: true,
    reason: "optional",
    epoch: true,
    happens: ({ id, primary }) =>
      "For a primary that is not well; for one that is, switch over instead. " + promoted(id, primary) + " Its sessions end.",
  },
  pause: {
    label: "Pause failover",
    path: "/failover/pause",
    reason: "required",
    happens: ({ id }) =>
      "If the primary of " + id + " is lost, nobody replaces it until failover is resumed or an operator fails over. A pause has no end of its own.",
  },
  resume: {
    label: "Resume failover",
    path: "/failover/resume",
    happens: ({ id }) => "If the primary of " + id + " is lost, it is replaced by itself again.",
  },
  acknowledge: {
    label: "Let failovers go on",
    path: "/failover/acknowledge",
    happens: ({ id }) =>
      "You say that you have looked into the many failovers of " + id + ". The next one may begin by itself, also at once.",
  },
  unschedule: {
    label: "Cancel the switchover",
    path: "/switchover/cancel",
    happens: ({ primary }) => "The switchover that is scheduled is taken back, and " + primary.primary + " stays primary.",
  },
  resumeEverywhere: {
    label: "Resume everywhere",
    path: "/failovers/resume",
    everywhere: true,
    happens: () => "Lost primaries are replaced by themselves again, except in clusters that are paused on their own.",
  },
};

/** What a failover does with this primary. */
function promoted(id, primary) {
  if (!primary.claimed) {
    return "The hooks of " + id + " fence " + primary.primary + " and promote another node.";
  }
  return primary.claimed.required > 0
    ? primary.primary + " is fenced by its standbys, and one that holds every acknowledged write is promoted. Without proof, none is."
    : "The standby with the most of the log of " + primary.primary + " is promoted; what it lacks is lost.";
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

// How it stands -------------------------------------------------------------------------------------------------------

function newPrimary() {
  const section = element("div", "primary");
  const who = element("p", "who");
  who.append(element("span", "state"), element("span", "text"));
  const actions = element("div", "actions");
  const past = element("div", "past");
  past.append(element("h4", "", "Newest failovers"), element("ol", "failovers"));
  section.append(who, element("p", "soft holders"), element("p", "soft readiness"), element("div", "matters"), actions, past);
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
  // When it is steady there is nothing to say, and when it is blocked the reason says more.
  const promise = ["STEADY", "BLOCKED"].includes(primary.phase) ? "" : ": " + primary.promise;
  setText(section.querySelector(".text"), primary.primary + " is primary in epoch " + primary.epoch + promise);
  setText(section.querySelector(".holders"), holders(primary));
  const current = currentReadiness(cluster);
  setText(section.querySelector(".readiness"), current ? current.summary : "");
  const notices = matters(primary).concat(current ? readinessNotices(current) : []);
  reconcile(section.querySelector(".matters"), notices, (matter) => matter.id, newMatter, renderMatter);
  reconcile(
    section.querySelector(".actions"),
    actionsFor(primary),
    // One button for both, so that it keeps the focus when it has been used.
    (action) => (action === "resume" ? "pause" : action),
    () => element("span"),
    (place, action) => renderAction(place, action, cluster),
  );
  renderFailovers(section.querySelector(".past"), cluster.id);
}

function renderAction(place, action, cluster) {
  if (!place.firstChild) {
    place.append(actionButton(action));
  }
  const button = place.firstChild;
  setText(button, ACTIONS[action].label + "…");
  button.setAttribute("aria-label", ACTIONS[action].label + ", " + cluster.id);
  button.onclick = () => openAction(action, cluster, button);
}

/** Which standbys hold every acknowledged write. */
function holders(primary) {
  if (!primary.claimed) {
    return "";
  }
  const { required, standbys } = primary.claimed;
  if (required === 0) {
    return "No standby is certain to hold every acknowledged write.";
  }
  const names = [...standbys].sort().join(", ");
  return required === standbys.length
    ? "Every acknowledged write is also on " + names + "."
    : "Every acknowledged write is also on at least " + required + " of " + names + ".";
}

/** What an operator should know, the most pressing first. */
function matters(primary) {
  const found = [];
  if (primary.blocked) {
    found.push({
      id: "blocked",
      tone: "bad",
      text: "Not replaced: " + primary.blocked.reason + " (" + primary.blocked.code + ").",
      more: primary.blocked.remedy,
    });
  }
  if (primary.paused) {
    found.push({ id: "paused", text: "Automatic failover is paused here " + byWhom(primary.paused) });
  }
  if (primary.scheduled) {
    const planned = primary.scheduled;
    found.push({
      id: "scheduled",
      tone: "info",
      text:
        "Switchover from " + planned.from + " to " + (planned.target || "the best standby") + " at " +
        new Date(planned.at).toLocaleString() + ", scheduled by " + planned.by + (planned.reason ? ": " + planned.reason : "") + ".",
    });
  }
  if (primary.durabilityRisks.length > 0) {
    found.push({
      id: "durability",
      text: "A failover could lose acknowledged writes. " + primary.durabilityRisks.join(". ") + ".",
    });
  }
  if (primary.openLosses.length > 0) {
    found.push({
      id: "losses",
      text: "Writes may be lost with " + primary.openLosses.join(", ") + "; which ones is known once it is back.",
    });
  }
  return found;
}

/** Ends the sentence that says what is paused. */
function byWhom(pause) {
  return "by " + pause.by + " since " + new Date(pause.since).toLocaleString() + ": " + pause.reason;
}

function newMatter() {
  const line = element("p", "notice");
  line.append(element("span", "text"), element("span", "more"));
  return line;
}

function renderMatter(line, matter) {
  line.classList.toggle("bad", matter.tone === "bad");
  line.classList.toggle("info", matter.tone === "info");
  setText(line.querySelector(".text"), matter.text);
  setText(line.querySelector(".more"), matter.more ? " " + matter.more : "");
}

// Failover readiness --------------------------------------------------------------------------------------------------

/** `byCluster` holds the last response for each cluster, with the epoch in which it was requested. */
const readiness = { byCluster: new Map(), polling: false };

/** Conditions that `matters` already shows. */
const SHOWN_ELSEWHERE = ["PAUSED", "DURABILITY_WEAKENED"];

/** Returns null during a failover, when the phase says more, and for a response about a former primary. */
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
      more: remedy,
    }));
}

/** Polls the PostgreSQL clusters one at a time until the user signs out. */
async function pollReadiness() {
  if (readiness.polling) {
    return;
  }
  readiness.polling = true;
  while (session.status) {
    for (const cluster of session.status.clusters.filter(({ primary }) => primary && primary.claimed)) {
      await readReadiness(cluster);
    }
    renderAgain();
    await new Promise((resolve) => setTimeout(resolve, READINESS_INTERVAL_MS));
  }
  readiness.byCluster.clear();
  readiness.polling = false;
}

async function readReadiness({ id, primary }) {
  try {
    const response = await ask("GET", "/api/v1/clusters/" + encodeURIComponent(id) + "/readiness", session.token);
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
  const past = element("div", "past");
  past.append(element("h4", "", "Newest activations"), element("ol", "failovers"));
  section.append(element("div", "matters"), past);
  return section;
}

function renderSpares(section, cluster) {
  if (!cluster.spares) {
    section.hidden = true;
    return;
  }
  const told = spareMatters(cluster.spares);
  const past = section.querySelector(".past");
  reconcile(section.querySelector(".matters"), told, (matter) => matter.id, newMatter, renderMatter);
  renderFailovers(past, cluster.id);
  section.hidden = told.length === 0 && past.hidden;
}

/** What an operator should know of spares, the most pressing first. */
function spareMatters(spares) {
  const found = [];
  if (spares.lacking > 0) {
    found.push({ id: "lacking", tone: "bad", text: "Lacks " + plural(spares.lacking, "node", "nodes") + ", and no spare is left that could take traffic." });
  }
  for (const { spare, lost, blocked } of spares.called) {
    found.push({
      id: "called-" + spare,
      tone: blocked ? "bad" : "info",
      text: spare + " is called" + inPlace(lost) + (blocked ? ", and can't take traffic yet: " + blocked : ", and about to take traffic") + ".",
    });
  }
  if (spares.paused) {
    found.push({ id: "paused", text: "Spares neither begin nor cease to take traffic by themselves: paused " + byWhom(spares.paused) });
  }
  for (const { spare, lost, since } of spares.active) {
    found.push({ id: "active-" + spare, tone: "info", text: spare + " takes traffic" + inPlace(lost) + " since " + new Date(since).toLocaleString() + "." });
  }
  return found;
}

function inPlace(lost) {
  return lost ? " in place of " + lost : "";
}

// Past failovers ------------------------------------------------------------------------------------------------------

const failovers = { known: null, of: "", reading: false, again: null };

/** Reads the reports anew when something about a primary or a spare has changed since they were read. */
function wantFailovers(clusters) {
  const now = JSON.stringify(
    clusters
      .filter((cluster) => cluster.primary || (cluster.spares && cluster.spares.epoch > 0))
      .map(({ id, primary, spares }) =>
        primary ? [id, primary.epoch, primary.phase, primary.openLosses] : [id, spares.epoch, spares.called],
      ),
  );
  if (now !== "[]" && now !== failovers.of && !failovers.reading && !failovers.again) {
    readFailovers(now);
  }
}

async function readFailovers(of) {
  const token = session.token;
  failovers.reading = true;
  try {
    const answer = await ask("GET", "/api/v1/failovers?limit=" + FAILOVERS_READ, token);
    if (!answer.ok) {
      throw new Error("status " + answer.status);
    }
    if (token === session.token) {
      failovers.known = answer.body.items;
      failovers.of = of;
    }
  } catch (failure) {
    console.info("past failovers could not be read:", failure.message);
    failovers.again = setTimeout(() => {
      failovers.again = null;
      renderAgain();
    }, FAILOVERS_RETRY_MS);
  } finally {
    failovers.reading = false;
  }
  renderAgain();
}

function forgetFailovers() {
  clearTimeout(failovers.again);
  Object.assign(failovers, { known: null, of: "", again: null });
}

function renderFailovers(past, cluster) {
  const own = (failovers.known || []).filter((report) => report.cluster === cluster).slice(0, FAILOVERS_SHOWN);
  past.hidden = own.length === 0;
  reconcile(past.querySelector("ol"), own, (report) => report.id, newFailover, renderFailover);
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

const KINDS = { AUTOMATIC_FAILOVER: "Automatic failover", MANUAL_FAILOVER: "Failover by an operator", SWITCHOVER: "Switchover" };

function renderFailover(line, report) {
  setText(line.querySelector(".what"), toldOf(report));
  setTime(line.querySelector("time"), report.startedAt);
  const came = [];
  if (report.state !== "COMPLETED") {
    came.push(report.state.toLowerCase().replace("_", " "));
  }
  if (report.outage) {
    came.push("no writes for " + seconds(report.outage));
  }
  if (report.loss) {
    came.push("lost: " + report.loss);
  }
  setText(line.querySelector(".came"), came.map((part) => " · " + part).join(""));
}

function toldOf({ kind, former, primary }) {
  if (kind === "SPARE_ACTIVATION") {
    return "Spare" + (primary ? " " + primary : "") + inPlace(former);
  }
  return (KINDS[kind] || kind) + " from " + former + (primary ? " to " + primary : "");
}

/** A duration as the API writes it, such as 1200ms, 3s or PT1M2.345678S, for people. */
function seconds(written) {
  const short = /^(\d+)(ms|s)$/.exec(written);
  const long = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(written);
  if (!short && !long) {
    return written;
  }
  const total = short
    ? Number(short[1]) / (short[2] === "ms" ? 1000 : 1)
    : Number(long[1] || 0) * 3600 + Number(long[2] || 0) * 60 + Number(long[3] || 0);
  return total < 60 ? total.toFixed(1) + " s" : duration(total);
}

// The dialog ----------------------------------------------------------------------------------------------------------

/** What the dialog is about; null while it is closed. `key` names the request for as long as no answer has come. */
let asking = null;

function openAction(action, cluster, opener) {
  const { label, target, reason, happens } = ACTIONS[action];
  asking = { action, cluster, opener, key: null, sent: "", rehearsals: 0, busy: false };
  setText(byId("act-title"), label + (cluster ? ": " + cluster.id : ""));
  setText(byId("act-happens"), happens(cluster || {}));
  byId("act-target-field").hidden = !target;
  if (target) {
    const others = cluster.members.map((node) => node.id).filter((node) => node !== cluster.primary.primary);
    const best = element("option", "", "The best one");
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
  rehearse();
}

/** What the request says. In a rehearsal a reason that is required may still be missing. */
function requestBody(rehearsed) {
  const { target, reason, epoch } = ACTIONS[asking.action];
  const body = {};
  if (target && byId("act-target").value) {
    body.target = byId("act-target").value;
  }
  const given = byId("act-reason").value.trim();
  if (reason && (given || (rehearsed && reason === "required"))) {
    body.reason = given || "not given yet";
  }
  if (epoch) {
    body.epoch = asking.cluster.primary.epoch;
  }
  return Object.keys(body).length > 0 || ACTIONS[asking.action].document ? JSON.stringify(body) : undefined;
}

function requestPath() {
  const { at, path, everywhere } = ACTIONS[asking.action];
  if (at) {
    return "/api/v1" + at(asking.cluster);
  }
  return "/api/v1" + (everywhere ? "" : "/clusters/" + encodeURIComponent(asking.cluster.id)) + path;
}

/** Asks whether it would be done, without having it done. */
async function rehearse() {
  const about = asking;
  const rehearsal = ++about.rehearsals;
  setText(byId("act-outcome"), "Asking whether this is possible now…");
  setText(byId("act-error"), "");
  let outcome = "";
  let refusal = "";
  try {
    const answer = await ask("POST", requestPath() + "?dryRun=true", session.token, requestBody(true));
    if (answer.ok) {
      outcome = foretold(about, answer.body);
    } else {
      refusal = sentence(answer);
    }
  } catch (failure) {
    refusal = "Whether this is possible could not be found out: " + failure.message + ".";
  }
  if (about === asking && rehearsal === about.rehearsals && !about.busy) {
    setText(byId("act-outcome"), outcome);
    setText(byId("act-error"), refusal);
  }
}

/** What the answer to a rehearsal says. */
function foretold({ action, cluster }, answer) {
  if (ACTIONS[action].foretells) {
    return ACTIONS[action].foretells(answer);
  }
  if (cluster && cluster.primary && answer.epoch > cluster.primary.epoch) {
    return "Possible now: epoch " + answer.epoch + " would begin at once.";
  }
  return "Possible now.";
}

async function perform() {
  const about = asking;
  const body = requestBody(false);
  // Repeated after an answer that never came, the same request has its effect once.
  if (about.key === null || about.sent !== body) {
    about.key = newKey();
    about.sent = body;
  }
  about.busy = true;
  byId("act-confirm").disabled = true;
  setText(byId("act-error"), "");
  setText(byId("act-outcome"), "Asked; waiting for the answer…");
  let refusal;
  try {
    const answer = await ask("POST", requestPath(), session.token, body, about.key);
    about.key = null;
    refusal = answer.ok ? "" : sentence(answer);
  } catch (failure) {
    refusal = "No answer came (" + failure.message + "), so it may have been done. Asking again does it no second time.";
  }
  about.busy = false;
  if (about !== asking) {
    return;
  }
  byId("act-confirm").disabled = false;
  setText(byId("act-outcome"), "");
  if (refusal) {
    setText(byId("act-error"), refusal);
  } else {
    byId("act").close();
  }
}

/** The sentence of a problem, with what it says of single fields. */
function sentence({ status, body }) {
  const fields = ((body && body.errors) || []).map((error) => error.field + " " + error.message).join("; ");
  const told = (body && (body.detail || body.title)) || "Refused with status " + status + ".";
  return fields && !told.includes(fields) ? told + " " + fields : told;
}

/** Not crypto.randomUUID, which browsers only have where the page came by HTTPS or from this machine. */
function newKey() {
  return [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

async function ask(method, path, token, body, key) {
  const headers = { Authorization: "Bearer " + token, Accept: "application/json" };
  if (body !== undefined) {
    headers["Content-Type"] = "application/json";
  }
  if (key !== undefined) {
    headers["Idempotency-Key"] = key;
  }
  const response = await fetch(path, { method, headers, body, cache: "no-store", signal: AbortSignal.timeout(ANSWER_LIMIT_MS) });
  const text = await response.text();
  const json = (response.headers.get("Content-Type") || "").includes("json");
  return { ok: response.ok, status: response.status, body: json && text ? JSON.parse(text) : null };
}

function closeAction() {
  if (byId("act").open) {
    byId("act").close();
  }
}

/** The browser gives the focus back to the button that opened the dialog, unless that has gone. */
function actionClosed() {
  const { opener, cluster } = asking;
  asking = null;
  if (!opener.isConnected && session.token) {
    (byId("cluster-" + (cluster ? cluster.id : "")) || byId("main")).focus();
  }
}

function prepareActions() {
  byId("act-form").addEventListener("submit", (submitted) => {
    submitted.preventDefault();
    if (!asking.busy) {
      perform();
    }
  });
  byId("act-target").addEventListener("change", rehearse);
  byId("act-cancel").addEventListener("click", closeAction);
  byId("act").addEventListener("close", actionClosed);
}
