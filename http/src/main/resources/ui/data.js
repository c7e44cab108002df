/** The Data view: a browser of keys. Its whole state is in the URL. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { list } from "./api.js";
import { KeyPanel } from "./key.js";
import { DELIMITERS, Listing } from "./listing.js";
import { bytesOfKey, fromInput, nameOf, toInput } from "./names.js";
import { Card, Field, Text, WorkerChoice } from "./parts.js";
import { usePoll } from "./poll.js";
import { redisDatabaseOf } from "./redis.js";
import { PrefixActions } from "./prefix.js";
import { hrefOf, keyIn, replaceRoute, useTyped } from "./route.js";
import { firstPrefixOf } from "./session.js";
import { Watch } from "./watch.js";

const TYPING_MILLIS = 250;
const DATABASE_POLL_MILLIS = 60_000;
const MAX_DATABASES = 256;

/** The keys of Redis database n begin with `{redis:n}`. */
const DATABASES = "{redis:";
const DATABASE = /^\{redis:([1-9]\d{0,2})\}/;

/** @typedef {import("./names.js").Key} Key */
/** @typedef {{ target: HTMLInputElement }} Input */

/** @param {Key} key */
const databaseOf = (key) => DATABASE.exec(nameOf(key))?.[0] ?? "";

/**
 * Returns the stored form of a typed key or prefix, which may name a database itself.
 *
 * @param {string} database
 * @param {string} text
 */
const inDatabase = (database, text) => (databaseOf(text) ? text : database + text);

/**
 * @param {string[]} granted prefixes
 * @param {Key} key
 */
function covers(granted, key) {
  const bytes = bytesOfKey(key);
  return granted.some((prefix) => bytesOfKey(prefix).every((byte, at) => byte === bytes[at]));
}

/**
 * Returns the prefixes of the Redis databases in use, other than 0.
 *
 * @param {string[]} readable
 * @returns {Promise<string[]>}
 */
async function databasesIn(readable) {
  /** @type {Key[]} */
  const found = covers(readable, DATABASES) ? (await list(DATABASES, "", MAX_DATABASES, "}")).prefixes : readable;
  return found.map(databaseOf).filter(Boolean);
}

/** @param {import("./overview.js").ViewProperties} properties */
export function DataView({ workers, rights, query }) {
  const prefix = keyIn(query, "prefix") ?? firstPrefixOf(rights);
  const selected = keyIn(query, "key");
  const worker = query.get("worker") ?? "";
  const isTree = !query.has("flat") && !worker;
  const [changes, setChanges] = useState(0);
  const onChanged = () => setChanges((/** @type {number} */ count) => count + 1);
  const used = usePoll(() => databasesIn(rights.reads), DATABASE_POLL_MILLIS).value ?? [];
  /** @type {Here} */
  const here = (changed) => hrefOf("data", { prefix: keyIn(query, "prefix"), key: selected, worker: worker || null, flat: query.get("flat"), ...changed });
  const database = databaseOf(prefix);
  const inUrl = toInput(prefix).slice(database.length);
  const [typed, setTyped] = useTyped(inUrl);
  useEffect(() => {
    const timer = typed === inUrl ? 0 : setTimeout(() => replaceRoute(here({ prefix: fromInput(inDatabase(database, typed)) })), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [typed, query]);
  const parts = typeof prefix === "string" ? (prefix.slice(database.length).match(new RegExp(`[^${DELIMITERS}]*[${DELIMITERS}]`, "g")) ?? []) : [];
  // A deletion keeps the databases that such a prefix matches without naming them, so the list omits them too.
  const oneDatabase = prefix !== "" && (DATABASES.startsWith(nameOf(prefix)) || /^\{redis:\d+$/.test(nameOf(prefix)));
  const hasNavigated = useRef(false);
  const identity = JSON.stringify([prefix, isTree, worker]);
  return html`
    <div class="wide browser ${selected === null ? "" : "has-key"}" onClick=${() => (hasNavigated.current = true)}>
      <${Card} title="Keys" name="keys" aside=${html`<${Path} database=${database} parts=${parts} here=${here} />`}>
        <${Filters} prefix=${prefix} typed=${typed} onTyped=${setTyped} used=${used} workers=${workers} worker=${worker} isTree=${isTree} here=${here} />
        ${rights.reads.length > 1 && !rights.reads.includes("") && html`<p class="hint">Your prefixes:
          ${rights.reads.map((granted) => html` <a href=${here({ prefix: granted })}><code><${Text} text=${granted} /></code></a>`)}
        </p>`}
        ${worker && html`<p class="hint">Keys in the replicas on ${worker}.</p>`}
        <${Listing} key=${identity} prefix=${prefix} isTree=${isTree} oneDatabase=${oneDatabase} worker=${worker} selected=${selected} changes=${changes} takesFocus=${hasNavigated.current} hrefOf=${here}
          omitted=${database + (isTree ? parts.join("") : "")} hidden=${used.length > 0 ? [DATABASES, database] : []} />
        ${!worker && html`<${PrefixActions} key=${`+${toInput(prefix)}`} prefix=${prefix} oneDatabase=${oneDatabase} disabled=${typed !== inUrl} onChanged=${onChanged}
          mayDelete=${prefix !== database && covers(rights.writes, prefix)} />`}
      <//>
      <div class="state">
        ${selected !== null
          ? html`<${KeyPanel} key=${JSON.stringify(selected)} name=${selected} mayWrite=${covers(rights.writes, selected)} closeHref=${here({ key: null })} changes=${changes} onChanged=${onChanged} />`
          : html`<${OpenKey} database=${database} here=${here} />`}
        <${Watch} first=${toInput(prefix)} onOpen=${(/** @type {Key} */ key) => location.assign(here({ key }))} />
      </div>
    </div>`;
}

/** @typedef {(changed: Record<string, Key | null>) => string} Here Returns the URL of this view with some parameters changed. */

/** @param {{ database: string, parts: string[], here: Here }} properties */
function Path({ database, parts, here }) {
  return parts.length > 0 && html`<nav class="path" aria-label="Enclosing prefixes">
    <a href=${here({ prefix: database })}>All keys</a>
    ${parts.map((part, at) => html` › <a class="mono" href=${here({ prefix: database + parts.slice(0, at + 1).join("") })}><${Text} text=${part} /></a>`)}
  </nav>`;
}

/** @param {{ prefix: Key, typed: string, onTyped: (text: string) => void, used: string[], workers: import("./overview.js").Worker[], worker: string, isTree: boolean, here: Here }} properties */
function Filters({ prefix, typed, onTyped, used, workers, worker, isTree, here }) {
  const database = databaseOf(prefix);
  const go = (/** @type {Record<string, Key | null>} */ changed) => location.assign(here(changed));
  const swapped = redisDatabaseOf(workers);
  const databases = [...new Set(["", `{redis:${swapped || 1}}`, database, ...used])].map((each) => {
    const stored = Number(DATABASE.exec(each)?.[1] ?? 0);
    return { each, number: stored === 0 || stored === swapped ? swapped - stored : stored };
  });
  return html`<div class="filters" role="search">
    <${Field} label="Redis database">
      ${(/** @type {string} */ id) => html`<select id=${id} value=${database} onChange=${(/** @type {Input} */ { target }) => go({ prefix: target.value, key: null })}>
        ${databases.sort((one, other) => one.number - other.number).map(({ each, number }) => html`<option value=${each}>${each ? number : `${number} and HTTP`}</option>`)}
      </select>`}
    <//>
    <${Field} label="Prefix">
      ${(/** @type {string} */ id) => html`<input id=${id} class="mono" type="search" autocomplete="off" spellcheck="false" placeholder="all keys"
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

/** @param {{ database: string, here: Here }} properties */
function OpenKey({ database, here }) {
  const submit = (/** @type {Event & { target: HTMLFormElement }} */ event) => {
    event.preventDefault();
    location.assign(here({ key: fromInput(inDatabase(database, String(new FormData(event.target).get("key")))) }));
  };
  return html`<${Card} title="Open or create a key">
    <form class="row" onSubmit=${submit}>
      <input name="key" class="mono" aria-label="Key" required autocomplete="off" spellcheck="false" placeholder="user:1" />
      <button>Open</button>
    </form>
  <//>`;
}
