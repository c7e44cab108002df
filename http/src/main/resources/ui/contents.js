/** What a key holds: a value, the beginning of a large one, or the elements of a collection. */

import { html, useMemo } from "./vendor/htm-preact-standalone.js";
import { DOCUMENT, elements, isChunked } from "./api.js";
import { bytesOf, MAX_SHOWN_CHARS } from "./bytes.js";
import { Elements } from "./elements.js";
import { PollStatus, usePoll } from "./poll.js";
import { Value } from "./value.js";

/** A value of more than 1 MiB is stored in chunks of this size. */
const CHUNK_BYTES = 4 << 10;
const CHUNKS_PER_READ = 512;
const POLL_MILLIS = 2_000;

/** @typedef {import("./names.js").Key} Key */

/**
 * @param {{ db: number, name: Key, version: import("./editor.js").Version, changes?: number, onEdit?: import("./elements.js").OnEdit }} properties
 *   `changes` counts the user's own writes
 */
export function Contents({ db, name, version, changes, onEdit }) {
  const { collection, value, valueBase64 } = version;
  const bytes = useMemo(() => bytesOf(version), [value, valueBase64]);
  if (!collection) {
    return html`<${Value} bytes=${bytes} />`;
  }
  return isChunked(collection)
    ? html`<${LargeValue} db=${db} name=${name} />`
    : html`<${Elements} key=${collection.type} db=${db} name=${name} changes=${changes} onEdit=${onEdit} />`;
}

/** @param {{ db: number, name: Key }} properties */
function LargeValue({ db, name }) {
  const polled = usePoll(() => readLarge(db, name, MAX_SHOWN_CHARS), POLL_MILLIS, [], true);
  const start = polled.value;
  return html`<${PollStatus} polled=${polled} />
    ${start && html`<${Value} bytes=${start.bytes} length=${start.length} isJson=${start.contentType === DOCUMENT} />`}`;
}

/**
 * Reads a string or document that is stored in chunks, or its beginning.
 *
 * @param {number} db
 * @param {Key} name
 * @param {number} [maxBytes] a multiple of the size of a chunk
 * @returns {Promise<{ bytes: Uint8Array<ArrayBuffer>, length: number, contentType: string }>}
 */
export async function readLarge(db, name, maxBytes = Infinity) {
  // The first element is a header, and a chunk of zeros may be missing.
  const limit = Math.min(CHUNKS_PER_READ, 1 + maxBytes / CHUNK_BYTES);
  let page = await elements(db, name, undefined, limit);
  const { revision, length, elements: [{ contentType }] } = page;
  const bytes = new Uint8Array(Math.min(length, maxBytes));
  while (page.revision === revision && isChunked(page)) {
    for (const chunk of page.elements.filter((/** @type {{ offset: number }} */ { offset }) => offset < bytes.length)) {
      bytes.set(bytesOf({ value: chunk.bytes, valueBase64: chunk.bytesBase64 }), chunk.offset);
    }
    if (!page.cursor || bytes.length < length) {
      return { bytes, length, contentType };
    }
    page = await elements(db, name, page.cursor, limit);
  }
  throw new Error("The key changed while it was read. Try again.");
}
