// The frame around every page: navigation, connection state, notices and the action dialog.

import { actionDialog } from "./actions/dialog.js";
import { describeCaller, hasScope } from "./caller.js";
import { alertCount } from "./components/alerts.js";
import { systemNotices } from "./components/notices.js";
import { riskCount } from "./components/risks.js";
import { badge, heading, note, notice, spinner } from "./components/widgets.js";
import { isSignedIn, signInPage, signOut } from "./credentials.js";
import { html, keyed, nothing } from "./libraries.js";
import { href } from "./router.js";
import { isStale, stream } from "./status.js";
import { themeSelector } from "./theme.js";

/** @param error the exception that rendering the page has thrown, if any */
export function shell(sections, route, error) {
  const section = sections.find(({ path }) => path === route.section);
  return html`
    <a class="visually-hidden-focusable d-block p-2" href="#main" @click=${skipToMain}>Skip to main content</a>
    <header class="bg-body border-bottom">
      <div class="container-xxl d-flex flex-wrap align-items-center column-gap-3 row-gap-1 py-2">
        <span class="navbar-brand fs-5 fw-semibold">
          <img src="/favicon.svg" alt="" width="26" height="26" />
          Holdfast
        </span>
        <span id="connection" class="me-auto" role="status">${connectionState()}</span>
        <div class="d-flex flex-wrap align-items-center column-gap-3 row-gap-1">
          ${isSignedIn() ? note(describeCaller()) : nothing}
          <a href="/swagger-ui.html">API</a>
          ${themeSelector()}
          ${
            isSignedIn()
              ? html`<button class="btn btn-sm btn-default" @click=${() => signOut()}>Sign out</button>`
              : nothing
          }
        </div>
      </div>
      ${isSignedIn() ? navigation(sections, section) : nothing}
    </header>
    <main id="main" class="container-xxl py-3" tabindex="-1">
      ${isSignedIn() || section?.isPublic ? content(section, route, error) : signInPage()}
    </main>
    ${actionDialog()}
  `;
}

/** Following the link would replace the route. */
function skipToMain(event) {
  event.preventDefault();
  document.getElementById("main").focus();
}

function connectionState() {
  if (!isSignedIn()) {
    return badge("Not connected");
  }
  if (stream.failures > 0) {
    return badge("Reconnecting", "warning");
  }
  if (!stream.status) {
    return badge("Connecting");
  }
  return isStale() ? badge("Outdated", "danger") : badge("Live", "success");
}

const COUNTS = { Overview: riskCount, Alerts: alertCount };

function navigation(sections, current) {
  const shown = sections.filter(({ page, isGlobal }) => page && (!isGlobal || hasScope("READ")));
  const groups = Map.groupBy(shown, ({ group }) => group);
  const link = (path, text, active) => html`
    <a class="nav-link ${active ? "active" : ""}" aria-current=${active ? "page" : nothing} href=${href(path)}>
      ${text}
    </a>
  `;
  const siblings = groups.get(current?.group) ?? [];
  return html`
    <nav class="container-xxl" aria-label="Pages">
      <div class="nav nav-underline row-gap-0">
        ${[...groups].map(([group, [{ path }]]) =>
          link(path, html`${group} ${COUNTS[group]?.()}`, group === current?.group),
        )}
      </div>
      ${
        siblings.length > 1
          ? html`
              <div class="nav nav-pills py-2">
                ${siblings.map(({ path, label }) => link(path, label, path === current.path))}
              </div>
            `
          : nothing
      }
    </nav>
  `;
}

function content(section, route, error) {
  if (error) {
    return html`${heading("This page cannot be shown")}${notice("danger", String(error))}`;
  }
  const page = route.id ? section?.detail : section?.page;
  if (!page) {
    return html`
      ${heading("Page not found")}
      <p><a href=${href("")}>Go to the overview</a></p>
    `;
  }
  if (section.isPublic) {
    return page(route);
  }
  if (!stream.status) {
    return spinner();
  }
  return html`
    <div id="notices" role="status">${systemNotices()}</div>
    <div class=${isStale() ? "stale" : ""}>${keyed(route.path, page({ ...route, status: stream.status }))}</div>
  `;
}
