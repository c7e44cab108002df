/** The Data view: a browser of keys. Its whole state is in the URL. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { KeyPanel } from "./key.js";
import { DELIMITERS, Listing } from "./listing.js";
import { covers, fromInput, toInput } from "./names.js";
import { Card, Field, Text, WorkerChoice } from "./parts.js";
import { PrefixActions } from "./prefix.js";
import { hrefOf, keyIn, replaceRoute, useTyped } from "./route.js";
import { firstPrefixOf } from "./session.js";
import { Watch } from "./watch.js";

const TYPING_MILLIS = 250;

/** @typedef {import("./names.js").Key} Key */
/** @typedef {{ target: HTMLInputElement }} Input */

/** @param {import("./overview.js").ViewProperties} properties */
export function DataView({ db, workers, rights, query }) {
  const { reads, writes } = rights.in(db);
  const prefix = keyIn(query, "prefix") ?? firstPrefixOf(reads);
  const selected = keyIn(query, "key");
  const worker = query.get("worker") ?? "";
  const isTree = !query.has("flat") && !worker;
  const [changes, setChanges] = useState(0);
  const onChanged = () => setChanges((/** @type {number} */ count) => count + 1);
  /** @type {Here} */
  const here = (changed) => hrefOf("data", { prefix: keyIn(query, "prefix"), key: selected, worker: worker || null, flat: query.get("flat"), ...changed });
  const inUrl = toInput(prefix);
  const [typed, setTyped] = useTyped(inUrl);
  useEffect(() => {
    const timer = typed === inUrl ? 0 : setTimeout(() => replaceRoute(here({ prefix: fromInput(typed) })), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [typed, query]);
  const parts = typeof prefix === "string" ? (prefix.match(new RegExp(`[^${DELIMITERS}]*[${DELIMITERS}]`, "gy")) ?? []) : [];
  const hasNavigated = useRef(false);
  return html`
    <div class="wide browser ${selected === null ? "" : "has-key"}" onClick=${() => (hasNavigated.current = true)}>
      <${Card} title="Keys" name="keys" aside=${html`<${Path} parts=${parts} here=${here} />`}>
        <${Filters} typed=${typed} onTyped=${setTyped} workers=${workers} worker=${worker} isTree=${isTree} here=${here} />
        ${!reads.includes("") && reads.some((granted) => granted !== prefix) && html`<p class="hint">Your prefixes:
          ${reads.map((granted) => html` <a href=${here({ prefix: granted })}><code><${Text} text=${granted} /></code></a>`)}
        </p>`}
        ${worker && html`<p class="hint">Keys in the replicas on ${worker}.</p>`}
        <${Listing} key=${JSON.stringify([db, prefix, isTree, worker])} db=${db} rights=${rights} prefix=${prefix} isTree=${isTree} worker=${worker}
          selected=${selected} changes=${changes} takesFocus=${hasNavigated.current} hrefOf=${here} omitted=${isTree ? parts.join("") : ""} />
        ${!worker && html`<${PrefixActions} key=${JSON.stringify([db, prefix])} db=${db} prefix=${prefix} disabled=${typed !== inUrl} onChanged=${onChanged}
          mayDelete=${prefix !== "" && covers(writes, prefix)} />`}
      <//>
      <div class="state">
        ${selected !== null
          ? html`<${KeyPanel} key=${JSON.stringify([db, selected])} db=${db} name=${selected} rights=${rights} closeHref=${here({ key: null })} changes=${changes} onChanged=${onChanged} />`
          : html`<${OpenKey} here=${here} />`}
        <${Watch} db=${db} first=${inUrl} onOpen=${(/** @type {Key} */ key) => location.assign(here({ key }))} />
      </div>
    </div>`;
}

/** @typedef {(changed: Record<string, Key | null>) => string} Here Returns the URL of this view with some parameters changed. */

/** @param {{ parts: string[], here: Here }} properties */
function Path({ parts, here }) {
  return parts.length > 0 && html`<nav class="path" aria-label="Enclosing prefixes">
    <a href=${here({ prefix: "" })}>All keys</a>
    ${parts.map((part, at) => html` › <a class="mono" href=${here({ prefix: parts.slice(0, at + 1).join("") })}><${Text} text=${part} /></a>`)}
  </nav>`;
}

/** @param {{ typed: string, onTyped: (text: string) => void, workers: import("./overview.js").Worker[], worker: string, isTree: boolean, here: Here }} properties */
function Filters({ typed, onTyped, workers, worker, isTree, here }) {
  const go = (/** @type {Record<string, Key | null>} */ changed) => location.assign(here(changed));
  return html`<div class="filters" role="search">
    <${Field} label="Prefix">
      ${(/** @type {string} */ id) => html`<input id=${id} class="mono" type="search" autocomplete="off" placeholder="all keys"
        value=${typed} onInput=${(/** @type {Input} */ { target }) => onTyped(target.value)} />`}
    <//>
    <${Field} label="Stored on">
      ${(/** @type {string} */ id) => html`<${WorkerChoice} id=${id} workers=${workers} value=${worker} onChange=${(/** @type {string} */ chosen) => go({ worker: chosen || null })} any="all workers" />`}
    <//>
    <label class="check">
      <input type="checkbox" checked=${isTree} disabled=${Boolean(worker)} onChange=${(/** @type {Input} */ { target }) => go({ flat: target.checked ? null : "yes" })} />
      Group at : and /
    </label>
  </div>`;
}

/** @param {{ here: Here }} properties */
function OpenKey({ here }) {
  const submit = (/** @type {Event & { target: HTMLFormElement }} */ event) => {
    event.preventDefault();
    location.assign(here({ key: fromInput(String(new FormData(event.target).get("key"))) }));
  };
  return html`<${Card} title="Open or create a key">
    <form class="row" onSubmit=${submit}>
      <input name="key" class="mono" aria-label="Key" autocomplete="off" placeholder="user:1" />
      <button>Open</button>
    </form>
  <//>`;
}
