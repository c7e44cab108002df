/** Who uses the page: the form in which they sign in, and what they may see. */

import { html, useEffect, useLayoutEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { DATABASES } from "./database.js";
import { Field, Text, useId, useRequest } from "./parts.js";
import { mayLeave } from "./route.js";

/** Who uses the page while nobody has to say so. */
const ANYBODY = { user: null, grants: ["write:", "monitor", "admin"] };

/** Who uses the page: null until that is known, and without rights while they have to sign in. */
export function useSession() {
  const [session, setSession] = useState(null);
  const become = (next) =>
    setSession((before) => {
      const after = next ?? (before?.remains ? before : { ended: before?.user ?? before?.ended });
      return JSON.stringify(after) === JSON.stringify(before) ? before : after;
    });
  useEffect(() => {
    api.onSession(become);
    // Without an answer the page itself says that there is none, and asks on.
    api.whoAmI().then(become, () => become(ANYBODY));
  }, []);
  return [session, setSession];
}

const KEY_GRANT = /^(read|write)(?:-db:(\d+)(?::|$)|:)(.*)/s;

/** What these grants allow. `in(db)` returns the prefixes that may be written there, and those that may be read, beginning with the former. */
export function rightsOf(grants, sharded) {
  const onKeys = grants.map((grant) => KEY_GRANT.exec(grant)).filter(Boolean);
  // A grant without a number is for the sharded database, or for all if it has no prefix either.
  const prefixes = (wanted, db) => onKeys
    .filter(([, kind, number, prefix]) => kind === wanted && (number ? Number(number) === db : prefix === "" || db === sharded))
    .map(([, , , prefix]) => prefix);
  const inDatabase = (db) => {
    const writes = [...new Set(prefixes("write", db))];
    const onlyRead = prefixes("read", db).filter((prefix) => !writes.some((wider) => prefix.startsWith(wider)));
    return { writes, reads: [...writes, ...new Set(onlyRead)] };
  };
  return {
    in: inDatabase,
    databases: DATABASES.filter((db) => inDatabase(db).reads.length > 0),
    mayWrite: onKeys.some(([, kind]) => kind === "write"),
    sharded,
    monitor: grants.includes("monitor"),
    admin: grants.includes("admin"),
  };
}

/** The prefix with which somebody's lists begin: all keys if they may see them. */
export function firstPrefixOf(granted) {
  return granted.includes("") ? "" : (granted[0] ?? "");
}

/** Says what somebody may do who may not do everything. */
export function Limits({ db, rights }) {
  const access = rights.in(db);
  return !(access.writes.includes("") && rights.monitor) && html`<p class="limits hint">
    You can ${accessOf(access) ?? "read no keys"} in database ${db}${rights.monitor && ", and view the cluster status"}.
  </p>`;
}

/** Describes the access to one database; null if there is none. */
export function accessOf({ writes, reads }) {
  const onlyRead = reads.slice(writes.length);
  const parts = [writes.length > 0 && html`read and write ${keysOf(writes)}`, onlyRead.length > 0 && html`read ${keysOf(onlyRead)}`].filter(Boolean);
  return parts.length > 0 ? joined(parts) : null;
}

function keysOf(prefixes) {
  return prefixes.includes("")
    ? "all keys"
    : html`keys with prefix ${joined(prefixes.map((prefix) => html`<code><${Text} text=${prefix} /></code>`), "or")}`;
}

function joined(parts, word = "and") {
  return parts.map((part, at) => [at === 0 ? "" : at === parts.length - 1 ? ` ${word} ` : ", ", part]);
}

/** The user's name in the header, and the way out; or the way in for somebody who may sign in and need not. */
export function Account({ session, onChange }) {
  const [state, run] = useRequest();
  const signOut = () => mayLeave() && run(async () => onChange((await api.signOut()) ?? {}));
  if (session.user) {
    return html`<p class="user">
      <b>${session.user}</b>
      <button type="button" class="quiet" disabled=${state.busy} onClick=${signOut}>Sign out</button>
      ${state.problem && html`<span class="warn-text" role="alert">Not signed out: this node is not responding.</span>`}
    </p>`;
  }
  return session.security === "optional"
    ? html`<p class="user"><button type="button" class="quiet" onClick=${() => mayLeave() && onChange({ optional: true })}>Sign in</button></p>`
    : null;
}

/** Takes the place of the page while nobody has signed in. */
export function SignIn({ ended, remains, optional, onSignedIn }) {
  const [name, setName] = useState(ended ?? "");
  const [password, setPassword] = useState("");
  const [state, run] = useRequest();
  const lineId = useId();
  const first = useRef(null);
  const secret = useRef(null);
  useLayoutEffect(() => {
    document.title = "Quorate: sign in";
    (ended ? secret : first).current.focus();
  }, []);
  useEffect(() => {
    if (state.problem) {
      secret.current.focus();
      secret.current.select();
    }
  }, [state.problem]);

  const submit = (event) => {
    event.preventDefault();
    run(async () => {
      onSignedIn(await api.signIn(name || "default", password));
      requestAnimationFrame(() => document.getElementById("content")?.focus({ preventScroll: true }));
    });
  };
  const line = state.problem ? state.problem.detail || state.problem.title : ended && !state.busy ? "Your session has ended. Sign in again."
    : remains ? "This browser is signed out. No controller is active to revoke the session, which expires within 12 hours." : "";
  return html`<main class="sign-in">
    <form class="card" method="post" onSubmit=${submit}>
      <h1><img src="/ui/icon.svg" alt="" width="32" height="32" /> Sign in to Quorate</h1>
      <${Field} label="Username">
        ${(id) => html`<input id=${id} ref=${first} name="username" placeholder="default" autocomplete="username" autocapitalize="none"
          value=${name} onInput=${(event) => setName(event.target.value)} />`}
      <//>
      <${Field} label="Password">
        ${(id) => html`<input id=${id} ref=${secret} name="password" type="password" required autocomplete="current-password" aria-describedby=${lineId}
          value=${password} onInput=${(event) => setPassword(event.target.value)} />`}
      <//>
      <p id=${lineId} class="wrong" role="alert">${line}</p>
      <button class="primary" disabled=${state.busy}>${state.busy ? "Signing in…" : "Sign in"}</button>
      ${optional && html`<p class="hint"><a href="/">Continue without signing in</a></p>`}
    </form>
  </main>`;
}
