import { currentValue } from "../history.js";
import { html, nothing, uPlot } from "../libraries.js";

const HEIGHT = 150;
const MIN_SPAN_S = 60;
/** The number of --series-N colors in console.css. */
const COLORS = 5;
const AXIS_TIME = new Intl.DateTimeFormat(undefined, { timeStyle: "medium", hourCycle: "h23" });

/** Draws `chart` with uPlot, and follows changes of its size and of the theme. */
class TimeChart extends HTMLElement {
  #plot = null;
  #layout = "";
  #chart = null;
  #drawnSamples = null;
  #resizes = new ResizeObserver(() => this.#draw());

  set chart(chart) {
    this.#chart = chart;
    this.#draw();
  }

  connectedCallback() {
    this.#resizes.observe(this);
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
    this.#plot?.destroy();
    this.#plot = null;
  }

  #draw() {
    if (this.clientWidth === 0) {
      return;
    }
    const { samples, series } = this.#chart;
    const layout = [this.clientWidth, document.documentElement.dataset.bsTheme, series].join();
    if (this.#plot && layout === this.#layout && samples === this.#drawnSamples) {
      return;
    }
    const data = [
      samples.map(({ time }) => time),
      ...series.map((name) => samples.map(({ values }) => values[name] ?? null)),
    ];
    if (this.#plot && layout === this.#layout) {
      this.#plot.setData(data);
    } else {
      this.#plot?.destroy();
      this.#plot = new uPlot(this.#options(), data, this);
    }
    this.#layout = layout;
    this.#drawnSamples = samples;
  }

  #options() {
    const { series, format, minimumRange, increments } = this.#chart;
    const color = (name) => getComputedStyle(this).getPropertyValue(name);
    const axis = {
      stroke: color("--bs-secondary-color"),
      grid: { stroke: color("--bs-border-color"), width: 1 },
      ticks: { show: false },
    };
    return {
      width: this.clientWidth,
      height: HEIGHT,
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: { range: ({ data: [times] }) => timeRange(times) },
        y: { range: (plot, min, max) => [0, Math.max(minimumRange, max * 1.1)] },
      },
      axes: [
        { ...axis, size: 24, space: 90, values: (plot, times) => times.map((time) => AXIS_TIME.format(time * 1000)) },
        { ...axis, size: 68, ...(increments && { incrs: increments }), values: (plot, values) => values.map(format) },
      ],
      series: [
        {},
        ...series.map((name, index) => ({
          stroke: color(`--series-${index % COLORS}`),
          width: 2,
          points: { size: 4 },
        })),
      ],
    };
  }
}

function timeRange(times) {
  const end = times.at(-1) ?? Date.now() / 1000;
  return [Math.min(times[0] ?? end, end - MIN_SPAN_S), end];
}

customElements.define("time-chart", TimeChart);

/**
 * Renders a line chart, with the latest values as text.
 *
 * @param chart `samples` from history.js, the names of the `series` to draw, a `format` function for values, and the
 *     `minimumRange` and optionally the allowed tick `increments` of the value axis. `maxAge` is the seconds for
 *     which the last sample is current
 */
export function lineChart(title, chart) {
  const latest = (name, index) => {
    const value = currentValue(chart.samples, name, chart.maxAge);
    const key = html`
      <span class="swatch" .style=${`background: var(--series-${index % COLORS})`}></span>
      ${name}
    `;
    return html`
      <span>
        ${chart.series.length > 1 ? key : nothing}
        <strong>${value === null ? "–" : chart.format(value)}</strong>
      </span>
    `;
  };
  return html`
    <figure class="col-12 col-lg mb-2" aria-label=${title}>
      <figcaption class="d-flex flex-wrap column-gap-3">
        <span class="me-auto">${title}</span>
        ${chart.series.map(latest)}
      </figcaption>
      <time-chart aria-hidden="true" .chart=${chart}></time-chart>
    </figure>
  `;
}
