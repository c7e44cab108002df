/** A worker's disk and cache use, as cells of the table of workers. */

import { html } from "./vendor/htm-preact-standalone.js";
import { byteSize } from "./format.js";
import { span } from "./parts.js";

const DISK_WARNING_SHARE = 0.9;

/** @param {{ id: string, overview?: import("./overview.js").Overview }} properties */
export function DiskCells({ id, overview }) {
  const last = overview?.workers[id];
  if (!overview || !last) {
    return html`<td class="muted">–</td><td class="muted">–</td><td class="muted">–</td>`;
  }
  const { sample, ageMillis } = last;
  const { bytes, limitBytes } = sample.cache ?? { bytes: 0, limitBytes: 0 };
  const share = sample.freeBytes < 0 || sample.totalBytes === 0 ? 0 : 1 - sample.freeBytes / sample.totalBytes;
  const isFull = share >= DISK_WARNING_SHARE || overview.diskLow.includes(id);
  return html`
    <td class="nowrap numbers" title="And ${byteSize(sample.logBytes)} of write-ahead log">${byteSize(sample.storedBytes)}</td>
    <td class="nowrap numbers" title=${limitBytes ? `${byteSize(bytes)} of ${byteSize(limitBytes)}` : null}>
      ${limitBytes ? `${Math.round((100 * bytes) / limitBytes)} % full` : "–"}
    </td>
    <td class="numbers ${isFull ? "warn-text" : ""}">
      <span class="share" aria-hidden="true"><i class=${isFull ? "full" : "holds"} style=${{ width: `${100 * share}%` }}></i></span>
      <span class="nowrap">${sample.freeBytes < 0 ? "unknown" : `${byteSize(sample.freeBytes)} free`}</span>
      ${ageMillis > 2 * overview.intervalMillis && html` <span class="warn-text nowrap">(${span(ageMillis)} ago)</span>`}
    </td>`;
}
