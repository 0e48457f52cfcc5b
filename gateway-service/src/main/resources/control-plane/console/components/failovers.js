import { formatSeconds, label, parseDuration, secondsBetween } from "../format.js";
import { html } from "../libraries.js";
import { inPlaceOf } from "./notices.js";

export function failoverTitle({ kind, formerPrimary, primary }) {
  if (kind === "SPARE_ACTIVATION") {
    return `Spare${primary ? ` ${primary}` : ""}${inPlaceOf(formerPrimary)}`;
  }
  return `${label(kind)} from ${formerPrimary}${primary ? ` to ${primary}` : ""}`;
}

const phaseSeconds = (phase) => (phase.duration ? parseDuration(phase.duration) : secondsBetween(phase.startedAt));

/** Draws the phases to scale. A phase repeats if a candidate failed, and has no duration while it is in progress. */
export function phaseBar({ phases }) {
  const total = phases.reduce((sum, phase) => sum + phaseSeconds(phase), 0) || 1;
  const segment = (phase) => html`
    <div
      class="phase-${phase.name} ${phase.duration ? "" : "progress-bar-striped progress-bar-animated"}"
      title=${label(phase.name)}
      .style=${`flex-grow: ${(100 * phaseSeconds(phase)) / total}`}
    ></div>
  `;
  const legend = (phase) => html`
    <li>
      <span class="swatch phase-${phase.name}"></span>
      ${label(phase.name)}
      <strong>${formatSeconds(phaseSeconds(phase))}</strong>
      ${phase.duration ? "" : " so far"}
    </li>
  `;
  return html`
    <div class="phase-bar" aria-hidden="true">${phases.map(segment)}</div>
    <ol class="list-unstyled d-flex flex-wrap column-gap-4 my-2" aria-label="Phases">
      ${phases.map(legend)}
    </ol>
  `;
}
