/** The names of keys, which may be any bytes, as they are displayed and typed. */

import { html } from "./vendor/htm-preact-standalone.js";
import { bytesOf, textOf, toBase64 } from "./bytes.js";
import { shortened } from "./format.js";
import { Text } from "./parts.js";

const BASE64 = /^base64:([A-Za-z0-9+/]+={0,2})$/;
const MAX_SHOWN_CHARS = 4_096;
const MAX_PREFIX_BYTES = 4_096;

/** @typedef {string | { keyBase64: string }} Key A key or a prefix; an object if it is not UTF-8. */

/** @param {Key} key */
export const nameOf = (key) => (typeof key === "string" ? key : `base64:${key.keyBase64}`);

/** @param {{ key?: string, keyBase64?: string }} document */
export const keyOf = ({ key, keyBase64 = "" }) => key ?? { keyBase64 };

/** @param {Key} key */
const bytesOfKey = (key) => bytesOf(typeof key === "string" ? { value: key } : { valueBase64: key.keyBase64 });

/**
 * @param {string[]} granted prefixes
 * @param {Key} key
 */
export function covers(granted, key) {
  const bytes = bytesOfKey(key);
  return granted.some((prefix) => bytesOfKey(prefix).every((byte, at) => byte === bytes[at]));
}

/**
 * Returns the parameters that list a group. If it is too long for a prefix, they list the keys that share its beginning.
 *
 * @param {Key} group
 * @returns {{ prefix: Key, flat?: string }}
 */
export function listingOf(group) {
  const bytes = bytesOfKey(group);
  const start = bytes.subarray(0, MAX_PREFIX_BYTES);
  return bytes.length === start.length ? { prefix: group } : { prefix: textOf(start, true) ?? { keyBase64: toBase64(start) }, flat: "yes" };
}

/**
 * Whether a text field can hold the name as it is. It would drop line breaks.
 *
 * @param {Key} key
 * @returns {boolean}
 */
const fitsInput = (key) => typeof key === "string" && !/[\r\n]/.test(key) && fromInput(key) === key;

/** @param {Key} key */
export const toInput = (key) => (fitsInput(key) ? nameOf(key) : `base64:${toBase64(bytesOfKey(key))}`);

/**
 * The inverse of {@link toInput}. Any other text is the name itself.
 *
 * @param {string} text
 * @returns {Key}
 */
export function fromInput(text) {
  const keyBase64 = BASE64.exec(text)?.[1];
  if (!keyBase64 || keyBase64.length % 4 !== 0 || btoa(atob(keyBase64)) !== keyBase64) {
    return text;
  }
  const key = textOf(bytesOfKey({ keyBase64 })) ?? { keyBase64 };
  return fitsInput(key) ? text : key;
}

/** @param {{ name: Key }} properties */
export function KeyName({ name }) {
  return name === "" ? html`<i class="unseen">empty key</i>` : html`<${Text} text=${shortened(nameOf(name), MAX_SHOWN_CHARS)} />`;
}
