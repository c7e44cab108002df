/** The elements of a Redis collection, one page at a time. */

import { html, useMemo, useState } from "./vendor/htm-preact-standalone.js";
import { clockAheadMillis, elements, previewOf } from "./api.js";
import { bytesOf } from "./bytes.js";
import { Text, TimeLeft } from "./parts.js";
import { PollStatus, usePoll } from "./poll.js";
import { Value } from "./value.js";

const PAGE_SIZE = 25;
const POLL_MILLIS = 2_000;

/** The most fields of a stream entry that are shown. */
const MAX_FIELDS = 20;

/** @typedef {Record<string, any>} Element */
/** @typedef {{ cursor?: string, before: number, revision?: string }} Position */
/** @typedef {false | ((edited: { element: Element, index: number }) => void)} OnEdit */

/** @param {{ db: number, name: import("./names.js").Key, changes?: number, onEdit?: OnEdit }} properties */
export function Elements({ db, name, changes, onEdit }) {
  const [trail, setTrail] = useState(/** @type {Position[]} */ ([{ before: 0 }]));
  const { cursor, before, revision } = trail[trail.length - 1];
  const polled = usePoll(() => elements(db, name, cursor, PAGE_SIZE), POLL_MILLIS, [cursor, changes], true);
  const page = polled.value;
  const count = page?.elements.length ?? 0;
  const next = () => setTrail([...trail, { cursor: page.cursor, before: before + count, revision: page.revision }]);
  const hasPages = trail.length > 1 || page?.cursor;
  const edit = onEdit && ((/** @type {Element} */ element) => onEdit({ element, index: before + page.elements.indexOf(element) }));
  return html`<div class="elements">
    <${PollStatus} polled=${polled} />
    ${count > 0 && html`<${Tables} page=${page.elements} onEdit=${!page.truncated && edit} />`}
    ${page && revision && page.revision !== revision &&
    html`<p class="hint">The collection has changed since the previous page, so elements may be skipped or repeated.</p>`}
    ${page?.truncated && html`<p class="hint">Elements of more than 1 MiB are cut to their first 4 KiB. <code>quorate get</code> prints them whole.</p>`}
    ${hasPages &&
    html`<nav class="pages" aria-label="Pages of elements">
      <button type="button" disabled=${trail.length === 1} onClick=${() => setTrail(trail.slice(0, -1))}>Previous</button>
      <p class="hint">${count > 0 && `Elements ${(before + 1).toLocaleString()} to ${(before + count).toLocaleString()}`}</p>
      <button type="button" disabled=${!page?.cursor} onClick=${next}>Next</button>
    </nav>`}
  </div>`;
}

/**
 * A stream has several kinds of elements, so each change of kind starts a new table.
 *
 * @param {{ page: Element[], onEdit: false | ((element: Element) => void) }} properties
 */
function Tables({ page, onEdit }) {
  /** @type {{ names: string[], rows: Element[] }[]} */
  const tables = [];
  const hasTtls = page.some((element) => "expiresMillis" in element);
  const isEditable = (/** @type {string[]} */ names) => onEdit && ["field", "value", "member", "id"].includes(names[0]);
  for (const element of page) {
    const names = Object.keys(element).filter((name) => name !== "expiresMillis").map((name) => name.replace(/Base64$/, ""));
    if (String(names) !== String(tables.at(-1)?.names)) {
      tables.push({ names, rows: [] });
    }
    tables.at(-1)?.rows.push(element);
  }
  return html`<div class="value" tabindex="0" role="group" aria-label="Elements">
    ${tables.map(({ names, rows }) => html`<table>
      <thead><tr>
        ${[...names, ...(hasTtls ? ["TTL"] : [])].map((name) => html`<th scope="col">${name}</th>`)}
        ${isEditable(names) && html`<th scope="col" class="action">action</th>`}
      </tr></thead>
      <tbody>
        ${rows.map((row) => html`<tr>
          ${names.map((name) => html`<td class="mono"><${Part} element=${row} name=${name} /></td>`)}
          ${hasTtls && html`<td class="nowrap">${"expiresMillis" in row ? html`<${TimeLeft} until=${row.expiresMillis + clockAheadMillis} />` : "none"}</td>`}
          ${onEdit && isEditable(names) &&
          html`<td class="action"><button type="button" class="quiet" onClick=${() => onEdit(row)}>${row.fields ? "Remove…" : "Edit…"}</button></td>`}
        </tr>`)}
      </tbody>
    </table>`)}
  </div>`;
}

/**
 * One part of an element. If it is long or binary, its beginning expands to the whole.
 *
 * @param {{ element: Element, name: string }} properties
 * @returns {unknown}
 */
function Part({ element, name }) {
  const part = element[name];
  const [isOpen, setOpen] = useState(false);
  const stored = { value: Array.isArray(part) ? "" : (part?.rawJSON ?? part)?.toString(), valueBase64: element[`${name}Base64`], collection: undefined };
  const bytes = useMemo(() => isOpen && bytesOf(stored), [isOpen, stored.value, stored.valueBase64]);
  if (Array.isArray(part)) {
    return html`${part.slice(0, MAX_FIELDS).map((pair) => html`<div class="pair">
      <${Part} element=${pair} name="field" /><span>:</span><${Part} element=${pair} name="value" />
    </div>`)}${part.length > MAX_FIELDS && "…"}`;
  }
  const preview = html`<${Text} text=${previewOf(stored)} />`;
  return previewOf(stored) === stored.value ? preview : html`
    <details onToggle=${(/** @type {{ target: HTMLDetailsElement }} */ { target }) => setOpen(target.open)}>
      <summary>${preview}</summary>${bytes && html`<${Value} bytes=${bytes} />`}
    </details>`;
}
