// Starts the console. A page is a function from the state to a template, and is called again after every change.

import { closeDialog } from "./actions/dialog.js";
import { isSignedIn, watchCredentials } from "./credentials.js";
import { clearHistory, sampleTraffic } from "./history.js";
import { render } from "./libraries.js";
import { activityPage } from "./pages/activity.js";
import { alertsPage } from "./pages/alerts.js";
import { backupsPage } from "./pages/backups.js";
import { clusterPage } from "./pages/cluster.js";
import { clustersPage } from "./pages/clusters.js";
import { deploymentsPage } from "./pages/deployments.js";
import { documentPage } from "./pages/document.js";
import { drPlanPage } from "./pages/dr-plan.js";
import { drPlansPage } from "./pages/dr-plans.js";
import { drillPage } from "./pages/drill.js";
import { failoverPage } from "./pages/failover.js";
import { incidentPage } from "./pages/incident.js";
import { nodePage } from "./pages/node.js";
import { operationPage } from "./pages/operation.js";
import { overviewPage } from "./pages/overview.js";
import { storePage } from "./pages/store.js";
import { tokensPage } from "./pages/tokens.js";
import { versionsPage } from "./pages/versions.js";
import { clearQueries, dropUnusedQueries } from "./queries.js";
import { onRender, requestRender } from "./rendering.js";
import { currentRoute } from "./router.js";
import { shell } from "./shell.js";
import { closeStatusStream, openStatusStream } from "./status.js";
import { initTheme } from "./theme.js";

/**
 * `page` renders #/PATH, and `detail` renders #/PATH/ID. The navigation has one entry for each `group`, and a second
 * row for the sections with a `label`. A global section is hidden from users who may read only some clusters, and a
 * public one needs no token.
 */
const SECTIONS = [
  { group: "Overview", path: "", page: overviewPage },
  { group: "Clusters", path: "clusters", label: "All clusters", page: clustersPage, detail: clusterPage },
  { group: "Clusters", path: "deployments", label: "Deployments", page: deploymentsPage, detail: deploymentsPage },
  { group: "Clusters", path: "nodes", detail: nodePage },
  { group: "Activity", path: "activity", page: activityPage },
  { group: "Activity", path: "incidents", detail: incidentPage },
  { group: "Activity", path: "failovers", detail: failoverPage },
  { group: "Activity", path: "operations", detail: operationPage },
  { group: "Alerts", path: "alerts", page: alertsPage },
  { group: "Recovery", path: "backups", label: "Backups", page: backupsPage, detail: backupsPage },
  { group: "Recovery", path: "dr-plans", label: "DR plans", page: drPlansPage, detail: drPlanPage, isGlobal: true },
  { group: "Recovery", path: "drills", detail: drillPage },
  { group: "System", path: "store", label: "Store", page: storePage, isGlobal: true },
  { group: "System", path: "versions", label: "Versions", page: versionsPage, isGlobal: true },
  { group: "System", path: "tokens", label: "Tokens", page: tokensPage, isGlobal: true },
  ...["runbooks", "getting-started", "guides", "concepts", "reference"].map((path) => ({
    path,
    detail: documentPage,
    isPublic: true,
  })),
];

/** Updates ages such as "5 s ago", and lets due queries run. */
const TICK_MS = 1000;

let renderedView = null;

onRender(() => {
  const route = currentRoute();
  const focused = document.activeElement;
  if (isSignedIn()) {
    sampleTraffic();
  }
  try {
    render(shell(SECTIONS, route), document.body);
  } catch (error) {
    // Otherwise, the previous content would stay on the screen and appear to be current.
    console.error(error);
    render(shell(SECTIONS, route, error), document.body);
  }
  dropUnusedQueries();
  document.title = `${document.querySelector("h1")?.textContent ?? "Console"} · Holdfast`;
  const view = isSignedIn() ? route.path : "sign-in";
  if (view !== renderedView) {
    renderedView = view;
    window.scrollTo(0, 0);
    (document.getElementById("token") ?? document.querySelector("main")).focus({ preventScroll: true });
  } else if (!focused.isConnected) {
    // Such as the button of an action that no longer applies.
    document.querySelector("main").focus({ preventScroll: true });
  }
});

initTheme();
watchCredentials(() => {
  closeDialog();
  closeStatusStream();
  clearQueries();
  clearHistory();
  if (isSignedIn()) {
    openStatusStream();
  }
  requestRender();
});
window.addEventListener("hashchange", () => {
  closeDialog();
  requestRender();
});
setInterval(requestRender, TICK_MS);
