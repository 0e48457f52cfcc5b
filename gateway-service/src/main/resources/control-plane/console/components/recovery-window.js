import { formatSeconds, formatTime, secondsBetween } from "../format.js";
import { html } from "../libraries.js";
import { empty, note, table } from "./widgets.js";

export const latestWindow = (windows) => windows.toSorted((a, b) => Date.parse(a.until) - Date.parse(b.until)).at(-1);

/** Says that a window can be extended, unless it ends at a gap in the WAL. */
export const laterTargets = ({ missingSegment }) =>
  missingSegment
    ? ""
    : "While the primary archives WAL, you can also restore to a later time, because a restore first archives the rest.";

/** Draws the recovery windows and the backups on a time axis that ends now, and lists the windows. */
export function recoveryWindows({ windows, backups }) {
  if (windows.length === 0) {
    return empty("Nothing can be restored. A window begins when a backup and its WAL are in the repository.");
  }
  const start = Math.min(...windows.map((window) => Date.parse(window.from)));
  const position = (time) => Math.min(100, Math.max(0, (100 * (Date.parse(time) - start)) / (Date.now() - start)));
  const period = ({ from, until }) => html`
    <div class="period" .style=${`left: ${position(from)}%; right: ${100 - position(until)}%`}></div>
  `;
  const marker = (backup) => html`
    <div class="marker" title=${backup.label} .style=${`left: ${position(backup.completedAt)}%`}></div>
  `;
  const columns = {
    From: (window) => formatTime(window.from),
    Until: (window) => html`
      ${formatTime(window.until)}
      ${note(window.missingSegment && `Ends at the missing WAL segment ${window.missingSegment}`)}
    `,
    Length: (window) => formatSeconds(Math.round(secondsBetween(window.from, window.until))),
    Timeline: (window) => window.timeline,
  };
  return html`
    <div aria-hidden="true">
      <div class="recovery-axis">${windows.map(period)}${backups.map(marker)}</div>
      <div class="d-flex flex-wrap justify-content-between column-gap-3 small text-body-secondary mb-2">
        <span>${formatTime(start)}</span>
        <span>
          <span class="swatch period"></span>
          Recoverable
          <span class="swatch marker ms-3"></span>
          Backup
        </span>
        <span>Now</span>
      </div>
    </div>
    ${table("Recovery windows", windows, columns, { key: (window) => `${window.timeline} ${window.fromLsn}` })}
    ${note(laterTargets(latestWindow(windows)))}
  `;
}
