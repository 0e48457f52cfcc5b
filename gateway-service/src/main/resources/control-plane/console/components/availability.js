import { formatDuration, formatNumber, formatSeconds, parseDuration } from "../format.js";
import { html, nothing } from "../libraries.js";
import { query } from "../queries.js";
import { href } from "../router.js";
import { lineChart } from "./chart.js";
import { badge, card, facts, link, loaded, note, table } from "./widgets.js";

const POLLING = { intervalMs: 15000 };
const DAY_MS = 86400000;
const CLUSTERS_SHOWN = 20;

/** Without an objective, a day below this is marked. */
const DEFAULT_TARGET = 99.9;

/** Rounds down, so that a missed target never looks met. */
const formatAvailability = (percent) => `${(Math.floor(percent * 1000 + 1e-6) / 1000).toFixed(3)}%`;

function achieved({ availability, target }) {
  if (availability === undefined) {
    return "Not measured";
  }
  const text = formatAvailability(availability);
  return target === undefined ? text : badge(text, availability >= target ? "success" : "danger");
}

const objective = ({ target, windowDays }) => (target === undefined ? "None" : `${target}% in ${windowDays} days`);

/** Says how much time the figure covers, which is less than the window for a new cluster. */
function coverage({ days, unobserved }) {
  const measured = days.reduce((sum, { observed = "0s" }) => sum + parseDuration(observed), 0);
  const gaps = parseDuration(unobserved) >= 1 ? `, ${formatDuration(unobserved)} unobserved` : "";
  return note(`${formatSeconds(Math.floor(measured))} measured${gaps}`);
}

const budget = ({ errorBudgetRemaining }) => {
  if (errorBudgetRemaining === undefined) return "–";
  return errorBudgetRemaining < 0 ? "Exhausted" : `${formatNumber(Math.floor(errorBudgetRemaining))}%`;
};

/** Draws one bar for each day of the window. A day without measurements is neither good nor bad. */
function dailyStrip({ days, windowDays, to, target = DEFAULT_TARGET }) {
  const byDate = new Map(days.map((day) => [day.start.slice(0, 10), day.availability]));
  const bars = Array.from({ length: windowDays }, (_, index) => {
    const date = new Date(Date.parse(to) - (windowDays - 1 - index) * DAY_MS).toISOString().slice(0, 10);
    const value = byDate.get(date);
    const tone = value === undefined ? "secondary-subtle" : value >= target ? "success" : "danger";
    return { tone, title: `${date}: ${value === undefined ? "not measured" : formatAvailability(value)}` };
  });
  const count = (wanted) => bars.filter(({ tone }) => tone === wanted).length;
  return html`
    <div class="strip" role="img" aria-label="${count("success")} days at or above ${target}%, ${count("danger")} below">
      ${bars.map(({ tone, title }) => html`<span class="bg-${tone}" title=${title}></span>`)}
    </div>
  `;
}

/** Lists the clusters, those with the least budget first. */
export function availabilityCard() {
  const columns = {
    Cluster: ({ cluster }) => link("clusters", cluster),
    Achieved: (item) => html`${achieved(item)}${coverage(item)}`,
    Objective: objective,
    "Budget left": budget,
    "By day": dailyStrip,
  };
  const rank = (item) => item.errorBudgetRemaining ?? 100 + (item.availability ?? 100);
  const body = loaded(query("/availability?limit=1000", POLLING), ({ items }) => {
    const shown = items.toSorted((a, b) => rank(a) - rank(b)).slice(0, CLUSTERS_SHOWN);
    return html`
      ${table("Availability", shown, columns, { key: ({ cluster }) => cluster, whenEmpty: "No cluster is declared." })}
      ${items.length > shown.length ? note(`The ${shown.length} clusters with the least budget left.`) : nothing}
    `;
  });
  return card("Availability", body, html`<a href=${href("activity", "", { kind: "incidents" })}>Incidents</a>`);
}

const clusterAvailability = (id) => query(`/clusters/${id}/availability`, POLLING);

export function clusterAvailabilityCard(id) {
  const body = loaded(
    clusterAvailability(id),
    (item) => html`
      ${facts({
        Achieved: html`${achieved(item)}${coverage(item)}`,
        Objective: objective(item),
        "Budget left": budget(item),
      })}
      ${dailyStrip(item)}
    `,
  );
  return card("Availability", body);
}

/** Draws the last six hours of a cluster. */
export function historyCharts(id) {
  return loaded(clusterAvailability(id), (item) => {
    const isHttp = item.indicator === "REQUESTS";
    const chart = (title, name, format) =>
      lineChart(title, { samples: samplesOf(item), series: [name], format, minimumRange: 1, maxAge: 150 });
    return html`
      <div class="row">
        ${isHttp ? chart("Client requests per second", "rate", formatNumber) : nothing}
        ${chart(isHttp ? "Failed requests" : "Time without writes", "bad", (percent) => `${formatNumber(percent)}%`)}
      </div>
      <div class="mb-3">
        ${note(`The last six hours by the minute${isHttp ? ", on all gateways" : ""}. A gap has no measurement.`)}
      </div>
    `;
  });
}

const samplesByResponse = new WeakMap();

/** A chart is redrawn when it gets another array. */
function samplesOf(item) {
  if (!samplesByResponse.has(item)) {
    const samples = item.minutes.flatMap(({ start, availability, good, bad, observed }, index) => {
      const time = Date.parse(start) / 1000;
      const seconds = parseDuration(observed);
      const values = {
        rate: seconds > 0 ? (good + bad) / seconds : null,
        bad: availability === undefined ? null : 100 - availability,
      };
      const follows = index === 0 || time - Date.parse(item.minutes[index - 1].start) / 1000 <= 60;
      return [...(follows ? [] : [{ time: time - 1, values: {} }]), { time, values }];
    });
    samplesByResponse.set(item, samples);
  }
  return samplesByResponse.get(item);
}

export const formatOutage = ({ outage, uncertainty }) => `${formatDuration(outage)} ± ${formatDuration(uncertainty)}`;
