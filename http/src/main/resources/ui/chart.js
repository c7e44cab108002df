/** A line chart over time. The pointer or the arrow keys select the point whose values the legend shows. */

import { html, useState } from "./vendor/htm-preact-standalone.js";
import { clockTime, counted } from "./format.js";

/** A young cluster's chart still spans this long. */
const MIN_SPAN_MILLIS = 120_000;
const MAX_MARKS = 20;

/** @typedef {import("./overview.js").Point} Point */
/** @typedef {{ name: string, style: string, valueOf: (point: Point) => number | null }} Series */
/** @typedef {{ atMillis: number, label: string }} Mark */

/**
 * Returns the values of the grid lines, from the bottom to the top.
 *
 * @param {number[]} values
 * @param {boolean} logarithmic
 */
function gridOf(values, logarithmic) {
  const highest = Math.max(logarithmic ? 1_000 : 1, ...values);
  if (logarithmic) {
    const low = Math.floor(Math.log10(Math.max(10, Math.min(100, ...values))));
    return Array.from({ length: Math.ceil(Math.log10(highest)) - low + 1 }, (_, step) => 10 ** (low + step));
  }
  const power = 10 ** Math.floor(Math.log10(highest));
  const top = power * ([1, 2, 3, 4, 6, 8].find((factor) => factor * power >= highest) ?? 10);
  return [0, top / 2, top];
}

/**
 * @param {{ title: string, series: Series[], format: (value: number) => string, logarithmic?: boolean,
 *   overview: import("./overview.js").Overview, marks: Mark[] }} properties
 */
export function Chart({ title, series, format, logarithmic = false, overview: { points, nowMillis, intervalMillis }, marks }) {
  const [chosenMillis, choose] = useState(null);
  const from = Math.min(points[0]?.atMillis ?? nowMillis, nowMillis - MIN_SPAN_MILLIS);
  const values = series.flatMap(({ valueOf }) => points.flatMap((point) => valueOf(point) ?? []));
  const grid = gridOf(values, logarithmic);
  const scale = logarithmic ? Math.log10 : Number;
  const [bottom, top] = [scale(grid[0]), scale(grid[grid.length - 1])];
  const x = (/** @type {number} */ millis) => (100 * (millis - from)) / (nowMillis - from);
  const y = (/** @type {number} */ value) => 100 - (100 * (scale(Math.max(value, grid[0])) - bottom)) / (top - bottom);

  /** A line is interrupted where points or values are missing. */
  const pathOf = (/** @type {Series} */ { valueOf }) =>
    points.map((point, at) => {
      const [value, before] = [valueOf(point), points[at - 1]];
      const joins = before && valueOf(before) !== null && point.atMillis - before.atMillis < 2.5 * intervalMillis;
      return value === null ? "" : `${joins ? "L" : "M"}${x(point.atMillis).toFixed(2)},${y(value).toFixed(2)}h0`;
    }).join("");

  const index = chosenMillis === null ? -1 : points.findIndex((point) => point.atMillis >= chosenMillis - intervalMillis / 2);
  const shown = points.at(index);
  const onPointer = (/** @type {PointerEvent & { currentTarget: Element }} */ event) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    choose(from + ((event.clientX - left) / width) * (nowMillis - from));
  };
  const onKeyDown = (/** @type {KeyboardEvent} */ event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1, PageUp: -12, PageDown: 12 }[event.key];
    if (step && shown) {
      event.preventDefault();
      choose(points[Math.min(Math.max(points.indexOf(shown) + step, 0), points.length - 1)].atMillis);
    }
  };
  const textOf = (/** @type {Series} */ { valueOf }) => {
    const value = shown ? valueOf(shown) : null;
    return value === null ? "–" : format(value);
  };
  return html`<figure class="chart" aria-label=${title}>
    <figcaption>
      <h3>${title}</h3>
      <ul class="legend" aria-live=${index < 0 ? "off" : "polite"}>
        ${series.map((each) => html`<li><i class="dot ${each.style}"></i>${each.name} <b class="numbers">${textOf(each)}</b></li>`)}
      </ul>
    </figcaption>
    <div class="plot" tabindex="0" role="group" aria-label="${title}, at most ${format(Math.max(0, ...values))}; use the arrow keys to read the values"
      onPointerMove=${onPointer} onPointerLeave=${() => choose(null)} onKeyDown=${onKeyDown} onBlur=${() => choose(null)}>
      ${grid.map((value) => html`<span class="grid-line" aria-hidden="true" style=${{ top: `${y(value)}%` }}><span>${format(value)}</span></span>`)}
      ${marks.filter(({ atMillis }) => atMillis >= from).slice(-MAX_MARKS).map(({ atMillis, label }) => html`
        <span class="failover" role="img" aria-label="${label} at ${clockTime(atMillis)}" style=${{ left: `${Math.min(100, x(atMillis))}%` }}>
          <span>${label}</span>
        </span>`)}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        ${[...series].reverse().map((each) => html`<path class=${each.style} d=${pathOf(each)} />`)}
      </svg>
      ${index >= 0 && shown && html`<span class="cursor" style=${{ left: `${x(shown.atMillis)}%` }}></span>`}
    </div>
    <p class="axis hint">
      <span>${clockTime(from)}</span>
      <span>${shown?.unreported ? `without ${counted(shown.unreported, "worker")}, ` : ""}${clockTime(shown?.atMillis ?? nowMillis)}</span>
    </p>
  </figure>`;
}
