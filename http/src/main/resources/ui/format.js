/** Numbers and times for people. */

const BYTE_UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];
const THREE_DIGITS = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 3 });

/** @param {number} value */
export const rounded = (value) => THREE_DIGITS.format(value);

/** @param {number} bytes */
export function byteSize(bytes) {
  const unit = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${unit === 0 ? bytes : rounded(bytes / 1024 ** unit)} ${BYTE_UNITS[unit]}`;
}

/** @param {number} micros */
export const latency = (micros) => (micros < 1e6 ? `${rounded(micros / 1e3)} ms` : `${rounded(micros / 1e6)} s`);

/** @param {number} millis */
export const clockTime = (millis) => new Date(millis).toLocaleTimeString();

/** @param {number | string} time */
export const dateTime = (time) => new Date(time).toLocaleString();

/**
 * @param {number} count
 * @param {string} noun
 */
export const counted = (count, noun) => `${count.toLocaleString()} ${noun}${count === 1 ? "" : "s"}`;

/**
 * Cuts a long text, but not within a surrogate pair.
 *
 * @param {string} text
 * @param {number} maxChars
 */
export const shortened = (text, maxChars) => (text.length > maxChars ? `${text.slice(0, maxChars).replace(/[\ud800-\udbff]$/, "")}…` : text);
