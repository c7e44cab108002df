/** Edits or removes one element of a Redis collection. */

import { html, useLayoutEffect, useMemo, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { clockAheadMillis, CONDITION_FAILED, editElement } from "./api.js";
import { bytesOf, toBase64 } from "./bytes.js";
import { bytesOfDraft, DraftField, draftOf, isChanged } from "./draft.js";
import { Failure, Results, useRequest } from "./parts.js";
import { useUnsavedEdit } from "./route.js";
import { parseTtl, TtlField } from "./ttl.js";

/** @typedef {import("./elements.js").Element} Element */
/** @typedef {Record<string, import("./draft.js").Draft>} Drafts By the name of a part, such as `field` or `value`. */

/**
 * @param {Element} element
 * @returns {Drafts}
 */
function draftsOf(element) {
  const parts = Object.keys(element).filter((part) => part !== "fields" && part !== "expiresMillis").map((part) => part.replace(/Base64$/, ""));
  return Object.fromEntries(parts.map((part) => [part, draftOf(bytesOf({ value: element[part], valueBase64: element[`${part}Base64`] }))]));
}

/**
 * An entry of a stream can only be removed. A field keeps its TTL unless another is entered. If a field or score has changed, the
 * user may overwrite or remove it regardless, because a counter may never stand still.
 *
 * @param {{ db: number, name: import("./names.js").Key, element: Element, index: number, onDone: (notice?: string) => void }} properties
 */
export function ElementEditor({ db, name, element, index, onDone }) {
  const original = useMemo(() => draftsOf(element), []);
  /** @type {[Drafts, (drafts: Drafts) => void]} */
  const [drafts, setDrafts] = useState(original);
  const [ttl, setTtl] = useState("");
  const [isForced, setForced] = useState(false);
  const [state, run] = useRequest();
  const form = useRef(null);
  // A later effect could take the focus from a field that the user has already chosen.
  useLayoutEffect(() => void form.current.querySelector("textarea, button").focus(), []);
  const parts = Object.entries(drafts);
  useUnsavedEdit(ttl !== "" || parts.some(([part, draft]) => isChanged(draft, original[part])));
  const isEntry = "fields" in element;
  const edit = async (/** @type {Element[]} */ pair, /** @type {string} */ notice) => {
    try {
      await editElement(db, name, index, pair, isForced);
    } catch (problem) {
      if (/** @type {import("./api.js").Problem} */ (problem).status === CONDITION_FAILED) {
        setForced("field" in drafts || "score" in drafts);
      }
      throw problem;
    }
    onDone(notice);
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    run(async () => {
      const millis = parseTtl(ttl);
      const expiresMillis = millis === undefined ? element.expiresMillis : Date.now() - clockAheadMillis + millis;
      const edited = Object.fromEntries(parts.map(([part, draft]) => [`${part}Base64`, toBase64(bytesOfDraft(draft))]));
      await edit([element, expiresMillis < Infinity ? { ...edited, expiresMillis } : edited], "Saved.");
    });
  };
  return html`<form class="element-editor" aria-label="Element" ref=${form} onSubmit=${submit}>
    ${parts.map(([part, draft]) => html`<${DraftField} label=${part} draft=${draft} rows=${part === "value" ? 4 : 1} isReadOnly=${isEntry || state.busy}
      onChange=${(/** @type {import("./draft.js").Draft} */ changed) => setDrafts({ ...drafts, [part]: changed })} />`)}
    ${drafts.field && html`<${TtlField} value=${ttl} placeholder="unchanged" onChange=${setTtl} />`}
    <p class="confirm">
      ${!isEntry && html`<button class=${isForced ? "danger" : "primary"} disabled=${state.busy}>${isForced ? "Overwrite anyway" : "Save"}</button>`}
      <button type="button" class="danger" disabled=${state.busy} onClick=${() => run(() => edit([element], "Removed."))}>Remove ${isForced ? "anyway" : "element"}</button>
      <button type="button" onClick=${() => onDone()}>Cancel</button>
    </p>
    <${Results}>${state.problem && html`<${Failure} problem=${state.problem} />`}<//>
  </form>`;
}
