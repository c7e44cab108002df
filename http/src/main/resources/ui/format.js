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
export const clockTime = (millis) => new Date(millis).toLocaleTimeString(undefined, { timeZoneName: "short" });

/**
 * The local time with its offset, as `quorate restore --at` accepts it.
 *
 * @param {number | string} time
 */
export function dateTime(time) {
  const aheadMinutes = -new Date(time).getTimezoneOffset();
  const local = new Date(new Date(time).getTime() + 60_000 * aheadMinutes).toISOString();
  const offset = new Date(60_000 * Math.abs(aheadMinutes)).toISOString().slice(11, 16);
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${aheadMinutes < 0 ? "-" : "+"}${offset}`;
}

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
