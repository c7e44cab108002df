/** The largest keys and prefixes. They are found by a scan, so only on request. */

import { html } from "./vendor/htm-preact-standalone.js";
import { ask, COUNTING_MILLIS } from "./api.js";
import { byteSize, counted } from "./format.js";
import { KeyName, keyOf } from "./names.js";
import { Card, Failure, Table, useRequest } from "./parts.js";
import { keyHref } from "./route.js";

/**
 * @typedef {{ db: number, key?: string, keyBase64?: string, type?: string, keys: number, bytes: number }} Item
 * @typedef {{ keys: Item[], prefixes: Item[], scannedKeys: number, scannedBytes: number, complete: boolean }} Scan
 */

/** @param {{ db?: number }} properties without `db`, all databases are scanned */
export function Largest({ db }) {
  const [state, run] = useRequest();
  /** @type {Scan | undefined} */
  const found = state.value;
  const scan = () => run(async () => (await ask(`/ui/api/largest?db=${db ?? "all"}`, { signal: AbortSignal.timeout(COUNTING_MILLIS) })).json());
  const button = html`<button type="button" disabled=${state.busy} onClick=${scan}>${state.busy ? "Scanning…" : "Find the largest"}</button>`;
  return html`<${Card} title="Largest keys" name="largest" aside=${button}>
    ${state.problem && html`<${Failure} problem=${state.problem} />`}
    <p class="muted" role="status">
      ${found ? `Scanned ${counted(found.scannedKeys, "key")} of ${byteSize(found.scannedBytes)}.` : "A scan reads the names and sizes of all keys, while clients continue."}
      ${found?.complete === false && html` <b class="warn-text">Incomplete: the time ran out. Narrow it with <code>quorate top --largest --db N --prefix TEXT</code>.</b>`}
    </p>
    ${found && html`<div class="halves">
      <${Table} label="Largest keys" columns=${["Key", "Database", "Type", "Size"]}>
        ${found.keys.map((item) => html`<${Row} item=${item} href=${keyHref(item.db, keyOf(item))} detail=${item.type} />`)}
      <//>
      <${Table} label="Largest prefixes" columns=${["Prefix", "Database", "Keys", "Size"]}>
        ${found.prefixes.map((item) => html`<${Row} item=${item} detail=${item.keys.toLocaleString()} />`)}
      <//>
    </div>`}
  <//>`;
}

/** @param {{ item: Item, href?: string, detail?: string }} properties */
function Row({ item, href, detail }) {
  return html`<tr>
    <th scope="row"><a class="mono clamped" href=${href}><${KeyName} name=${keyOf(item)} /></a></th>
    <td class="numbers">${item.db}</td>
    <td>${detail}</td>
    <td class="nowrap numbers">${byteSize(item.bytes)}</td>
  </tr>`;
}
