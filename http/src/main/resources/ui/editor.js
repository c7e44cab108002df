/** Edits a string or a JSON document. A write applies only to the revision that the user has seen. */

import { html, useLayoutEffect, useMemo, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { CONDITION_FAILED, DOCUMENT, previewOf, Problem, readIfPresent, write, writePart } from "./api.js";
import { bytesOf, fromHex, isPlainText, textOf, toHex } from "./bytes.js";
import { byteSize } from "./format.js";
import { Failure, Field, Results, useRequest } from "./parts.js";
import { Value } from "./value.js";

const MAX_VALUE_BYTES = 64 << 20;

/** A longer value is sent in parts of this size. */
const PART_BYTES = 1 << 20;
const CHUNK_BYTES = 16 << 10;

/** A larger binary value can only be replaced by a file. */
const MAX_HEX_BYTES = 64 << 10;

/**
 * @typedef {import("./bytes.js").Stored & { revision: string, contentType: string | null, expiresAt: number | null,
 *   collection?: { type: string, length: number }, servedBy: string }} Version
 * @typedef {{ text: string, isHex: boolean, file?: { name: string, type: string, bytes: Uint8Array } }} Draft
 */

/** @param {string} detail */
const invalid = (detail) => new Problem(0, { title: "Nothing was written", detail, outcome: "not_applied" });

/**
 * @param {Version | null} base
 * @returns {Draft}
 */
function draftOf(base) {
  if (!base || isPlainText(base.value)) {
    return { text: base?.value ?? "", isHex: false };
  }
  const bytes = bytesOf(base);
  return bytes.length <= MAX_HEX_BYTES
    ? { text: toHex(bytes), isHex: true }
    : { text: "", isHex: true, file: { name: "the current value", type: "", bytes } };
}

/** @param {Draft} draft */
const bytesOfDraft = ({ text, isHex, file }) => file?.bytes ?? (isHex ? fromHex(text) : new TextEncoder().encode(text));

/**
 * @param {{ name: import("./route.js").Key, base: Version | null, onDone: (saved: boolean) => void }} properties
 *   `base` is null to create the key
 */
export function Editor({ name, base, onDone }) {
  const [draft, setDraft] = useState(() => draftOf(base));
  const [ttl, setTtl] = useState("");
  const [type, setType] = useState("");
  const [isDocument, setIsDocument] = useState(base?.contentType === DOCUMENT);
  const [conflict, setConflict] = useState(/** @type {{ theirs: Version | null, mine: Uint8Array } | null} */ (null));
  const [state, run] = useRequest();
  const form = useRef(null);
  useLayoutEffect(() => form.current.querySelector("textarea, input").focus(), []);

  /** @param {Version | null} replaced its TTL and content type are kept unless others were entered */
  const save = (replaced) => run(async () => {
    const mine = bytesOfDraft(draft);
    if (!mine) {
      throw invalid("The value must consist of pairs of hexadecimal digits.");
    }
    const kept = replaced?.collection || replaced?.contentType === DOCUMENT ? null : replaced?.contentType;
    const contentType = isDocument ? DOCUMENT : type.trim() || draft.file?.type || kept || (draft.isHex && textOf(mine) === undefined ? "application/octet-stream" : null);
    if (contentType && /[^ -~]/.test(contentType)) {
      throw invalid("A content type consists of printable ASCII characters.");
    }
    try {
      const options = { replaces: replaced, contentType, ttl: ttl.trim() };
      await (mine.length > PART_BYTES ? writeInParts(name, mine, options) : write(name, contentType ? mine : textOf(mine), options));
      onDone(true);
    } catch (problem) {
      if (/** @type {Problem} */ (problem).status !== CONDITION_FAILED) {
        throw problem;
      }
      setConflict({ theirs: await readIfPresent(name), mine });
    }
  });

  const upload = (/** @type {{ target: HTMLInputElement }} */ { target }) => run(async () => {
    const file = target.files?.[0];
    if (file && file.size > MAX_VALUE_BYTES) {
      throw invalid(`${file.name} has ${byteSize(file.size)}, but a value has at most ${byteSize(MAX_VALUE_BYTES)}.`);
    } else if (file) {
      const bytes = new Uint8Array(await file.arrayBuffer());
      setDraft({ ...draft, file: { name: file.name, type: file.type || "application/octet-stream", bytes } });
    }
  });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    save(conflict ? conflict.theirs : base);
  };
  const typed = (/** @type {(text: string) => void} */ set) => (/** @type {{ target: HTMLInputElement }} */ event) => set(event.target.value);
  /** @typedef {string} Id */
  return html`<form class="editor" ref=${form} onSubmit=${submit}>
    ${conflict && html`<${Conflict} ...${conflict} />`}
    ${draft.file
      ? html`<p class="hint">From ${draft.file.name}</p><${Value} bytes=${draft.file.bytes} label="New value" />`
      : html`<${Field} label=${draft.isHex ? "Value, in hexadecimal" : "Value"}>
        ${(/** @type {Id} */ id) => html`<textarea id=${id} class="mono" rows="10" spellcheck="false" value=${draft.text}
          onInput=${typed((text) => setDraft({ ...draft, text }))}></textarea>`}
      <//>`}
    <label class="check">
      <input type="checkbox" checked=${isDocument} onChange=${() => setIsDocument(!isDocument)} /> JSON document, for the JSON commands of Redis
    </label>
    <div class="row two">
      <${Field} label="TTL" hint="Such as 30s or 2h, or none">
        ${(/** @type {Id} */ id) => html`<input id=${id} autocomplete="off" placeholder=${base ? "unchanged" : "none"} value=${ttl} onInput=${typed(setTtl)} />`}
      <//>
      <${Field} label="Content type" hint="Such as image/png">
        ${(/** @type {Id} */ id) => html`<input id=${id} autocomplete="off" disabled=${isDocument} placeholder=${draft.file?.type || (base ? "unchanged" : "none")} value=${type} onInput=${typed(setType)} />`}
      <//>
    </div>
    <${Field} label="Upload a file">${(/** @type {Id} */ id) => html`<input id=${id} type="file" onChange=${upload} />`}<//>
    <p class="confirm">
      <button class=${conflict ? "danger" : "primary"} disabled=${state.busy}>${conflict ? "Overwrite theirs" : "Save"}</button>
      <button type="button" onClick=${() => onDone(false)}>${conflict ? "Discard mine" : "Cancel"}</button>
    </p>
    <${Results}>${state.problem && html`<${Failure} problem=${state.problem} />`}<//>
  </form>`;
}

/** @param {{ theirs: Version | null, mine: Uint8Array }} properties */
function Conflict({ theirs, mine }) {
  const bytes = useMemo(() => theirs && bytesOf(theirs), [theirs]);
  return html`<div class="conflict">
    <p class="notice warn" role="alert">
      <b>Not saved.</b> Somebody else has ${theirs ? "written" : "deleted"} this key since you began to edit it.
    </p>
    <div class="halves">
      <div>
        <h3>Theirs${theirs && html`, revision <code>${theirs.revision}</code>`}</h3>
        ${theirs && !theirs.collection
          ? html`<${Value} bytes=${bytes} label="Their version" />`
          : html`<p class="muted">${theirs ? previewOf(/** @type {any} */ (theirs)) : "The key does not exist."}</p>`}
      </div>
      <div><h3>Yours</h3><${Value} bytes=${mine} label="Your version" /></div>
    </div>
  </div>`;
}

/**
 * @param {import("./route.js").Key} name
 * @param {Uint8Array} bytes
 * @param {{ contentType: string | null }} options as for {@link write}
 */
async function writeInParts(name, bytes, options) {
  const upload = crypto.getRandomValues(new BigUint64Array(1))[0].toString(16).padStart(16, "0");
  for (let from = 0; from < bytes.length; from += PART_BYTES) {
    const to = Math.min(bytes.length, from + PART_BYTES);
    /** @type {object[]} */
    const elements = from === 0 ? [{ length: bytes.length, contentType: options.contentType ?? "" }] : [];
    for (let offset = from; offset < to; offset += CHUNK_BYTES) {
      elements.push({ offset, bytesBase64: btoa(String.fromCharCode(...bytes.subarray(offset, offset + CHUNK_BYTES))) });
    }
    await writePart(name, upload, from / PART_BYTES, elements, to === bytes.length ? options : undefined);
  }
}
