/** The console's URLs. The view and its state are in the fragment, such as `#/data?db=0&key=user%3A1`. */

import { useLayoutEffect, useState } from "./vendor/htm-preact-standalone.js";

/** @typedef {import("./names.js").Key} Key */
/** @typedef {{ view: string, query: URLSearchParams }} Route */

/** A listing takes a prefix of at most 4 KiB. */
const ENCLOSING_PREFIX = /^.{0,1000}[:/]/s;

/** @type {Set<{ question: string, parameters: string[] }>} the work that would be lost with its view, or with one of these parameters */
const guards = new Set();

/** What the page shows, and the number of its entry in the history. Each entry has its number as its state. */
let shown = { route: routeOf(location.hash), entry: history.state ?? 0 };

/** @type {(route: Route) => void} */
let onChange = () => {};

history.replaceState(shown.entry, "");
addEventListener("beforeunload", (event) => hasUnsavedWork() && event.preventDefault());

// A change of the fragment cannot be prevented, so it is undone.
addEventListener("hashchange", () => {
  const entry = history.state ?? shown.entry + 1;
  history.replaceState(entry, "");
  if (mayLeave(routeOf(location.hash))) {
    show(entry);
  } else {
    history.go(shown.entry - entry || -1);
  }
});

/**
 * @param {string} hash
 * @returns {Route}
 */
function routeOf(hash) {
  const [, view = "", query = ""] = /^#\/([^?]*)\??(.*)$/.exec(hash) ?? [];
  return { view, query: new URLSearchParams(query) };
}

/** @param {number} entry */
function show(entry) {
  shown = { route: routeOf(location.hash), entry };
  onChange(shown.route);
}

/** @returns {Route} another object after every navigation */
export function useRoute() {
  onChange = useState()[1];
  return shown.route;
}

/**
 * Navigates without a new entry in the history.
 *
 * @param {string} href
 */
export function replaceRoute(href) {
  history.replaceState(shown.entry, "", mayLeave(routeOf(href)) ? href : null);
  show(shown.entry);
}

export const hasUnsavedWork = () => guards.size > 0;

/**
 * Asks the user before work is lost.
 *
 * @param {Route} [next] nothing if the whole page is left
 */
export function mayLeave(next) {
  const { view, query } = shown.route;
  const lost = [...guards].filter(({ parameters }) => next?.view !== view || parameters.some((name) => next.query.get(name) !== query.get(name)));
  const isConfirmed = lost.every(({ question }) => confirm(question));
  if (isConfirmed) {
    lost.forEach((guard) => guards.delete(guard));
  }
  return isConfirmed;
}

/**
 * While it is active, the user must confirm a navigation that leaves the view, or changes one of the parameters.
 *
 * @param {boolean} isActive
 * @param {string} question
 * @param {string[]} parameters
 */
export function useGuard(isActive, question, parameters) {
  useLayoutEffect(() => {
    const guard = { question, parameters };
    if (isActive) {
      guards.add(guard);
    }
    return () => void guards.delete(guard);
  });
}

/** @param {boolean} hasChanges */
export const useUnsavedEdit = (hasChanges) => useGuard(hasChanges, "Discard your unsaved changes to this key?", ["db", "key", "keyBase64"]);

/**
 * Returns the text of an input, which shows what is typed until the next navigation, and otherwise what the URL has.
 *
 * @param {string} inUrl
 * @returns {[string, (text: string) => void]}
 */
export function useTyped(inUrl) {
  const [typed, setTyped] = useState({});
  return [typed.route === shown.route ? typed.text : inUrl, (text) => setTyped({ text, route: shown.route })];
}

/**
 * @param {string} view
 * @param {Record<string, Key | null | undefined>} [parameters] those without a value are left out. The database stays selected.
 */
export function hrefOf(view, parameters = {}) {
  const query = new URLSearchParams();
  /** @type {typeof parameters} */
  const all = { db: shown.route.query.get("db"), ...parameters };
  for (const [name, value] of Object.entries(all)) {
    if (typeof value === "string") {
      query.set(name, value);
    } else if (value) {
      query.set(`${name}Base64`, value.keyBase64);
    }
  }
  return `#/${view}${String(query) && "?"}${query}`;
}

/**
 * Returns the link to the current view, prefix and key in another database.
 *
 * @param {string} db
 */
export const hrefInDatabase = (db) => hrefOf(shown.route.view, { ...Object.fromEntries(shown.route.query), db, index: null, offset: null });

/**
 * @param {URLSearchParams} query
 * @param {string} name
 * @returns {Key | null} null if the parameter is missing or invalid
 */
export function keyIn(query, name) {
  const base64 = query.get(`${name}Base64`);
  try {
    return base64 && atob(base64) ? { keyBase64: base64 } : query.get(name);
  } catch {
    return null;
  }
}

/**
 * Returns the link to a key, with its neighbors in the list.
 *
 * @param {number} db
 * @param {Key} key
 */
export function keyHref(db, key) {
  return hrefOf("data", { db: String(db), prefix: typeof key === "string" ? ENCLOSING_PREFIX.exec(key)?.[0] : null, key });
}
