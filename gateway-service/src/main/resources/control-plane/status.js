"use strict";

// All server data is inserted into the page as text, never as markup.

const TOKEN_KEY = "holdfast.token";
/** The server sends a heartbeat every 10 s. After 2.5 intervals without data, the connection is considered dead. */
const STREAM_IDLE_TIMEOUT_MS = 25000;
const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 15000;
const EVENTS_SHOWN = 25;
/** The minimum interval between journal reads, however often the status changes. */
const EVENTS_INTERVAL_MS = 2000;
/** The maximum interval between journal reads, because an event does not always change the status. */
const EVENTS_REFRESH_MS = 15000;

const byId = (id) => document.getElementById(id);

// DOM and formatting helpers ------------------------------------------------------------------------------------------

function setText(element, text) {
  const desired = String(text);
  if (element.textContent !== desired) {
    element.textContent = desired;
  }
}

function element(name, className, text) {
  const created = document.createElement(name);
  if (className) {
    created.className = className;
  }
  if (text !== undefined) {
    created.textContent = text;
  }
  return created;
}

/** Updates the children of `parent` to match `items`, in order, and reuses existing elements by key. */
function reconcile(parent, items, keyOf, create, update) {
  const known = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  let next = parent.firstElementChild;
  for (const item of items) {
    const key = keyOf(item);
    let child = known.get(key);
    known.delete(key);
    if (!child) {
      child = create(item);
      child.dataset.key = key;
    }
    if (child === next) {
      next = next.nextElementSibling;
    } else {
      parent.insertBefore(child, next);
    }
    update(child, item);
  }
  known.forEach((child) => child.remove());
}

function shape(name) {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  svg.setAttribute("aria-hidden", "true");
  svg.setAttribute("focusable", "false");
  const use = document.createElementNS("http://www.w3.org/2000/svg", "use");
  use.setAttribute("href", "#shape-" + name);
  svg.append(use);
  return svg;
}

function duration(seconds) {
  if (seconds < 60) {
    return Math.max(0, Math.floor(seconds)) + " s";
  }
  if (seconds < 3600) {
    return Math.floor(seconds / 60) + " min";
  }
  if (seconds < 172800) {
    return Math.floor(seconds / 3600) + " h";
  }
  return Math.floor(seconds / 86400) + " days";
}

function setTime(time, at) {
  if (time.dateTime !== at) {
    time.dateTime = at;
    time.title = new Date(at).toLocaleString();
    renderAge(time);
  }
}

function renderAge(time) {
  const ago = (Date.now() - Date.parse(time.dateTime)) / 1000;
  setText(time, (time.dataset.prefix || "") + duration(ago) + (time.dataset.suffix || ""));
}

setInterval(() => document.querySelectorAll("time").forEach(renderAge), 1000);

function plural(count, one, many) {
  return count + " " + (count === 1 ? one : many);
}

/** Formats an enum constant for display: ROLLING_BACK becomes "rolling back". */
function enumLabel(constant) {
  return constant.toLowerCase().replaceAll("_", " ");
}

// Node states ---------------------------------------------------------------------------------------------------------

function stateOf(node) {
  if (node.adminState === "MAINTENANCE") {
    return { shape: "maintenance", tone: "info", text: "Maintenance", detail: "Taken out of service by an operator" };
  }
  if (node.adminState === "DRAINING") {
    const remaining = node.outstanding > 0 ? plural(node.outstanding, "request", "requests") + " in flight" : "No requests in flight";
    return { shape: "draining", tone: "info", text: "Draining", detail: remaining };
  }
  if (node.phase === "SYNCHRONIZING" && node.health !== "UNHEALTHY") {
    return { shape: "joining", tone: "info", text: "Synchronizing", detail: "Receives traffic once it is healthy and synchronized" };
  }
  if (node.health === "UNHEALTHY") {
    return { shape: "unhealthy", tone: "bad", text: "Unhealthy", detail: node.reason || "" };
  }
  if (node.ejectedUntil) {
    const until = new Date(node.ejectedUntil).toLocaleTimeString();
    return { shape: "ejected", tone: "warn", text: "Ejected", detail: "Requests from this gateway failed; ejected until " + until };
  }
  if (node.health === "UNKNOWN") {
    const routing = node.takesTraffic ? "Still receives traffic based on the last verdict" : "Receives no traffic";
    return { shape: "unknown", tone: "warn", text: "Unknown", detail: node.reason || routing };
  }
  if (node.takesTraffic && node.degraded) {
    return { shape: "serving", tone: "warn", text: "Degraded", detail: "Weight reduced to 10%: " + (node.reason || "") };
  }
  if (node.takesTraffic) {
    return { shape: "serving", tone: "good", text: "Serving", detail: "" };
  }
  return { shape: "idle", tone: "", text: "Idle", detail: node.weight === 0 ? "Weight is 0" : "Receives no traffic" };
}

// Rendering -----------------------------------------------------------------------------------------------------------

function render(status) {
  const nodes = status.clusters.flatMap((cluster) => cluster.members);
  const count = (test) => nodes.filter(test).length;
  renderFraction(byId("sum-taking"), count((node) => node.takesTraffic), nodes.length);
  renderFraction(byId("sum-healthy"), count((node) => node.health === "HEALTHY"), nodes.length);
  setText(byId("sum-clusters"), status.clusters.length);
  setText(byId("sum-outstanding"), nodes.reduce((sum, node) => sum + node.outstanding, 0).toLocaleString());

  byId("no-clusters").hidden = status.clusters.length > 0;
  byId("no-regions").hidden = status.regions.length > 0;
  reconcile(byId("clusters"), status.clusters, (cluster) => cluster.id, newCluster, renderCluster);
  reconcile(byId("regions"), status.regions, (region) => region.id, newRegion, (row, region) => renderRegion(row, region, status.regions));
  renderRegionTasks();
  startRegionTaskPolling(status.regions);
  renderNotices();
  refreshFailoversIfChanged(status.clusters);
  pollReadiness();
  setText(byId("table-note"), "Status as seen by this gateway, at routing table revision " + status.tableRevision + ".");
}

function renderFraction(target, some, all) {
  if (!target.querySelector("small")) {
    target.replaceChildren(document.createTextNode(""), element("small"));
  }
  if (target.firstChild.data !== String(some)) {
    target.firstChild.data = String(some);
  }
  setText(target.querySelector("small"), " of " + all);
}

function renderNotices() {
  const notices = [];
  if (session.failures > 1 && session.lastReceivedAt !== null) {
    notices.push({ id: "connection", text: "This gateway is unreachable. Showing the status as of " + new Date(session.lastReceivedAt).toLocaleTimeString() + "." });
  }
  if (!session.storeReachable) {
    notices.push({ id: "store", text: "The state store or the control services are unreachable. Routing continues with the last known state, which is shown here." });
  }
  if (session.status && session.status.globalPause) {
    notices.push({
      id: "paused",
      action: "resumeGlobal",
      text: "Automatic failover is paused for all clusters " + describePause(session.status.globalPause),
    });
  }
  for (const { id, primary, spares, fault, lostDependency } of session.status ? session.status.clusters : []) {
    if (fault && new Date(fault.until) > new Date()) {
      const effects = [fault.delay && "delayed by " + fault.delay, fault.abort && "aborted with status " + fault.abort].filter(Boolean).join(" and ");
      notices.push({ id: "fault-" + id, text: "Fault injected by " + fault.by + ": " + fault.percent + "% of the requests to " + id + " are " + effects + " until " + new Date(fault.until).toLocaleTimeString() + "." });
    }
    if (lostDependency) {
      notices.push({ id: "dependency-" + id, text: "Cluster " + id + " depends on " + lostDependency + ", which is down. Until it recovers, failed checks do not mark nodes of " + id + " as unhealthy unless they refuse connections." });
    }
    if (primary && primary.blocked) {
      notices.push({ id: "blocked-" + id, tone: "bad", text: "The primary of " + id + " may be down, and failover is blocked. See the cluster for the reason." });
    }
    if (spares && spares.shortfall > 0) {
      notices.push({ id: "shortfall-" + id, tone: "bad", text: "Cluster " + id + " has too few nodes, and no spare is available." });
    }
  }
  reconcile(byId("notices"), notices, (notice) => notice.id, newNotice, (line, notice) => setText(line.firstChild, notice.text));
}

function newNotice(notice) {
  const line = element("p", "notice" + (notice.tone ? " " + notice.tone : ""));
  line.append(element("span"));
  if (notice.action) {
    const button = actionButton(notice.action);
    button.onclick = () => openAction(notice.action, null, button);
    line.append(button);
  }
  return line;
}

function newRegion() {
  const row = element("tr");
  const name = element("th");
  name.scope = "row";
  name.append(element("span", "name"), element("span", "soft id"));
  row.append(name, element("td", "zones"), element("td", "number taking"), element("td", "actions"));
  return row;
}

function renderRegion(row, region, regions) {
  setText(row.querySelector(".name"), region.displayName);
  setText(row.querySelector(".id"), region.displayName === region.id ? "" : region.id);
  setText(row.querySelector(".zones"), region.zones.join(", "));
  setText(row.querySelector(".taking"), (region.off ? "Off, " : region.share < 100 ? region.share + "% share, " : "") + region.takingTraffic + " of " + region.nodes);
  renderEvacuate(row.querySelector(".actions"), region, regions);
}

function newCluster(cluster) {
  const card = element("article", "panel cluster");
  const title = element("h3");
  title.id = "cluster-" + cluster.id;
  title.tabIndex = -1;
  card.setAttribute("aria-labelledby", title.id);
  const header = element("header");
  const panic = element("p", "panic");
  panic.textContent = "Panic mode: too few nodes are available, so requests are distributed over all nodes.";
  header.append(title, element("p", "counts"), panic);

  const table = element("table", "nodes");
  const caption = element("caption", "unseen", "Nodes of cluster " + cluster.id);
  const head = element("thead");
  const columns = element("tr");
  for (const [text, className] of [["Node", ""], ["State", ""], ["Verdict since", ""], ["Zone and address", ""], ["In flight", "number"]]) {
    const column = element("th", className, text);
    column.scope = "col";
    columns.append(column);
  }
  head.append(columns);
  table.append(caption, head, element("tbody"));
  card.append(header, newPrimary(), newSpares(), table);
  return card;
}

function renderCluster(card, cluster) {
  setText(card.querySelector("h3"), cluster.id);
  setText(card.querySelector(".counts"), cluster.takingTraffic + " of " + plural(cluster.nodes, "node receives", "nodes receive") + " traffic, " + cluster.healthy + " healthy");
  card.querySelector(".panic").hidden = !cluster.panic;
  renderPrimary(card.querySelector(".primary"), cluster);
  renderSpares(card.querySelector(".spares"), cluster);
  reconcile(card.querySelector("tbody"), cluster.members, (node) => node.id, newNode, renderNode);
}

function newNode() {
  const row = element("tr");
  const name = element("th", "name");
  name.scope = "row";
  const state = element("td");
  state.append(element("span", "state"), element("span", "soft why"));
  const since = element("td", "since");
  const where = element("td", "where");
  where.append(element("span", "zone"), element("span", "soft address"));
  const outstanding = element("td", "number outstanding");
  for (const [cell, label] of [[since, "Verdict since"], [where, "Zone and address"], [outstanding, "In flight"]]) {
    cell.dataset.label = label;
  }
  row.append(name, state, since, where, outstanding);
  return row;
}

function showState(badge, state) {
  if (badge.textContent !== state.text) {
    badge.dataset.tone = state.tone;
    badge.replaceChildren(shape(state.shape), document.createTextNode(state.text));
  }
}

function renderNode(row, node) {
  const state = stateOf(node);
  showState(row.querySelector(".state"), state);
  setText(row.querySelector(".name"), node.id + (node.role === "ACTIVE" ? "" : " (" + node.role.toLowerCase() + ")"));
  setText(row.querySelector(".why"), state.detail);
  setText(row.querySelector(".zone"), node.region + " / " + node.zone);
  setText(row.querySelector(".address"), node.address + (node.weight === 1 ? "" : ", weight " + node.weight));
  setText(row.querySelector(".outstanding"), node.outstanding);
  const since = row.querySelector(".since");
  if (!node.since) {
    setText(since, "No verdict yet");
  } else {
    if (!since.querySelector("time")) {
      since.replaceChildren(element("time"));
    }
    setTime(since.querySelector("time"), node.since);
  }
}

// Recent events -------------------------------------------------------------------------------------------------------

const events = { timer: null, dueAt: Infinity, readAt: 0, reading: false };

/** Schedules a journal read after the delay, unless an earlier read is already scheduled. */
function scheduleEventsRead(delay) {
  const dueAt = Math.max(Date.now() + delay, events.readAt + EVENTS_INTERVAL_MS);
  if (dueAt < events.dueAt) {
    cancelEventsRead();
    events.dueAt = dueAt;
    events.timer = setTimeout(readEvents, dueAt - Date.now());
  }
}

function cancelEventsRead() {
  clearTimeout(events.timer);
  events.dueAt = Infinity;
}

async function readEvents() {
  events.dueAt = Infinity;
  const token = session.token;
  if (!token) {
    return;
  }
  if (events.reading) {
    scheduleEventsRead(EVENTS_INTERVAL_MS);
    return;
  }
  events.reading = true;
  events.readAt = Date.now();
  try {
    const response = await fetch("/api/v1/journal?limit=" + EVENTS_SHOWN, {
      headers: { Authorization: "Bearer " + token, Accept: "application/json" },
      cache: "no-store",
      signal: AbortSignal.timeout(10000),
    });
    if (!response.ok) {
      throw new Error("status " + response.status);
    }
    const page = await response.json();
    if (token === session.token) {
      renderEvents(page.items);
    }
  } catch (failure) {
    console.info("Could not read the journal:", failure.message);
    if (token === session.token) {
      showEventsNote("The journal is unavailable. " + (byId("events").childElementCount ? "Showing the last events received." : ""));
    }
  } finally {
    events.reading = false;
    scheduleEventsRead(EVENTS_REFRESH_MS);
  }
}

function showEventsNote(text) {
  byId("events-note").hidden = text === "";
  setText(byId("events-note"), text);
}

function renderEvents(items) {
  const shown = items.slice(0, EVENTS_SHOWN);
  reconcile(byId("events"), shown, (event) => String(event.revision), newEvent, renderEvent);
  showEventsNote("");
  if (shown.length === 0) {
    byId("events-note").hidden = false;
    setText(byId("events-note"), "No events yet.");
  }
}

function newEvent() {
  const line = element("li");
  const about = element("p", "soft");
  const time = element("time");
  time.dataset.suffix = " ago";
  about.append(time, element("span", "by"));
  line.append(element("p", "message"), about);
  return line;
}

function renderEvent(line, event) {
  setText(line.querySelector(".message"), event.message);
  setTime(line.querySelector("time"), event.at);
  setText(line.querySelector(".by"), " · " + event.actor + " · revision " + event.revision);
}

// Status stream -------------------------------------------------------------------------------------------------------

const session = { token: null, generation: 0, abort: null, retryTimer: null, failures: 0, revision: null, lastReceivedAt: null, storeReachable: true, status: null };

function showConnection(state, text) {
  const connection = byId("connection");
  connection.dataset.state = state;
  setText(byId("connection-text"), text);
  byId("status").classList.toggle("stale", state === "waiting" && byId("status").dataset.known === "yes");
}

function connect() {
  disconnect();
  const generation = session.generation;
  if (session.failures === 0) {
    showConnection("waiting", "Connecting");
  }
  readStatusStream(generation).catch((failure) => {
    if (generation === session.generation) {
      console.info("The status stream ended:", failure.message);
      reconnectLater();
    }
  });
}

/** Aborts the current stream and any pending reconnect. Late results are ignored. */
function disconnect() {
  session.generation += 1;
  clearTimeout(session.retryTimer);
  if (session.abort) {
    session.abort.abort();
    session.abort = null;
  }
}

async function readStatusStream(generation) {
  const abort = new AbortController();
  session.abort = abort;
  let idleTimer = setTimeout(() => abort.abort(), STREAM_IDLE_TIMEOUT_MS);
  try {
    const response = await fetch("/api/v1/status/stream", {
      headers: { Authorization: "Bearer " + session.token, Accept: "text/event-stream" },
      cache: "no-store",
      signal: abort.signal,
    });
    if (generation !== session.generation) {
      return;
    }
    if (response.status === 401 || response.status === 403) {
      rejectToken(response.status === 401 ? "The token is not valid." : "The token does not have the read scope.");
      return;
    }
    if (!response.ok) {
      throw new Error("status " + response.status);
    }
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (;;) {
      const { done, value } = await reader.read();
      if (generation !== session.generation) {
        return;
      }
      if (done) {
        throw new Error("the server closed the stream");
      }
      clearTimeout(idleTimer);
      idleTimer = setTimeout(() => abort.abort(), STREAM_IDLE_TIMEOUT_MS);
      session.lastReceivedAt = Date.now();
      const blocks = (rest + value).split("\n\n");
      rest = blocks.pop();
      const newest = blocks.map(dataOf).filter((data) => data !== "").pop();
      if (newest !== undefined) {
        onStatus(JSON.parse(newest));
      }
    }
  } finally {
    clearTimeout(idleTimer);
    abort.abort();
  }
}

/** Returns the data of one server-sent event, or an empty string for a comment. */
function dataOf(block) {
  return block
    .split("\n")
    .filter((line) => line.startsWith("data:"))
    .map((line) => line.slice(5).trimStart())
    .join("\n");
}

function onStatus(status) {
  session.failures = 0;
  session.storeReachable = status.storeReachable;
  session.status = status;
  byId("status").dataset.known = "yes";
  byId("status").hidden = false;
  showConnection("live", "Live");
  render(status);
  if (session.revision !== status.tableRevision) {
    session.revision = status.tableRevision;
    scheduleEventsRead(0);
  }
}

/** Renders the last status again, after data from another endpoint has changed. */
function rerender() {
  if (session.status) {
    render(session.status);
  }
}

function reconnectLater() {
  session.failures += 1;
  const backoff = Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** (session.failures - 1));
  showConnection("waiting", "Reconnecting");
  renderNotices();
  session.retryTimer = setTimeout(connect, backoff / 2 + (Math.random() * backoff) / 2);
}

window.addEventListener("online", () => {
  if (session.token && byId("connection").dataset.state === "waiting") {
    connect();
  }
});

// Authentication ------------------------------------------------------------------------------------------------------

function signIn(token) {
  sessionStorage.setItem(TOKEN_KEY, token);
  session.token = token;
  session.failures = 0;
  session.revision = null;
  setText(byId("token-error"), "");
  byId("sign-in").hidden = true;
  byId("forget").hidden = false;
  connect();
}

function showSignIn() {
  disconnect();
  cancelEventsRead();
  sessionStorage.removeItem(TOKEN_KEY);
  session.token = null;
  session.lastReceivedAt = null;
  session.storeReachable = true;
  session.status = null;
  closeAction();
  resetFailovers();
  resetRegionTasks();
  for (const id of ["clusters", "regions", "events", "notices"]) {
    byId(id).replaceChildren();
  }
  setText(byId("table-note"), "");
  byId("status").hidden = true;
  byId("status").dataset.known = "";
  byId("forget").hidden = true;
  byId("sign-in").hidden = false;
  showConnection("idle", "Not connected");
  byId("token").focus();
}

function rejectToken(detail) {
  showSignIn();
  showConnection("rejected", "Token rejected");
  setText(byId("token-error"), detail);
}

byId("token-form").addEventListener("submit", (submitted) => {
  submitted.preventDefault();
  const token = byId("token").value.trim();
  byId("token").value = "";
  // A token must be valid in an HTTP header.
  if (/^[\x21-\x7e]+$/.test(token)) {
    signIn(token);
    // The focused field is now hidden.
    byId("main").focus();
  } else {
    setText(byId("token-error"), "A token must contain only printable ASCII characters and no spaces.");
  }
});

byId("forget").addEventListener("click", showSignIn);

/** Returns the token from /#token=…, and immediately removes it from the address bar and the history. */
function consumeTokenFromUrl() {
  const fragmentToken = new URLSearchParams(location.hash.slice(1)).get("token");
  if (fragmentToken !== null) {
    history.replaceState(null, "", location.pathname + location.search);
  }
  return fragmentToken && /^[\x21-\x7e]+$/.test(fragmentToken) ? fragmentToken : null;
}

function init() {
  const token = consumeTokenFromUrl() || sessionStorage.getItem(TOKEN_KEY);
  if (token) {
    signIn(token);
  } else {
    showSignIn();
  }
}

window.addEventListener("hashchange", () => {
  const token = consumeTokenFromUrl();
  if (token) {
    signIn(token);
  }
});

initActionDialog();
init();
