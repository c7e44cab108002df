/** The Search view: the indexes of a database, and a query on one of them. Its whole state is in the URL. */

import { html, useEffect } from "./vendor/htm-preact-standalone.js";
import { ask, exactJson } from "./api.js";
import { byteSize, counted, shortened } from "./format.js";
import { KeyName, keyOf } from "./names.js";
import { Card, Failure, Field, onListKeys, Table, Text, useRequest } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { hrefInDatabase, hrefOf, keyHref, useTyped } from "./route.js";

const POLL_MILLIS = 2_000;
const PAGE_SIZE = 20;
const PREVIEW_CHARS = 120;
const MAX_PREVIEWED_FIELDS = 12;
const BAD_REQUEST = 400;

/** In a query, these characters of a field's name need a backslash. */
const PUNCTUATION = /[^\w\P{ASCII}]/gu;

/** A search may wait a minute for its index to be built, and then run for 30 seconds. */
const SEARCH_MILLIS = 125_000;

/**
 * @typedef {{ name?: string, nameBase64?: string, keyType?: string, prefixes: string[], fields: { name: string, type: string }[],
 *   documents: number, sizeBytes: number, pendingKeys: number, building: boolean, progress: number, failures: number,
 *   lastFailure?: string, lastFailureKey?: string }} Index Without `keyType`, it has only its name.
 * @typedef {{ key?: string, keyBase64?: string, document?: any, fields?: Record<string, string>, fieldsBase64?: Record<string, string> }} Result
 * @typedef {{ total: number, results: Result[] }} Found
 * @typedef {{ target: HTMLInputElement }} Input
 * @typedef {(changed: Record<string, string | null>) => string} Here Returns the URL of this view with some parameters changed.
 */

/** @param {import("./overview.js").ViewProperties} properties */
export function SearchView({ db, query }) {
  /** @type {import("./poll.js").Polled<{ indexes: Index[] }>} */
  const polled = usePoll(() => getJson(`/ui/api/indexes?db=${db}`), POLL_MILLIS, [db]);
  const indexes = polled.value?.indexes ?? [];
  const name = query.get("index") ?? indexes[0]?.name ?? "";
  const text = query.get("q") ?? "";
  /** @type {Here} */
  const here = (changed) => hrefOf("search", { index: name, q: text || null, ...changed });
  return html`<div class="wide state">
    <${Card} title="Indexes" name="indexes">
      ${polled.problem?.status === BAD_REQUEST
        ? html`<p class="empty">${polled.problem.detail} ${db !== 0 && html`<a href=${hrefInDatabase("0")}>Select database 0</a>`}</p>`
        : html`<${PollStatus} polled=${polled} />`}
      ${polled.value && indexes.length === 0 && html`<p class="empty">Database ${db} has no indexes. A Redis client creates one with <code>FT.CREATE</code>.</p>`}
      ${indexes.length > 0 && html`<${Table} label="Search indexes" columns=${["Name", "Keys", "Documents", "Size", "Lag", "State"]}>
        ${indexes.map((index) => html`<${IndexRow} key=${index.name} index=${index} isChosen=${index.name === name} href=${here({ index: index.name ?? "", q: null })} />`)}
      <//>`}
    <//>
    ${name && html`<${Search} key=${JSON.stringify([db, name])} db=${db} name=${name} text=${text} offset=${Number(query.get("offset")) || 0}
      fields=${indexes.find((index) => index.name === name)?.fields ?? []} here=${here} />`}
  </div>`;
}

/** @param {{ index: Index, isChosen: boolean, href: string }} properties */
function IndexRow({ index, isChosen, href }) {
  const { name, nameBase64, keyType, prefixes, documents, sizeBytes, pendingKeys, building, progress, failures, lastFailure, lastFailureKey } = index;
  return html`<tr aria-current=${isChosen}>
    <th scope="row" class="mono">${name === undefined ? `base64:${nameBase64}` : html`<a href=${href}><${Text} text=${name} /></a>`}</th>
    ${keyType
      ? html`<td>${keyType === "JSON" ? "documents" : "hashes"} ${prefixes.map((prefix) => html` <code><${Text} text=${`${prefix}*`} /></code>`)}</td>
        <td class="numbers">${documents.toLocaleString()}</td>
        <td class="nowrap numbers">${byteSize(sizeBytes)}</td>
        <td class="nowrap numbers">${counted(pendingKeys, "key")}</td>
        <td>
          ${building ? html`<progress value=${progress} aria-label="Build progress"></progress> ${Math.floor(100 * progress)} % built` : html`<span class="pill good">Ready</span>`}
          ${failures > 0 && html` <span class="pill warn">${counted(failures, "indexing failure")}</span>`}
          ${lastFailure && html`<p class="hint"><${Text} text=${lastFailureKey ? `${lastFailureKey}: ${lastFailure}` : lastFailure} /></p>`}
        </td>`
      : html`<td class="muted" colspan="5">Your roles do not let you read all its keys. A search finds those that you may read.</td>`}
  </tr>`;
}

/**
 * @param {number} db
 * @param {object} request
 * @returns {Promise<Found>}
 */
async function find(db, request) {
  const options = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(request), signal: AbortSignal.timeout(SEARCH_MILLIS) };
  try {
    return await exactJson(await ask(`/ui/api/search?db=${db}`, options));
  } catch (problem) {
    // A search changes nothing, although it is a POST.
    throw Object.assign(/** @type {Error} */ (problem), { outcome: "not_applied" });
  }
}

/** @param {{ db: number, name: string, text: string, offset: number, fields: Index["fields"], here: Here }} properties */
function Search({ db, name, text, offset, fields, here }) {
  const [{ busy, value: found, problem }, run] = useRequest();
  const search = () => run(() => find(db, { index: name, query: text || "*", offset, limit: PAGE_SIZE }));
  useEffect(() => void search(), [text, offset]);
  const [typed, setTyped] = useTyped(text);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    return typed === text && offset === 0 ? search() : location.assign(here({ q: typed || null }));
  };
  const shown = found?.results.length ?? 0;
  const turn = (/** @type {number} */ rows) => location.assign(here({ offset: String(Math.max(0, offset + rows)) }));
  return html`<${Card} title="Search" name="keys" aside=${html`<code><${Text} text=${name} /></code>`}>
    <form class="row" role="search" onSubmit=${submit}>
      <${Field} label="Query">
        ${(/** @type {string} */ id) => html`<input id=${id} class="mono" type="search" autocomplete="off" placeholder="* for all, or words, @tag:{a}, @number:[1 5]"
          value=${typed} onInput=${(/** @type {Input} */ { target }) => setTyped(target.value)} />`}
      <//>
      <button class="primary">Search</button>
    </form>
    ${fields.length > 0 && html`<p class="hint promise">Fields: ${fields.map((field, at) => html`${at > 0 && ", "}<code>@<${Text} text=${field.name.replace(PUNCTUATION, "\\$&")} /></code> ${field.type.toLowerCase()}`)}</p>`}
    <div role="status">
      ${busy && html`<p class="empty">Searching…</p>`}
      ${problem && html`<div class="results"><${Failure} problem=${problem} /></div>`}
      ${found && html`<p class="empty">${found.total === 0 ? "No keys match." : `${counted(found.total, "result")}${shown > 0 && shown < found.total ? `; showing ${offset + 1} to ${offset + shown}` : ""}`}</p>`}
    </div>
    ${shown > 0 && html`<div class="keylist found" onKeyDown=${onListKeys}>
      <${Table} label="Results; use the arrow keys to navigate" columns=${["Key", "Content"]}>
        ${found.results.map((/** @type {Result} */ result, /** @type {number} */ at) => html`<${ResultRow} db=${db} result=${result} isFirst=${at === 0} />`)}
      <//>
    </div>`}
    ${(offset > 0 || found?.total > PAGE_SIZE) && html`<nav class="pages" aria-label="Pages of results">
      <button type="button" disabled=${offset === 0} onClick=${() => turn(-PAGE_SIZE)}>Previous</button>
      <button type="button" disabled=${found && offset + shown >= found.total} onClick=${() => turn(PAGE_SIZE)}>Next</button>
    </nav>`}
  <//>`;
}

/** @param {{ db: number, result: Result, isFirst: boolean }} properties */
function ResultRow({ db, result, isFirst }) {
  const { document: root, fields = {}, fieldsBase64 = {} } = result;
  const members = root === undefined ? fields : JSON.stringify(root).startsWith("{") ? root : { $: root };
  const parts = [
    ...Object.entries(members).map(([name, value]) => [name, typeof value === "string" ? value : JSON.stringify(value)]),
    ...Object.entries(fieldsBase64).map(([name, value]) => [name, `(${counted(atob(value).length, "byte")})`]),
  ];
  const preview = (/** @type {string} */ text) => html`<${Text} text=${shortened(text, PREVIEW_CHARS)} />`;
  return html`<tr>
    <th scope="row"><a class="key" href=${keyHref(db, keyOf(result))} tabindex=${isFirst ? 0 : -1}><${KeyName} name=${keyOf(result)} /></a></th>
    <td>
      ${parts.slice(0, MAX_PREVIEWED_FIELDS).map(([name, value]) => html`<span class="member"><span class="muted">${preview(name)}</span> ${preview(value)}</span> `)}
      ${parts.length > MAX_PREVIEWED_FIELDS && "…"}
    </td>
  </tr>`;
}
