/** Displays a value, whatever its bytes are. */

import { html, useMemo, useState } from "./vendor/htm-preact-standalone.js";
import { hexDump, indented, isJsonContainer, MAX_DUMPED_BYTES, MAX_SHOWN_CHARS, textOf } from "./bytes.js";
import { byteSize } from "./format.js";
import { Text } from "./parts.js";

/**
 * Whether the value begins mostly with zeros, as a bitmap does. That is valid UTF-8, but no text.
 *
 * @param {Uint8Array} bytes
 */
function isSparse(bytes) {
  const start = bytes.subarray(0, MAX_DUMPED_BYTES);
  return 2 * start.filter((byte) => byte === 0).length > start.length;
}

/** @param {{ bytes: Uint8Array, length?: number, isJson?: boolean, label?: string }} properties `bytes` may be only the first of `length` */
export function Value({ bytes, length = bytes.length, isJson = false, label = "Value" }) {
  const [chosen, choose] = useState(null);
  /** @type {Record<string, string | undefined>} */
  const forms = useMemo(() => {
    const text = textOf(bytes, bytes.length < length);
    return { JSON: text && (isJson || isJsonContainer(text)) ? indented(text) : undefined, Text: text, Hex: hexDump(bytes) };
  }, [bytes]);
  const names = Object.keys(forms).filter((name) => forms[name] !== undefined);
  const form = names.includes(chosen) ? chosen : isSparse(bytes) ? "Hex" : names[0];
  const text = forms[form] ?? "";
  const isCut = bytes.length < length || (form === "Hex" ? length > MAX_DUMPED_BYTES : text.length > MAX_SHOWN_CHARS);
  return html`<div class="shown-value">
    <div class="forms" role="group" aria-label="Format">
      ${names.map((name) => html`<button type="button" aria-pressed=${name === form} onClick=${() => choose(name)}>${name}</button>`)}
      <span class="hint">${isCut && "The beginning of "}${byteSize(length)}</span>
    </div>
    <pre class="value ${form === "Hex" ? "hex" : ""}" tabindex="0" role="group" aria-label=${label}>${
      form === "Hex" ? text : html`<${Text} text=${text.slice(0, MAX_SHOWN_CHARS)} lines=${true} />`
    }</pre>
  </div>`;
}
