/** Bytes while they are edited. Whatever the user does not change stays the same, byte for byte. */

import { html } from "./vendor/htm-preact-standalone.js";
import { fromHex, textOf, toHex } from "./bytes.js";
import { InvalidInput } from "./api.js";
import { Field } from "./parts.js";
import { Value } from "./value.js";

/** A larger binary value cannot be edited. */
const MAX_HEX_BYTES = 64 << 10;

/** A text area would replace carriage returns, and hide other control characters. */
const UNSAFE = /(?![\n\t])\p{Cc}/u;

/** @typedef {{ form: "text" | "crlf" | "hex", text: string } | { form: "fixed", bytes: Uint8Array }} Draft */

/**
 * @param {Uint8Array} bytes
 * @returns {Draft}
 */
export function draftOf(bytes) {
  const stored = textOf(bytes);
  const text = stored?.replaceAll("\r\n", "\n");
  if (text !== undefined && !UNSAFE.test(text) && [text, text.replaceAll("\n", "\r\n")].includes(stored ?? "")) {
    return { form: text === stored ? "text" : "crlf", text };
  }
  return bytes.length <= MAX_HEX_BYTES ? { form: "hex", text: toHex(bytes) } : { form: "fixed", bytes };
}

/**
 * @param {Draft} draft
 * @throws {InvalidInput}
 */
export function bytesOfDraft(draft) {
  if (draft.form === "fixed") {
    return draft.bytes;
  }
  const bytes = draft.form === "hex" ? fromHex(draft.text) : new TextEncoder().encode(draft.form === "crlf" ? draft.text.replaceAll("\n", "\r\n") : draft.text);
  if (!bytes) {
    throw new InvalidInput("The value must consist of pairs of hexadecimal digits.");
  }
  return bytes;
}

/**
 * @param {Draft} draft
 * @param {Draft} original
 */
export const isChanged = (draft, original) => (draft.form === "fixed" || original.form === "fixed" ? draft !== original : draft.text !== original.text);

/** @param {{ label: string, draft: Draft, rows: number, isReadOnly: boolean, onChange: (draft: Draft) => void }} properties */
export function DraftField({ label, draft, rows, isReadOnly, onChange }) {
  if (draft.form === "fixed") {
    return html`<${Value} bytes=${draft.bytes} label=${label} />`;
  }
  const onInput = (/** @type {{ target: HTMLTextAreaElement }} */ { target }) => onChange({ ...draft, text: target.value });
  return html`<${Field} label=${draft.form === "hex" ? `${label}, in hexadecimal` : label} hint=${draft.form === "crlf" && "Lines end with CRLF, as they are stored."}>
    ${(/** @type {string} */ id) => html`<textarea id=${id} class="mono" rows=${rows} readonly=${isReadOnly} value=${draft.text} onInput=${onInput}></textarea>`}
  <//>`;
}
