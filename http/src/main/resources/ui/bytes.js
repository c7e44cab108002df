/** A value as text, as formatted JSON and as hexadecimal digits. */

/** Longer values are cut for display, because the browser would take seconds to lay them out. */
export const MAX_SHOWN_CHARS = 32_768;
export const MAX_DUMPED_BYTES = 4_096;
const BYTES_PER_LINE = 16;
const MAX_INDENT_LEVELS = 20;
const JSON_TOKEN = /"[^"\\]*(?:\\.?[^"\\]*)*"?|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;

/** @typedef {{ value?: string, valueBase64?: string }} Stored */

/** @param {Stored} stored */
export function bytesOf({ value, valueBase64 = "" }) {
  return value === undefined ? Uint8Array.from(atob(valueBase64), (char) => char.charCodeAt(0)) : new TextEncoder().encode(value);
}

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/**
 * @param {Uint8Array} bytes
 * @param {boolean} [isCut] whether they may end within a character
 * @returns {string | undefined} nothing unless they are UTF-8
 */
export function textOf(bytes, isCut = false) {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes, { stream: isCut });
  } catch {
    return undefined;
  }
}

/** @param {string} text */
export function isJsonContainer(text) {
  try {
    return /^\s*[{[]/.test(text) && Boolean(JSON.parse(text));
  } catch {
    return false;
  }
}

/**
 * Indents JSON, or its beginning. Unlike parsing and printing, this keeps large numbers and repeated members as they are.
 *
 * @param {string} text
 */
export function indented(text) {
  let level = 0;
  const newLine = () => `\n${"  ".repeat(Math.min(level, MAX_INDENT_LEVELS))}`;
  let formatted = "";
  for (const [token] of text.matchAll(JSON_TOKEN)) {
    level += "{[".includes(token) ? 1 : "}]".includes(token) ? -1 : 0;
    formatted += "{[,".includes(token) ? token + newLine() : "}]".includes(token) ? newLine() + token : token === ":" ? ": " : token;
    if (formatted.length > MAX_SHOWN_CHARS) {
      break;
    }
  }
  return formatted;
}

/** @param {Uint8Array} bytes */
function linesOf(bytes) {
  return Array.from({ length: Math.ceil(bytes.length / BYTES_PER_LINE) }, (_, line) => [...bytes.subarray(line * BYTES_PER_LINE, (line + 1) * BYTES_PER_LINE)]);
}

/** @param {number[]} line */
const digitsOf = (line) => line.map((byte) => byte.toString(16).padStart(2, "0")).join(" ");

/** @param {Uint8Array} bytes */
export const toHex = (bytes) => linesOf(bytes).map(digitsOf).join("\n");

/**
 * @param {string} hex
 * @returns {Uint8Array | undefined} nothing unless it consists of pairs of digits and white space
 */
export function fromHex(hex) {
  const digits = hex.replace(/\s/g, "");
  return digits.length % 2 === 0 && !/[^0-9a-f]/i.test(digits) ? Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16)) : undefined;
}

/**
 * Returns offsets, digits and printable ASCII characters, in the layout of `hexdump -C`.
 *
 * @param {Uint8Array} bytes
 */
export function hexDump(bytes) {
  return linesOf(bytes.subarray(0, MAX_DUMPED_BYTES))
    .map((line, at) => [
      (at * BYTES_PER_LINE).toString(16).padStart(4, "0"),
      digitsOf(line).padEnd(3 * BYTES_PER_LINE - 1),
      String.fromCharCode(...line).replace(/[^ -~]/g, "."),
    ].join("  "))
    .join("\n");
}
