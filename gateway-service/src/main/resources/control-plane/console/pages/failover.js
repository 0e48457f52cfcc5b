import { failoverTitle, phaseBar } from "../components/failovers.js";
import { eventList } from "../components/timeline.js";
import { card, facts, heading, link, loaded, note, notice, stateBadge, table } from "../components/widgets.js";
import { formatDuration, formatTime, label } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { queryString } from "../router.js";

const PHASES = {
  detect: "confirm that the primary has failed",
  fence: "stop the old primary from acknowledging writes",
  promote: "promote the best standby",
  route: "point standbys and gateways to the new primary, at which point writes resume",
  verify: "commit a test write",
  recover: "bring the remaining standbys back",
};

export function failoverPage({ id }) {
  const result = query(`/failovers/${id}`, { intervalMs: 2000 });
  const report = result.data;
  return html`
    ${report ? heading(failoverTitle(report), { state: stateBadge(report.state) }) : heading("Failover")}
    ${loaded(result, incident)}
  `;
}

function incident(report) {
  const names = [...new Set(report.phases.map((phase) => phase.name))];
  const glossary = report.kind !== "SPARE_ACTIVATION" && names.map((name) => `${label(name)}: ${PHASES[name]}. `);
  const summary = facts({
    Cluster: link("clusters", report.cluster),
    "Write outage": report.outage && formatDuration(report.outage),
    Uncertainty: report.outageUncertainty && `± ${formatDuration(report.outageUncertainty)}`,
    Preparation: report.preparation && formatDuration(report.preparation),
    Incident: report.incident && link("incidents", report.incident),
    Outcome: report.outcome,
    "Data loss": report.dataLossSummary,
    Started: formatTime(report.startedAt),
    "Started by": report.startedBy,
    Attempts: report.attempts > 1 ? report.attempts : undefined,
  });
  return html`
    ${report.allowDataLoss && notice("warning", `The operator allowed data loss: ${report.allowDataLoss}`)}
    ${report.dataLoss.map((loss) => notice(loss.transactions === 0 ? "info" : "warning", loss.message))}
    ${card(
      "Summary",
      html`
        ${summary}
        <p class="mt-2 mb-0">Cause: ${report.operation.replace(`${report.kind}, `, "")}</p>
      `,
    )}
    ${card("Phases", html`${phaseBar(report)}${note(glossary)}`)}
    ${aftermath(report)} ${card("Journal", events(report))}
  `;
}

function aftermath({ verification, rejoined }) {
  const rows = [
    ...(verification
      ? [{ id: "Test write", result: stateBadge(verification.write), detail: "A write through the new primary" }]
      : []),
    ...(verification?.checks ?? []).map((check) => ({
      id: `Consistency check ${check.name}`,
      result: stateBadge(check.outcome),
      detail: check.detail ?? `${check.onPrimary} on the primary, ${check.onStandby} on ${check.standby}`,
    })),
    ...rejoined.map(({ node, rejoinMethod, at, retainedDirectory }) => ({
      id: `Rejoin of ${node}`,
      result: rejoinMethod,
      detail: html`${formatTime(at)}${note(retainedDirectory && `The old data is in ${retainedDirectory}`)}`,
    })),
  ];
  const columns = { Step: (row) => row.id, Result: (row) => row.result, Detail: (row) => row.detail };
  return rows.length === 0 ? nothing : card("Verification and rejoin", table("Verification and rejoin", rows, columns));
}

function events({ cluster, suspectedAt, startedAt, revisions }) {
  const filter = { cluster, from: suspectedAt ?? startedAt, limit: 200, after: Math.max(...revisions) + 1 };
  const list = loaded(query(`/journal${queryString(filter)}`, { intervalMs: 60000 }), ({ items }) =>
    eventList(items.toReversed()),
  );
  return html`
    <details>
      <summary>Events of ${cluster} during this incident</summary>
      ${list}
    </details>
  `;
}
