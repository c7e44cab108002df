/** What the page asks of the controller that served it; it talks to nobody else. */

import { shortened } from "./format.js";

const TIMEOUT_MILLIS = 15_000;
/** A node that hangs must not look healthy for long. */
const STATUS_MILLIS = 3_000;
export const COUNTING_MILLIS = 125_000;
const PREVIEW_CHARS = 160;
/** A longer URL is sent in the body of a request. */
const MAX_URL_CHARS = 16_000;
/** A process hears of a new session a moment after it began, and refuses it until then. */
const HEARING_MILLIS = 200;
const MOST_TRIES = 10;
/** The header Date is rounded down to seconds, so it does not show a smaller difference of clocks. */
const MIN_SKEW_MILLIS = 2_000;

const UNAUTHENTICATED = 401;
const FORBIDDEN = 403;
const NOT_FOUND = 404;
export const CONDITION_FAILED = 412;
const JSON_TYPE = { "Content-Type": "application/json" };

/** An answer that is not what was asked for: RFC 9457, or the lack of any answer. */
export class Problem extends Error {
  constructor(status, document) {
    super(document.detail ?? "");
    this.status = status;
    this.title = document.title ?? "The request failed";
    this.detail = document.detail ?? "";
    this.outcome = document.outcome ?? "unknown";
    this.retryable = document.retryable ?? false;
  }
}

/** What the user has entered cannot be sent. */
export class InvalidInput extends Problem {
  constructor(detail) {
    super(0, { title: "Nothing was written", detail, outcome: "not_applied" });
  }
}

/** How far the browser's clock is ahead of the cluster's. */
export let clockAheadMillis = 0;

/** The shortest response time so far, which is about the latency of the network. */
export let roundTripMillis = Infinity;

let tell = () => {};

/** Has a listener told who uses the page whenever something was refused to them: null once they have to sign in. */
export function onSession(listener) {
  tell = listener;
}

/** Tells who uses the page, and answers whether they still may. */
export async function stillSignedIn() {
  const session = await whoAmI();
  tell(session);
  return session !== null;
}

/** Who uses the page and what they may do, or null when they have to sign in. */
export async function whoAmI() {
  try {
    return await (await request("/ui/api/whoami")).json();
  } catch (problem) {
    if (isRefusal(problem)) {
      return null;
    }
    throw problem;
  }
}

/** Begins a session, and answers whose it is as soon as the controller knows it. */
export async function signIn(name, password) {
  await request("/ui/api/sign-in", { method: "POST", headers: JSON_TYPE, body: JSON.stringify({ name, password }) });
  return (await ask("/ui/api/whoami", {}, () => true)).json();
}

/** Ends the session, if it has not ended yet, and answers who uses the page now. */
export async function signOut() {
  // Any answer removes the cookie, also that of a node without an active controller.
  const isEnded = await request("/ui/api/sign-out", { method: "POST", headers: JSON_TYPE, body: "{}" })
    .then(() => true, (problem) => (problem.status ? isRefusal(problem) : Promise.reject(problem)));
  return isEnded ? whoAmI() : { remains: true };
}

/** Whether somebody may not do something, or who they are is not known. */
export function isRefusal({ status }) {
  return status === UNAUTHENTICATED || status === FORBIDDEN;
}

/** Asks again as long as a process does not know somebody who has signed in. */
export async function ask(path, options = {}, isSignedIn = stillSignedIn) {
  for (let tries = 1; ; tries++) {
    try {
      return await request(path, options);
    } catch (problem) {
      const goesOn = isRefusal(problem) && (await isSignedIn()) && problem.status === UNAUTHENTICATED;
      if (!goesOn || tries === MOST_TRIES) {
        throw problem;
      }
    }
    await new Promise((over) => setTimeout(over, HEARING_MILLIS));
  }
}

async function request(path, options = {}) {
  const started = performance.now();
  let response;
  try {
    response = await send(path, { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MILLIS), ...options });
  } catch (failure) {
    throw new Problem(0, {
      title: "No response",
      detail: `The controller did not respond (${failure.message}).`,
      outcome: options.method && options.method !== "GET" ? "unknown" : "not_applied",
      retryable: true,
    });
  }
  roundTripMillis = Math.min(roundTripMillis, performance.now() - started);
  const aheadMillis = Date.now() - Date.parse(response.headers.get("Date"));
  clockAheadMillis = Math.abs(aheadMillis) >= MIN_SKEW_MILLIS ? aheadMillis : 0;
  if (response.ok || response.status === 304) {
    return response;
  }
  const document = await problemOf(response);
  throw Object.assign(new Problem(response.status, document), { response, document });
}

/** A URL cannot have a long key or cursor, and a browser would take the keys `.` and `..` for relative paths. */
function send(path, { method = "GET", body = "", ...options }) {
  return path.length > MAX_URL_CHARS || /\/\.\.?\?/.test(path)
    ? fetch("/request", { ...options, method: "POST", headers: { ...options.headers, "Quorate-Method": method }, body: new Blob([path, "\n", body]) })
    : fetch(path, { ...options, method, body: method === "GET" ? undefined : body });
}

/** The document of an answer that is a problem, whatever its body is. */
export async function problemOf(response) {
  try {
    return await response.json();
  } catch {
    return { title: `Status ${response.status}` };
  }
}

/** Parses a body with users' numbers. One that JavaScript would print differently stays as it is written. */
export async function exactJson(response) {
  return JSON.parse(await response.text(), (_, value, { source }) => (typeof value === "number" && String(value) !== source ? JSON.rawJSON(source) : value));
}

/** The cluster's document, or null when it is still the one with the tag. */
export async function cluster(tag) {
  const response = await ask("/ui/api/cluster", { headers: tag ? { "If-None-Match": tag } : {}, signal: AbortSignal.timeout(STATUS_MILLIS) });
  return response.status === 304 ? null : { tag: response.headers.get("ETag"), document: await response.json() };
}

/** What happened lately, the oldest first. */
export async function events() {
  return (await (await ask("/ui/api/events")).json()).events;
}

/** A text, or an object with keyBase64, as part of a URL. */
function encoded(key) {
  if (typeof key !== "object") {
    return encodeURIComponent(key.toWellFormed?.() ?? key);
  }
  return [...atob(key.keyBase64)].map((c) => "%" + c.charCodeAt(0).toString(16).padStart(2, "0")).join("");
}

const urlOf = (route) => (db, key, parameters) => `/ui/api/${route}/${encoded(key)}?${queryOf({ db, emptyKey: key === "", ...parameters })}`;
const kv = urlOf("kv");
const collections = urlOf("collections");

/**
 * Replaces a version of a key, and keeps its TTL unless `ttlMillis` is given. Fails if the key has changed since, unless `isForced`.
 *
 * @param value text, or also bytes if there is a content type
 * @param options `replaces` is the version that was read, or null if the key was missing
 */
export async function write(db, key, value, options) {
  const { contentType, worker, explain, ttlMillis } = options;
  const started = performance.now();
  const ttl = ttlMillis ? ttlOf(ttlMillis) : "keep";
  const response = await ask(kv(db, key, { worker, explain, ttl, raw: Boolean(contentType) }), {
    method: "PUT",
    headers: {
      ...(contentType ? { "Content-Type": contentType } : JSON_TYPE),
      ...conditionOf(options),
    },
    body: contentType ? value : JSON.stringify({ value }),
  });
  const created = response.status === 201;
  return { ...(await response.json()), created, asked: asked(response), millis: performance.now() - started };
}

const ttlOf = (millis) => (millis < Infinity ? `${millis}ms` : "none");
const conditionOf = ({ replaces, isForced }) => (isForced ? {} : replaces ? { "If-Match": `"${replaces.revision}"` } : { "If-None-Match": "*" });

/** Changes the TTL of a key. Infinity removes it. */
export async function expire(db, key, ttlMillis) {
  await ask(kv(db, key, { ttl: ttlOf(ttlMillis) }), { method: "PATCH", headers: JSON_TYPE });
}

/** Sends a part of an upload. Only the last one has options, which are those of {@link write}. */
export async function writePart(db, key, upload, part, elements, options) {
  const expiry = options?.ttlMillis ? { ttl: ttlOf(options.ttlMillis) } : { expiresMillis: options?.replaces?.expiresMillis };
  await ask(collections(db, key, { upload, part, more: !options, ...expiry }), {
    method: "PUT",
    headers: { ...JSON_TYPE, ...(options && conditionOf(options)) },
    body: JSON.stringify({ elements }),
  });
}

/** Reads a key from a worker, with who answered and how. */
export async function read(db, key, worker, consistency) {
  const started = performance.now();
  // The error for a collection describes it as a successful read would.
  const { response, document } = await ask(kv(db, key, { worker, consistency })).then(
    async (response) => ({ response, document: await response.json() }),
    (problem) => (problem.document?.collection ? problem : Promise.reject(problem)),
  );
  return {
    ...document,
    asked: asked(response),
    servedBy: response.headers.get("Quorate-Served-By"),
    role: response.headers.get("Quorate-Role"),
    consistency: response.headers.get("Quorate-Consistency"),
    applied: response.headers.get("Quorate-Applied"),
    staleness: response.headers.get("Quorate-Staleness"),
    contentType: response.headers.get("Quorate-Content-Type"),
    expiresAt: expiryOf(response.headers.get("Quorate-TTL")),
    millis: performance.now() - started,
  };
}

/** Reads a key linearizably; null if it does not exist. */
export function readIfPresent(db, key, worker = "") {
  return read(db, key, worker).catch((problem) => (problem.status === NOT_FOUND ? null : Promise.reject(problem)));
}

/** A page of the elements of a collection. */
export async function elements(db, key, cursor, limit) {
  return exactJson(await ask(collections(db, key, { cursor, limit })));
}

/** Removes the first of two elements, and adds the second if there is one. A list also needs the index. With `force`, a value or score may have changed. */
export async function editElement(db, key, index, pair, force) {
  const changed = { title: "Not changed", detail: force ? "The element no longer exists." : "The element has changed since it was shown.", outcome: "not_applied" };
  await ask(collections(db, key, { index, force }), { method: "POST", headers: JSON_TYPE, body: JSON.stringify({ elements: pair }) })
    .catch((problem) => Promise.reject(problem.status === CONDITION_FAILED ? new Problem(problem.status, changed) : problem));
}

/** When what still lives so long expires by the clock here; null for what does not. */
function expiryOf(left) {
  return left === null ? null : Date.now() + parseInt(left, 10);
}

/** Deletes a key, and returns whether it existed. With a revision, it fails if the key has changed. */
export async function remove(db, key, worker, revision) {
  const response = await ask(kv(db, key, { worker }), { method: "DELETE", headers: { ...JSON_TYPE, ...(revision && conditionOf({ replaces: { revision } })) } });
  return response.headers.get("Quorate-Existed") === "true";
}

/** Deletes a page of the keys with a prefix. */
export async function removeSome(db, prefix, cursor) {
  return (await ask(`/ui/api/kv?${queryOf({ db, prefix, cursor, confirm: "yes" })}`, { method: "DELETE", headers: JSON_TYPE })).json();
}

function asked(response) {
  return response.headers.get("Quorate-Asked");
}

/** A page of a database's keys that begin with a prefix, and when they expire by the clock here. */
export async function list(db, prefix, cursor, limit, delimiters) {
  const page = await (await ask(`/ui/api/kv?${queryOf({ db, prefix, cursor, limit, delimiters })}`)).json();
  const prefixes = page.prefixes?.map((group) => group.prefix ?? { keyBase64: group.prefixBase64 });
  return { cursor: page.cursor, prefixes, items: page.items.map(itemOf) };
}

function itemOf(item) {
  return {
    key: item.key ?? { keyBase64: item.keyBase64 },
    size: item.size,
    contentType: item.contentType,
    collection: item.collection,
    expiresAt: item.expiresMillis === undefined ? null : item.expiresMillis + clockAheadMillis,
  };
}

/** How many keys of a database begin with a prefix. */
export async function count(db, prefix) {
  return (await (await ask(`/ui/api/kv?${queryOf({ db, prefix, count: "true" })}`, { signal: AbortSignal.timeout(COUNTING_MILLIS) })).json()).count;
}

/** A page of the keys that the replicas of one worker have, by name alone. */
export async function keysOf(db, worker, prefix, cursor, limit) {
  const page = await (await ask(`/ui/api/keys?${queryOf({ db, worker, prefix, cursor, limit })}`)).json();
  return { ...page, items: page.keys.map((key) => ({ key })) };
}

export function queryOf(parameters) {
  return Object.entries(parameters).filter(([, value]) => value || value === 0).map(([name, value]) => `${name}=${encoded(value)}`).join("&");
}

/** The content type of a JSON document. */
export const DOCUMENT = "application/vnd.quorate.document+json";

/** Whether a summary stands for a long string or document, and not for a collection. */
export const isChunked = ({ type }) => type === "string" || type === "document";

/** The beginning of a value, or the type and length of a collection. */
export function previewOf({ value, valueBase64, collection }) {
  if (collection && isChunked(collection)) {
    return `${collection.type}, ${collection.length.toLocaleString()} bytes`;
  }
  if (collection) {
    return `${collection.type}, ${collection.length.toLocaleString()} ${collection.length === 1 ? "element" : "elements"}`;
  }
  return shortened(value ?? `base64:${valueBase64}`, PREVIEW_CHARS);
}

/** Which partition a key is in, and who keeps it. */
export async function locate(db, key) {
  return (await ask(`/map?db=${db}&key=${encoded(key)}`)).json();
}
