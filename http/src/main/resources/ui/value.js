/** Displays a value, whatever its bytes are. */

import { html, useMemo, useState } from "./vendor/htm-preact-standalone.js";
import { formattedJson, hexDump, MAX_DUMPED_BYTES, MAX_SHOWN_CHARS, textOf } from "./bytes.js";
import { byteSize } from "./format.js";
import { Text } from "./parts.js";

/** @param {{ bytes: Uint8Array, label?: string }} properties */
export function Value({ bytes, label = "Value" }) {
  const [chosen, choose] = useState(null);
  /** @type {Record<string, string | undefined>} */
  const forms = useMemo(() => {
    const text = textOf(bytes);
    return { JSON: text && formattedJson(text), Text: text, Hex: hexDump(bytes) };
  }, [bytes]);
  const names = Object.keys(forms).filter((name) => forms[name] !== undefined && (name !== "JSON" || forms[name]));
  const form = names.includes(chosen) ? chosen : names[0];
  const text = forms[form] ?? "";
  const isCut = form === "Hex" ? bytes.length > MAX_DUMPED_BYTES : text.length > MAX_SHOWN_CHARS;
  return html`<div class="shown-value">
    <div class="forms" role="group" aria-label="Format">
      ${names.map((name) => html`<button type="button" aria-pressed=${name === form} onClick=${() => choose(name)}>${name}</button>`)}
      <span class="hint">${isCut && "The beginning of "}${byteSize(bytes.length)}</span>
    </div>
    <pre class="value ${form === "Hex" ? "hex" : ""}" tabindex="0" role="group" aria-label=${label}>${
      form === "Hex" ? text : html`<${Text} text=${text.slice(0, MAX_SHOWN_CHARS)} lines=${true} />`
    }</pre>
  </div>`;
}
