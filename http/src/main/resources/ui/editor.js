/** Edits a string or a JSON document. A write applies only to the revision that the user has seen, until it has failed twice. */

import { html, useLayoutEffect, useMemo, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { CONDITION_FAILED, DOCUMENT, InvalidInput, previewOf, readIfPresent, write, writePart } from "./api.js";
import { bytesOf, textOf, toBase64 } from "./bytes.js";
import { bytesOfDraft, DraftField, draftOf, isChanged } from "./draft.js";
import { byteSize } from "./format.js";
import { Failure, Field, Results, useRequest } from "./parts.js";
import { useUnsavedEdit } from "./route.js";
import { parseTtl, TtlField } from "./ttl.js";
import { Value } from "./value.js";

const MAX_VALUE_BYTES = 64 << 20;
const BINARY = "application/octet-stream";

/** A longer value is sent in parts of this size. */
const PART_BYTES = 1 << 20;
const CHUNK_BYTES = 16 << 10;

/**
 * @typedef {import("./bytes.js").Stored & { revision: string, contentType: string | null, expiresAt: number | null,
 *   collection?: { type: string, length: number }, servedBy: string }} Version
 * @typedef {{ theirs: Version | null, mine: Uint8Array, isRepeated: boolean }} Conflict
 */

/**
 * @param {{ db: number, name: import("./names.js").Key, base: Version | null, onDone: (notice?: string) => void }} properties
 *   `base` is null to create the key
 */
export function Editor({ db, name, base, onDone }) {
  const original = useMemo(() => draftOf(bytesOf(base ?? {})), []);
  const [draft, setDraft] = useState(original);
  const [file, setFile] = useState(/** @type {{ name: string, type: string } | null} */ (null));
  const [ttl, setTtl] = useState("");
  const [type, setType] = useState("");
  const wasDocument = base?.contentType === DOCUMENT;
  const [isDocument, setIsDocument] = useState(wasDocument);
  const [conflict, setConflict] = useState(/** @type {Conflict | null} */ (null));
  const [state, run] = useRequest();
  const form = useRef(null);
  useLayoutEffect(() => form.current.querySelector("textarea, input").focus(), []);
  useUnsavedEdit(isChanged(draft, original) || ttl + type !== "" || isDocument !== wasDocument);

  /** @param {Version | null} replaces its TTL and content type are kept unless others were entered */
  const save = (replaces) => run(async () => {
    const mine = bytesOfDraft(draft);
    const kept = replaces?.collection || replaces?.contentType === DOCUMENT ? null : replaces?.contentType;
    const contentType = isDocument ? DOCUMENT : type.trim() || file?.type || kept || (textOf(mine) === undefined ? BINARY : null);
    if (contentType && /[^ -~]/.test(contentType)) {
      throw new InvalidInput("A content type consists of printable ASCII characters.");
    }
    try {
      const options = { replaces, isForced: conflict?.isRepeated, contentType, ttlMillis: parseTtl(ttl) };
      await (mine.length > PART_BYTES ? writeInParts(db, name, mine, options) : write(db, name, contentType ? mine : textOf(mine), options));
      onDone("Saved.");
    } catch (problem) {
      if (/** @type {import("./api.js").Problem} */ (problem).status !== CONDITION_FAILED) {
        throw problem;
      }
      setConflict({ theirs: await readIfPresent(db, name), mine, isRepeated: conflict !== null });
    }
  });

  const upload = (/** @type {{ target: HTMLInputElement }} */ { target }) => run(async () => {
    const chosen = target.files?.[0];
    if (chosen && chosen.size > MAX_VALUE_BYTES) {
      throw new InvalidInput(`${chosen.name} has ${byteSize(chosen.size)}, but a value has at most ${byteSize(MAX_VALUE_BYTES)}.`);
    } else if (chosen) {
      setDraft({ form: "fixed", bytes: new Uint8Array(await chosen.arrayBuffer()) });
      setFile({ name: chosen.name, type: chosen.type || BINARY });
    }
  });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    save(conflict ? conflict.theirs : base);
  };
  return html`<form class="editor" ref=${form} onSubmit=${submit}>
    ${conflict && html`<${BothVersions} ...${conflict} />`}
    ${draft.form === "fixed" && html`<p class="hint">${file ? `From ${file.name}` : "This value is too large to edit in hexadecimal. A file can replace it."}</p>`}
    <${DraftField} label=${file ? "New value" : "Value"} draft=${draft} rows="10" isReadOnly=${state.busy} onChange=${setDraft} />
    <label class="check">
      <input type="checkbox" checked=${isDocument} onChange=${() => setIsDocument(!isDocument)} /> JSON document, for the JSON commands of Redis
    </label>
    <div class="row two">
      <${TtlField} value=${ttl} placeholder=${base ? "unchanged" : "none"} onChange=${setTtl} />
      <${Field} label="Content type" hint="Such as image/png">
        ${(/** @type {string} */ id) => html`<input id=${id} autocomplete="off" disabled=${isDocument} placeholder=${file?.type || (base ? "unchanged" : "none")} value=${type}
          onInput=${(/** @type {{ target: HTMLInputElement }} */ { target }) => setType(target.value)} />`}
      <//>
    </div>
    <${Field} label="Upload a file">${(/** @type {string} */ id) => html`<input id=${id} type="file" onChange=${upload} />`}<//>
    <p class="confirm">
      <button class=${conflict ? "danger" : "primary"} disabled=${state.busy}>${conflict ? `Overwrite ${conflict.isRepeated ? "anyway" : "theirs"}` : "Save"}</button>
      <button type="button" onClick=${() => onDone()}>${conflict ? "Discard mine" : "Cancel"}</button>
    </p>
    <${Results}>${state.problem && html`<${Failure} problem=${state.problem} />`}<//>
  </form>`;
}

/** @param {Conflict} properties */
function BothVersions({ theirs, mine, isRepeated }) {
  const bytes = useMemo(() => theirs && bytesOf(theirs), [theirs]);
  return html`<div class="conflict">
    <p class="notice warn" role="alert">
      <b>Not saved.</b> Somebody else has ${theirs ? "written" : "deleted"} this key ${isRepeated ? "again. If you overwrite it anyway, later versions are lost too." : "since you began to edit it."}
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
 * @param {number} db
 * @param {import("./names.js").Key} name
 * @param {Uint8Array} bytes
 * @param {{ contentType: string | null }} options as for {@link write}
 */
async function writeInParts(db, name, bytes, options) {
  const upload = crypto.getRandomValues(new BigUint64Array(1))[0].toString(16).padStart(16, "0");
  for (let from = 0; from < bytes.length; from += PART_BYTES) {
    const to = Math.min(bytes.length, from + PART_BYTES);
    /** @type {object[]} */
    const elements = from === 0 ? [{ length: bytes.length, contentType: options.contentType ?? "" }] : [];
    for (let offset = from; offset < to; offset += CHUNK_BYTES) {
      elements.push({ offset, bytesBase64: toBase64(bytes.subarray(offset, offset + CHUNK_BYTES)) });
    }
    await writePart(db, name, upload, from / PART_BYTES, elements, to === bytes.length ? options : undefined);
  }
}
