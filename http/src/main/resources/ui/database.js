/** The selected database, which is a parameter of the URL. Every view and form follows it. */

import { html } from "./vendor/htm-preact-standalone.js";
import { list, readIfPresent } from "./api.js";
import { covers } from "./names.js";
import { useId } from "./parts.js";
import { getJson, usePoll } from "./poll.js";
import { hrefInDatabase } from "./route.js";

export const DATABASES = Array.from({ length: 256 }, (_, number) => number);

const IN_USE_POLL_MILLIS = 30_000;
const ELSEWHERE_POLL_MILLIS = 5_000;

/** @typedef {import("./overview.js").Rights} Rights */

/**
 * Returns the database of the URL. Without one, it is the sharded database, unless the user may read only others.
 *
 * @param {URLSearchParams} query
 * @param {Rights} rights
 * @returns {number | undefined} nothing if the URL's is invalid, or the sharded database is not known yet
 */
export function selectedDatabase(query, { databases, sharded }) {
  if (sharded === undefined) {
    return undefined;
  }
  const given = query.get("db");
  return given !== null ? DATABASES.find((number) => String(number) === given) : databases.includes(sharded) ? sharded : (databases[0] ?? sharded);
}

/**
 * Offers the databases that the user may read, and all of them to an administrator, whose view of the roles follows it.
 *
 * @param {{ db?: number, rights: Rights }} properties
 */
export function DatabaseSelector({ db, rights: { databases, sharded, monitor, admin } }) {
  const id = useId();
  /** @type {{ database: number }[]} */
  const counted = usePoll(async () => (monitor ? (await getJson("/admin/databases")).databases : []), IN_USE_POLL_MILLIS, [monitor]).value ?? [];
  const offered = DATABASES.filter((number) => admin || number === db || databases.includes(number));
  const { first = [], other = [] } = Object.groupBy(offered, (number) =>
    number === 0 || number === sharded || counted.some(({ database }) => database === number) ? "first" : "other");
  const options = (/** @type {number[]} */ numbers) => numbers.map((number) => html`<option key=${number} value=${number}>${number}${number === sharded && " (sharded)"}</option>`);
  return html`<p class="database">
    <label for=${id}>Database</label>
    <select id=${id} value=${db ?? ""} onChange=${(/** @type {{ target: HTMLSelectElement }} */ { target }) => location.assign(hrefInDatabase(target.value))}>
      ${options(first)}${first.length > 0 && other.length > 0 && html`<hr />`}${options(other)}
    </select>
  </p>`;
}

/**
 * Points to the database in which a key or prefix was probably meant: Redis clients start in 0, and all others in the
 * sharded one.
 *
 * @param {{ db: number, rights: Rights, name: import("./names.js").Key, isPrefix?: boolean }} properties
 */
export function OtherDatabase({ db, rights, name, isPrefix }) {
  const other = db === 0 ? (rights.sharded ?? 0) : 0;
  const exists = async () => Boolean(isPrefix ? (await list(other, name, "", 1)).items.length : await readIfPresent(other, name));
  const polled = usePoll(async () => other !== db && covers(rights.in(other).reads, name) && exists(), ELSEWHERE_POLL_MILLIS, [db, name], true);
  return polled.value && html`<p class="notice">
    Database ${other} has ${!isPrefix ? "a key with this name" : name ? "keys with this prefix" : "keys"}. <a href=${hrefInDatabase(String(other))}>Select database ${other}</a>
  </p>`;
}
