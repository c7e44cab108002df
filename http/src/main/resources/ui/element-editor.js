/** Edits or removes one element of a Redis collection. */

import { html, useLayoutEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { editElement } from "./api.js";
import { Failure, Field, Results, useRequest } from "./parts.js";

/** @typedef {import("./elements.js").Element} Element */

/**
 * An entry of a stream can only be removed. A field keeps its TTL.
 *
 * @param {{ name: import("./route.js").Key, element: Element, index: number, onDone: () => void }} properties
 */
export function ElementEditor({ name, element, index, onDone }) {
  const [draft, setDraft] = useState(element);
  const [state, run] = useRequest();
  const form = useRef(null);
  // A later effect could take the focus from a field that the user has already chosen.
  useLayoutEffect(() => void form.current.querySelector("textarea").focus(), []);
  const isEntry = "fields" in element;
  const parts = Object.keys(element).filter((part) => part !== "fields" && part !== "expiresMillis");
  const send = (/** @type {Element[]} */ pair) => run(() => editElement(name, index, pair).then(onDone));
  return html`<div class="element-editor" role="group" aria-label="Element" ref=${form}>
    ${parts.map((part) => html`<${Field} label=${part.replace(/Base64$/, " (Base64)")}>
      ${(/** @type {string} */ id) => html`<textarea id=${id} class="mono" spellcheck=${false} readonly=${isEntry}
        rows=${part.startsWith("value") ? 4 : 1} value=${draft[part]}
        onInput=${(/** @type {{ target: HTMLTextAreaElement }} */ { target }) => setDraft({ ...draft, [part]: target.value })} />`}
    <//>`)}
    <p class="confirm">
      ${!isEntry && html`<button type="button" class="primary" disabled=${state.busy} onClick=${() => send([element, draft])}>Save</button>`}
      <button type="button" class="danger" disabled=${state.busy} onClick=${() => send([element])}>Remove element</button>
      <button type="button" onClick=${onDone}>Cancel</button>
    </p>
    <${Results}>${state.problem && html`<${Failure} problem=${state.problem} />`}<//>
  </div>`;
}
