/** The keys with a prefix, one page at a time. Keys that share their next part are one row, like a directory. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { DOCUMENT, isChunked, keysOf, list } from "./api.js";
import { OtherDatabase } from "./database.js";
import { byteSize, counted } from "./format.js";
import { KeyName, listingOf, nameOf, toInput } from "./names.js";
import { onListKeys, Table, TimeLeft } from "./parts.js";
import { PollStatus, usePoll } from "./poll.js";

export const DELIMITERS = ":/";
const PAGE_SIZE = 50;
const POLL_MILLIS = 5_000;

/** Beyond this many pages, the earliest ones but the first are forgotten. */
const MAX_PAGES_BACK = 1_000;

/**
 * @typedef {import("./names.js").Key} Key
 * @typedef {{ key: Key, revision?: string, size?: number, contentType?: string, expiresAt?: number | null, collection?: { type: string, length: number } }} Item
 * @typedef {{ items: Item[], prefixes?: Key[], cursor?: string }} Page
 */

/**
 * @param {{ db: number, rights: import("./overview.js").Rights, prefix: Key, isTree: boolean, worker: string, omitted: string, selected: Key | null, changes: number,
 *   takesFocus: boolean, hrefOf: (changes: { prefix?: Key, key?: Key }) => string }} properties
 *   `omitted` is cut from the start of each name
 */
export function Listing({ db, rights, prefix, isTree, worker, omitted, selected, changes, takesFocus, hrefOf }) {
  const [trail, setTrail] = useState([{ cursor: "", before: 0 }]);
  const { cursor, before } = trail[trail.length - 1];
  /** @type {import("./poll.js").Polled<Page>} */
  const polled = usePoll(
    () => (worker ? keysOf(db, worker, prefix, cursor, PAGE_SIZE) : list(db, prefix, cursor, PAGE_SIZE, isTree && DELIMITERS)),
    POLL_MILLIS,
    [cursor, changes],
    true,
  );
  const page = polled.value;
  const { prefixes: groups = [], items = [] } = page ?? {};
  const rows = groups.length + items.length;
  const table = useRef(null);
  // Opening a prefix removes the link that had the focus.
  useEffect(() => {
    if (takesFocus && document.activeElement === document.body) {
      table.current?.querySelector(".key").focus({ preventScroll: true });
    }
  }, [rows > 0]);
  const link = (/** @type {Key} */ key, /** @type {string} */ href, /** @type {number} */ at) => html`<th scope="row">
    <a class="key" href=${href} tabindex=${at === 0 ? 0 : -1}>
      <${KeyName} name=${(typeof key === "string" && key.slice(omitted.length)) || key} />
    </a>
  </th>`;
  const next = () => setTrail([trail[0], ...trail.slice(1).slice(-MAX_PAGES_BACK), { cursor: page?.cursor, before: before + rows }]);
  return html`
    <${PollStatus} polled=${polled} />
    ${page && rows === 0 && (worker || cursor || page.cursor ? html`<p class="empty">No keys here.</p>` : html`
      <p class="empty">Database ${db} has no keys${prefix && " with this prefix"}.</p>
      <${OtherDatabase} db=${db} rights=${rights} name=${prefix} isPrefix=${true} />`)}
    ${rows > 0 && html`<div class="keylist" ref=${table} onKeyDown=${onListKeys}>
      <${Table} label="Matching keys; use the arrow keys to navigate" columns=${worker ? ["Name"] : ["Name", "Type", "Size", "TTL"]}>
        ${groups.map((group, at) => html`<tr key=${`+${nameOf(group)}`} class="group">
          ${link(group, hrefOf(listingOf(group)), at)}<td class="muted" colspan="3">prefix</td>
        </tr>`)}
        ${items.map((item, at) => html`<tr key=${toInput(item.key)} aria-current=${selected !== null && toInput(item.key) === toInput(selected)}>
          ${link(item.key, hrefOf({ key: item.key }), groups.length + at)}${!worker && html`<${Details} item=${item} />`}
        </tr>`)}
      <//>
    </div>`}
    ${(trail.length > 1 || page?.cursor) && html`<nav class="pages" aria-label="Pages of keys">
      <button type="button" disabled=${trail.length === 1} onClick=${() => setTrail(trail.slice(0, -1))}>Previous</button>
      <p class="hint" role="status">${rows > 0 && `Rows ${(before + 1).toLocaleString()} to ${(before + rows).toLocaleString()}`}</p>
      <button type="button" disabled=${!page?.cursor} onClick=${next}>Next</button>
    </nav>`}`;
}

/** @param {{ item: Item }} properties */
function Details({ item: { collection, contentType, size, expiresAt } }) {
  return html`
    <td>${collection?.type ?? (contentType === DOCUMENT ? "document" : "string")}</td>
    <td class="nowrap numbers">${collection ? counted(collection.length, isChunked(collection) ? "byte" : "element") : size === undefined ? "–" : byteSize(size)}</td>
    <td>${expiresAt ? html`<${TimeLeft} until=${expiresAt} />` : html`<span class="muted">none</span>`}</td>`;
}
