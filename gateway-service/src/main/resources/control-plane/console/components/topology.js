// The topology diagram: the gateway above a column for each zone, and a row for each cluster.

import { formatNumber, plural } from "../format.js";
import { isGlobalGateway, requestRate } from "../history.js";
import { html, nothing, repeat, svg } from "../libraries.js";
import { href } from "../router.js";
import { byUrgency, groupByState, NODE_STATES, nodeState, primaryWarning } from "./node-state.js";
import { link, note } from "./widgets.js";

const MAX_CLUSTERS = 8;
/** With more zones than this, each region is one column. */
const MAX_ZONES = 6;
/** A cell with more nodes than this shows a count for each state. */
const MAX_NODES_IN_CELL = 4;

// Dimensions, in pixels.
const LABEL_WIDTH = 132;
const MIN_COLUMN_WIDTH = 172;
const PREFERRED_WIDTH = 790;
const GATEWAY_HEIGHT = 36;
const REGION_TOP = 88;
const FIRST_ROW_TOP = REGION_TOP + 52;
const BOX_HEIGHT = 26;
const BOX_PITCH = 32;
const BOX_INSET = 24;
const ROW_PADDING = 12;
const CHARACTER_WIDTH = 7.5;

export function topologyDiagram({ regions, clusters }) {
  const columns = layOutColumns(regions);
  const rows = layOutRows(byUrgency(clusters).slice(0, MAX_CLUSTERS), columns);
  const width = columns.at(-1).x + columns.at(-1).width;
  const height = (rows.at(-1)?.bottom ?? FIRST_ROW_TOP) + 2;
  const center = (LABEL_WIDTH + width) / 2;
  const more = html`
    Showing ${MAX_CLUSTERS} of ${link("clusters", "", plural(clusters.length, "cluster"))}, those with problems first.
  `;
  return html`
    <div class="overflow-x-auto" tabindex="0" role="group" aria-label="Topology diagram">
      <svg class="topology" viewBox="0 0 ${width} ${height}" .style=${`--width: ${width}px`}>
        <defs>
          <marker id="arrow" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="5" markerHeight="5" orient="auto">
            <path d="M0 0 8 4 0 8z" />
          </marker>
        </defs>
        ${regions.map((region) =>
          drawRegion(
            region,
            columns.filter((column) => column.region === region.id),
            center,
            height,
          ),
        )}
        <g class="box primary">
          <rect x=${center - 70} y="1" width="140" height=${GATEWAY_HEIGHT} rx="8" />
          <text x=${center} y="20" text-anchor="middle" class="fw-semibold">
            ${isGlobalGateway() ? "Global gateway" : "Gateway"}
          </text>
        </g>
        ${repeat(
          rows,
          (row) => row.cluster.id,
          (row) => drawRow(row, width),
        )}
      </svg>
    </div>
    ${note(html`<span class="d-flex flex-wrap column-gap-3">${legend(rows)}</span>`)}
    ${note(clusters.length > MAX_CLUSTERS && more)}
  `;
}

function legend(rows) {
  const boxes = rows.flatMap((row) => row.boxes);
  const states = Object.entries(NODE_STATES).filter(([state]) => boxes.some((box) => box.state === state));
  return [
    ...states.map(([state, { symbol }]) => html`<span>${symbol} ${state}</span>`),
    boxes.some((box) => box.node?.role === "PRIMARY") ? html`<span>→ From a primary to its standbys</span>` : nothing,
  ];
}

function layOutColumns(regions) {
  const zones = regions.flatMap((region) => region.zones.map((zone) => ({ region: region.id, zone })));
  const columns = zones.length > MAX_ZONES ? regions.map((region) => ({ region: region.id })) : zones;
  const width = Math.max(MIN_COLUMN_WIDTH, (PREFERRED_WIDTH - LABEL_WIDTH) / columns.length);
  return columns.map((column, index) => ({ ...column, x: LABEL_WIDTH + index * width, width }));
}

function layOutRows(clusters, columns) {
  let bottom = FIRST_ROW_TOP;
  return clusters.map((cluster) => {
    const top = bottom;
    const cells = columns.map(({ region, zone, x, width }) => {
      const nodes = cluster.members.filter((node) => node.region === region && (!zone || node.zone === zone));
      return boxesFor(nodes).map((box, index) => ({
        ...box,
        x: x + BOX_INSET,
        y: top + ROW_PADDING + index * BOX_PITCH,
        width: width - BOX_INSET - 14,
      }));
    });
    const warning = cluster.primary && primaryWarning(cluster.primary);
    bottom += 2 * ROW_PADDING + BOX_PITCH * Math.max(warning ? 1.5 : 1, ...cells.map((cell) => cell.length));
    return { cluster, warning, top, bottom, boxes: cells.flat() };
  });
}

function boxesFor(nodes) {
  if (nodes.length > MAX_NODES_IN_CELL) {
    return groupByState(nodes).map(({ state, nodes: { length } }) => ({
      key: `${nodes[0].id}/${state}`,
      state,
      text: `${formatNumber(length)} ${state.toLowerCase()}`,
      filter: { state },
    }));
  }
  return nodes.map((node) => {
    const state = nodeState(node);
    const detail = state === "Serving" ? node.role.replace("ACTIVE", "") : state;
    return { key: node.id, state, text: node.id, detail: detail.toLowerCase(), node };
  });
}

function drawRegion(region, columns, gatewayX, height) {
  const [{ x, width: columnWidth }] = columns;
  const width = columns.length * columnWidth;
  const center = x + width / 2;
  const rate = requestRate((traffic) => traffic.region === region.id);
  const routing = region.off ? "off" : region.share < 100 && `${region.share}% share`;
  const edge = [routing, rate !== undefined && `${formatNumber(rate)} req/s`].filter(Boolean).join(", ");
  return svg`
    <path class="edge ${region.off || region.takingTraffic === 0 ? "down" : ""}" marker-end="url(#arrow)"
      d="M${gatewayX} ${GATEWAY_HEIGHT} v20 H${center} V${REGION_TOP}"/>
    <text class="secondary" x=${center + 8} y=${REGION_TOP - 16}>${edge}</text>
    <rect class="region" x=${x + 4} y=${REGION_TOP} width=${width - 8} height=${height - REGION_TOP - 1} rx="8"/>
    <text class="fw-semibold" x=${center} y=${REGION_TOP + 18} text-anchor="middle">
      ${truncate(region.displayName, width - 16)}
    </text>
    ${columns.map(
      ({ x, zone }) =>
        zone &&
        svg`
      <text class="secondary" x=${x + BOX_INSET} y=${REGION_TOP + 40}>
        ${truncate(`Zone ${zone}`, columnWidth - BOX_INSET)}
      </text>`,
    )}`;
}

function drawRow({ cluster, warning, top, bottom, boxes }, width) {
  return svg`
    <path class="separator" d="M0 ${top} H${width - 4}"/>
    <a href=${href("clusters", cluster.id)} aria-label="Cluster ${cluster.id}">
      <text class="cluster" x="2" y=${top + 20}>${truncate(cluster.id, LABEL_WIDTH)}</text>
    </a>
    <text class="secondary" x="2" y=${top + 40}>
      ${formatNumber(cluster.healthy)}/${formatNumber(cluster.nodes)} healthy
    </text>
    <text class="warning" x="2" y=${top + 58}>${warning}</text>
    ${drawReplication(boxes, bottom - ROW_PADDING + 2)}
    ${repeat(
      boxes,
      (box) => box.key,
      (box) => drawBox(cluster, box),
    )}`;
}

/** Connects the primary to each standby, along a line at `y` below the boxes. */
function drawReplication(boxes, y) {
  const primary = boxes.find((box) => box.node?.role === "PRIMARY");
  const middle = (box) => box.y + BOX_HEIGHT / 2;
  return boxes
    .filter((box) => primary && box.node?.role === "STANDBY")
    .map(
      (standby) => svg`
      <path class="edge ${standby.node.health === "HEALTHY" ? "" : "down"}" marker-end="url(#arrow)"
        d="M${primary.x} ${middle(primary)} h-13 ${standby.x === primary.x ? "" : `V${y} H${standby.x - 13}`}
          V${middle(standby)} h13"/>`,
    );
}

function drawBox(cluster, { x, y, width, state, text, detail = "", filter, node }) {
  const { tone, symbol } = NODE_STATES[state];
  const name = node ? `${node.id}, ${node.role.toLowerCase()}, ${state.toLowerCase()}` : `${text} in ${cluster.id}`;
  const middle = y + BOX_HEIGHT / 2 + 1;
  const textWidth = width - 30;
  const detailFits = (text.length + detail.length) * CHARACTER_WIDTH <= textWidth;
  return svg`
    <a class="box ${tone} ${node?.role === "PRIMARY" ? "leader" : ""}"
      href=${node ? href("nodes", node.id) : href("clusters", cluster.id, filter)} aria-label=${name}>
      <title>${name}</title>
      <rect x=${x} y=${y} width=${width} height=${BOX_HEIGHT} rx="6"/>
      <text x=${x + 8} y=${middle}>${symbol} ${truncate(text, textWidth)}</text>
      <text class="detail" x=${x + width - 8} y=${middle} text-anchor="end">${detailFits ? detail : ""}</text>
    </a>`;
}

/** Keeps the end of the text, in which the IDs of a cluster's nodes differ. */
function truncate(text, width) {
  const length = Math.max(4, Math.floor(width / CHARACTER_WIDTH));
  return text.length > length ? `…${text.slice(1 - length)}` : text;
}
