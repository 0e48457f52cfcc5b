import { formatDuration, label } from "../format.js";
import { html } from "../libraries.js";
import { ago, link, note, stateBadge, table } from "./widgets.js";

export const drillTitle = ({ mode, plan }) => `${label(mode)} drill of ${plan}`;

/** Compares a measured recovery time or recovery point with its objective. */
export function measurement(result) {
  if (!result) {
    return "–";
  }
  const measured = result.measured ? formatDuration(result.measured) : "Not measured";
  return html`${stateBadge(result.verdict)}${note(`${measured}, objective ${formatDuration(result.objective)}`)}`;
}

export function drillTable(drills) {
  const columns = {
    Drill: (drill) => link("drills", drill.id, drillTitle(drill)),
    State: (drill) => stateBadge(drill.state),
    Started: (drill) => html`${ago(drill.startedAt)}${note(`by ${drill.startedBy}`)}`,
    "Recovery time": (drill) => measurement(drill.rto),
    "Recovery point": (drill) => measurement(drill.rpo),
  };
  return table("Drills", drills, columns, { whenEmpty: "No drill has been run." });
}
