/** One key of the Data view: its current version, and the actions on it. */

import { html, useEffect, useMemo, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { DOCUMENT, isChunked, nameOf, previewOf, readIfPresent, remove } from "./api.js";
import { bytesOf } from "./bytes.js";
import { Editor } from "./editor.js";
import { Elements, largeString } from "./elements.js";
import { Card, Facts, Failure, Results, Text, TimeLeft, useRequest } from "./parts.js";
import { PollStatus, usePoll } from "./poll.js";
import { Value } from "./value.js";

const POLL_MILLIS = 2_000;
const MAX_FILE_NAME_CHARS = 100;

/** @typedef {import("./editor.js").Version} Version */

/**
 * @param {{ name: import("./route.js").Key, mayWrite: boolean, closeHref: string, onChanged: () => void }} properties
 */
export function KeyPanel({ name, mayWrite, closeHref, onChanged }) {
  /** @type {import("./poll.js").Polled<Version | null>} */
  const polled = usePoll(() => readIfPresent(name), POLL_MILLIS, [], true);
  const version = polled.value;
  // An action keeps the version that was shown when it began, whatever arrives later.
  const [action, setAction] = useState(/** @type {{ kind: "edit" | "delete", base: Version | null } | null} */ (null));
  const [state, run] = useRequest();
  const heading = useRef(null);
  useEffect(() => void heading.current.scrollIntoView({ block: "nearest" }), []);
  const bytes = useMemo(() => version && !version.collection && bytesOf(version), [version?.revision]);
  const begin = (/** @type {string} */ kind) => {
    run(async () => "");
    setAction({ kind, base: version });
  };
  const end = () => {
    setAction(null);
    heading.current.focus();
    polled.refresh();
    onChanged();
  };
  const onDone = (/** @type {boolean} */ saved) => {
    run(async () => (saved ? "Saved." : ""));
    end();
  };
  const confirmDeletion = () => run(() => remove(name, "", action.base.revision).then(() => "Deleted.").finally(end));
  return html`<${Card} title="Key" name="key-panel" aside=${html`<a href=${closeHref}>Close</a>`}>
    <p class="result-title" tabindex="-1" ref=${heading}><code><${Text} text=${nameOf(name)} /></code></p>
    <${PollStatus} polled=${polled} />
    ${version && html`<${Facts} facts=${factsOf(version)} />`}
    ${version === null && html`<p class="muted">This key does not exist.</p>`}
    ${action && action.base?.revision !== version?.revision && html`<p class="hint warn-text" role="status">The key has changed in the meantime.</p>`}
    ${action?.kind === "edit" ? html`<${Editor} name=${name} base=${action.base} onDone=${onDone} />` : html`
      ${version?.collection && html`<${Elements} key=${version.collection.type} name=${name} mayWrite=${mayWrite} />`}
      ${bytes && html`<${Value} bytes=${bytes} />`}
      ${action ? html`<p class="confirm">
        Delete revision <code>${action.base.revision}</code> of this key?
        <button type="button" class="danger" disabled=${state.busy} onClick=${confirmDeletion}>Delete</button>
        <button type="button" onClick=${end}>Cancel</button>
      </p>` : version !== undefined && html`<p class="confirm">
        ${mayWrite && !version?.collection && html`<button type="button" class="primary" onClick=${() => begin("edit")}>${version ? "Edit" : "Create"}</button>`}
        ${bytes && html`<button type="button" onClick=${() => download(nameOf(name), bytes)}>Download</button>`}
        ${version?.collection && isChunked(version.collection) &&
        html`<button type="button" disabled=${state.busy} onClick=${() => run(async () => download(nameOf(name), await largeString(name)))}>Download</button>`}
        ${mayWrite && version && html`<button type="button" class="quiet" onClick=${() => begin("delete")}>Delete…</button>`}
      </p>`}`}
    <${Results}>
      ${state.problem && html`<${Failure} problem=${state.problem} />`}
      ${state.value && html`<p class="notice good">${state.value}</p>`}
    <//>
  <//>`;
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
 * @param {string} key
 * @param {Uint8Array<ArrayBuffer>} bytes
 */
function download(key, bytes) {
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: key.replace(/[^\w.-]+/g, "_").slice(-MAX_FILE_NAME_CHARS) }).click();
  setTimeout(() => URL.revokeObjectURL(href));
}
