/** One key of the Data view: its current version, and the actions on it. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { DOCUMENT, isChunked, previewOf, readIfPresent } from "./api.js";
import { bytesOf } from "./bytes.js";
import { Contents, readLarge } from "./contents.js";
import { OtherDatabase } from "./database.js";
import { Deletion } from "./deletion.js";
import { Editor } from "./editor.js";
import { ElementEditor } from "./element-editor.js";
import { dateTime } from "./format.js";
import { covers, KeyName, nameOf } from "./names.js";
import { Card, Facts, Failure, Results, Text, TimeLeft, useRequest } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { TtlEditor } from "./ttl.js";

const POLL_MILLIS = 2_000;
const MAX_FILE_NAME_CHARS = 100;
const DAY_MILLIS = 86_400_000;

/** @typedef {import("./editor.js").Version} Version */
/** @typedef {import("./names.js").Key} Key */

/** @param {{ db: number, name: Key, rights: import("./overview.js").Rights, closeHref: string, changes: number, onChanged: () => void }} properties */
export function KeyPanel({ db, name, rights, closeHref, changes, onChanged }) {
  /** @type {import("./poll.js").Polled<Version | null>} */
  const polled = usePoll(() => readIfPresent(db, name), POLL_MILLIS, [], true);
  const version = polled.value;
  // An action is a form and its properties. It keeps what was shown when it began, whatever arrives later.
  const [action, setAction] = useState(/** @type {{ Form: Function, base?: Version | null } | null} */ (null));
  const [state, run] = useRequest();
  const heading = useRef(null);
  useEffect(() => void heading.current.scrollIntoView({ block: "nearest" }), []);
  const begin = (/** @type {Function} */ Form, properties = {}) => {
    run(async () => "");
    setAction({ Form, ...properties });
  };
  const onDone = (/** @type {string | undefined} */ notice) => {
    run(async () => notice);
    setAction(null);
    heading.current.focus();
    polled.refresh();
    if (notice) {
      onChanged();
    }
  };
  const mayWrite = covers(rights.in(db).writes, name);
  const revision = version?.revision ?? null;
  const isValue = version && (!version.collection || isChunked(version.collection));
  // The next action must not begin with the version from before the last one.
  const disabled = polled.isRefreshing || state.busy;
  return html`<${Card} title="Key" name="key-panel" aside=${html`<a href=${closeHref}>Close</a>`}>
    <p class="result-title" tabindex="-1" ref=${heading}><code><${KeyName} name=${name} /></code></p>
    <${PollStatus} polled=${polled} />
    ${version && html`<${Facts} facts=${factsOf(version)} />`}
    ${version === null && html`<p class="muted">This key does not exist in database ${db}.</p><${OtherDatabase} db=${db} rights=${rights} name=${name} />`}
    ${version && action?.Form !== Editor && html`<div hidden=${action?.Form === ElementEditor}>
      <${Contents} db=${db} name=${name} version=${version} changes=${changes} onEdit=${mayWrite && !action && ((/** @type {object} */ edited) => begin(ElementEditor, edited))} />
    </div>`}
    ${action?.Form === Editor && (action.base?.revision ?? null) !== revision && html`<p class="hint warn-text" role="status">The key has changed in the meantime.</p>`}
    ${action && html`<${action.Form} key="action" ...${action} db=${db} name=${name} onDone=${onDone} />`}
    ${!action && version !== undefined && html`<p class="confirm">
      ${mayWrite && !version?.collection &&
      html`<button type="button" class="primary" disabled=${disabled} onClick=${() => begin(Editor, { base: version })}>${version ? "Edit" : "Create"}</button>`}
      ${isValue && html`<button type="button" disabled=${disabled} onClick=${() => run(() => download(db, name, version))}>Download</button>`}
      ${mayWrite && version && html`
        <button type="button" disabled=${disabled} onClick=${() => begin(TtlEditor)}>Set TTL…</button>
        <button type="button" class="quiet" disabled=${disabled} onClick=${() => begin(Deletion, { revision })}>Delete…</button>`}
    </p>`}
    ${version !== undefined && !action && rights.monitor && typeof name === "string" && html`<${PastValues} db=${db} name=${name} />`}
    <${Results}>
      ${state.problem && html`<${Failure} problem=${state.problem} />`}
      ${state.value && html`<p class="notice good">${state.value}</p>`}
    <//>
  <//>`;
}

/** @param {string} text */
const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;

/**
 * Only the command line reads a backup.
 *
 * @param {{ db: number, name: string }} properties
 */
function PastValues({ db, name }) {
  const [state, run] = useRequest();
  const backup = state.value?.status.backup;
  const key = `--key=${quoted(name)}`;
  return html`<details onToggle=${() => run(() => getJson("/ui/api/backup"))}>
    <summary>Past values</summary>
    ${state.problem && html`<${Failure} problem=${state.problem} />`}
    ${state.value && !backup && html`<p class="muted">Past values are kept by a backup, and none is running.</p>`}
    ${backup && html`<p>The first command lists them. The second shows what a restore to a time would change, and restores without <code>--dry-run</code>.</p>
      <p><code><${Text} text="quorate history --db ${db} -- ${quoted(name)}" /></code></p>
      <p><code><${Text} text="quorate restore ${quoted(backup.target)} --db ${db} ${key} --at ${quoted(dateTime(Date.now() - DAY_MILLIS))} --overwrite --dry-run" /></code></p>`}
  </details>`;
}

/** @param {Version} version */
function factsOf(version) {
  return [
    ["Type", version.collection ? previewOf(/** @type {any} */ (version)) : version.contentType === DOCUMENT ? "document" : "string"],
    ["Content type", version.collection ? null : version.contentType],
    ["TTL", version.expiresAt === null ? "none" : html`<${TimeLeft} until=${version.expiresAt} />`],
    ["Revision", html`<code>${version.revision}</code>`],
  ];
}

/**
 * @param {number} db
 * @param {Key} name
 * @param {Version} version
 */
async function download(db, name, version) {
  const bytes = version.collection ? (await readLarge(db, name)).bytes : bytesOf(version);
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: nameOf(name).replace(/[^\w.-]+/g, "_").slice(-MAX_FILE_NAME_CHARS) }).click();
  setTimeout(() => URL.revokeObjectURL(href));
}
