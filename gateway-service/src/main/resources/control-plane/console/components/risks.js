// The findings of `holdfast doctor`.

import { plural } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { isStale, stream } from "../status.js";
import { activityList, ago, badge, card, link, note, runbookLink, stateBadge, withCode } from "./widgets.js";

const RISKS_SHOWN = 5;
const SUBJECT_SECTIONS = { cluster: "clusters", node: "nodes", plan: "dr-plans" };

/** A diagnosis asks every PostgreSQL agent, so a large installation is checked less often. */
function diagnosis() {
  const databases = stream.status?.clusters.filter(({ primary }) => primary?.guaranteed).length ?? 0;
  const costMs = 250 * databases;
  return query("/diagnosis", { intervalMs: 10000 + costMs, minIntervalMs: 3000 + costMs, version: isStale() });
}

const isRisk = ({ severity }) => severity !== "NOTE";

/** Counts the risks for the navigation. An unknown count must not look like zero. */
export function riskCount() {
  const { data, error } = diagnosis();
  if (error) {
    return badge("unknown", "warning");
  }
  if (!data) {
    return badge("checking");
  }
  const risks = data.items.filter(isRisk);
  const tone = risks[0]?.severity === "CRITICAL" ? "danger" : "warning";
  return risks.length === 0 ? nothing : badge(plural(risks.length, "risk"), tone);
}

/** Lists all findings, or says that there is no risk. */
export function risksCard() {
  const result = diagnosis();
  const checked = result.receivedAt && note(html`Checked ${ago(new Date(result.receivedAt).toISOString())}`);
  return card("Risks", findings(result, result.data?.items ?? []), checked);
}

/** Lists the risks of some subjects, such as "node db-1". Renders nothing if they are known to have none. */
export function risksOfCard(subjects) {
  const result = diagnosis();
  const items = result.data?.items.filter(({ subject, severity }) => severity === "UNKNOWN" || subjects.has(subject));
  return items?.length === 0 && !result.error ? nothing : card("Risks", findings(result, items ?? []));
}

function findings({ data, error }, items) {
  const list = (shown) => activityList(shown, (item) => items.indexOf(item), finding);
  const rest = items.slice(RISKS_SHOWN);
  return html`
    ${verdict(data, error, items)} ${list(items.slice(0, RISKS_SHOWN))}
    ${
      rest.length > 0
        ? html`<details class="mt-2"><summary>${plural(rest.length, "more finding")}</summary>${list(rest)}</details>`
        : nothing
    }
  `;
}

function verdict(data, error, items) {
  const paragraph = (content) => html`<p class=${items.length > 0 ? "mb-2" : "mb-0"}>${content}</p>`;
  if (error) {
    const outdated = items.length > 0 ? " The list below is outdated." : "";
    return paragraph(html`${stateBadge("UNKNOWN")} The check for risks failed: ${error.message}${outdated}`);
  }
  if (!data) {
    return paragraph(html`${stateBadge("UNKNOWN")} Checking…`);
  }
  return items.some(isRisk) ? nothing : paragraph(badge("No risks found", "success"));
}

function finding({ severity, subject, summary, next, runbookUrl }) {
  const [kind, id] = subject.split(" ");
  return html`
    ${stateBadge(severity)}
    <strong>${SUBJECT_SECTIONS[kind] ? link(SUBJECT_SECTIONS[kind], id, subject) : subject}:</strong>
    ${withCode(summary)}
    ${note((next || runbookUrl) && html`Next: ${withCode(next)} ${runbookUrl && runbookLink(runbookUrl)}`)}
  `;
}
