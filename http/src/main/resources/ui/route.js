/** The console's URLs. The view and its state are in the fragment, such as `#/data?key=user%3A1`. */

import { useEffect, useState } from "./vendor/htm-preact-standalone.js";

/** @typedef {string | { keyBase64: string }} Key A key or a prefix; an object if it is not UTF-8. */
/** @typedef {{ view: string, query: URLSearchParams }} Route */

/** @returns {Route} */
function currentRoute() {
  const [, view = "", query = ""] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  return { view, query: new URLSearchParams(query) };
}

/** @returns {Route} */
export function useRoute() {
  const [route, setRoute] = useState(currentRoute);
  useEffect(() => {
    const update = () => setRoute(currentRoute());
    addEventListener("hashchange", update);
    update();
    return () => removeEventListener("hashchange", update);
  }, []);
  return route;
}

/**
 * @param {string} view
 * @param {Record<string, Key | undefined>} [parameters] empty ones are left out
 */
export function hrefOf(view, parameters = {}) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (typeof value === "object") {
      query.set(`${name}Base64`, value.keyBase64);
    } else if (value) {
      query.set(name, value);
    }
  }
  return `#/${view}${String(query) && "?"}${query}`;
}

/**
 * @param {URLSearchParams} query
 * @param {string} name
 * @returns {Key} empty if the parameter is missing or invalid
 */
export function keyIn(query, name) {
  const base64 = query.get(`${name}Base64`);
  try {
    return base64 && atob(base64) ? { keyBase64: base64 } : (query.get(name) ?? "");
  } catch {
    return "";
  }
}

/**
 * Returns the link to a key, with its neighbors in the list.
 *
 * @param {Key} key
 */
export function keyHref(key) {
  const prefix = typeof key === "string" ? /^(\{redis:\d+\})?(.*[:/])?/s.exec(key)?.[0] : "";
  return hrefOf("data", { prefix, key });
}
