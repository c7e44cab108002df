/** Who uses the page: the form in which they sign in, and what they may see. */

import { html, useEffect, useLayoutEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { Field, Text, useId, useRequest } from "./parts.js";
import { mayLeave } from "./route.js";

/** Who uses the page while nobody has to say so. */
const ANYBODY = { user: null, grants: ["write:", "monitor", "admin"] };

/** Who uses the page: null until that is known, and without rights while they have to sign in. */
export function useSession() {
  const [session, setSession] = useState(null);
  const become = (next) =>
    setSession((before) => {
      const after = next ?? { ended: before?.user ?? before?.ended };
      return JSON.stringify(after) === JSON.stringify(before) ? before : after;
    });
  useEffect(() => {
    api.onSession(become);
    // Without an answer the page itself says that there is none, and asks on.
    api.whoAmI().then(become, () => become(ANYBODY));
  }, []);
  return [session, setSession];
}

/** What somebody may do, by the prefixes of keys that they may write, those that they may read, and the rest. */
export function rightsOf({ grants }) {
  const prefixes = (kind) => grants.filter((grant) => grant.startsWith(`${kind}:`)).map((grant) => grant.slice(kind.length + 1));
  const writes = prefixes("write");
  const within = (prefix) => writes.some((wider) => prefix.startsWith(wider));
  const reads = [...writes, ...prefixes("read").filter((prefix) => !within(prefix))];
  return { writes, reads, monitor: grants.includes("monitor"), admin: grants.includes("admin") };
}

/** The prefix with which somebody's lists begin: all keys if they may see them. */
export function firstPrefixOf({ reads }) {
  return reads.includes("") ? "" : (reads[0] ?? "");
}

/** Says what somebody may do who may not do everything. */
export function Limits({ rights }) {
  const { writes, reads, monitor } = rights;
  if (writes.includes("") && monitor) {
    return null;
  }
  const onlyRead = reads.slice(writes.length);
  const parts = [
    writes.length > 0 && html`read and write ${keysOf(writes)}`,
    onlyRead.length > 0 && html`read ${keysOf(onlyRead)}`,
    monitor && "view the cluster status",
  ].filter(Boolean);
  return html`<p class="limits hint">You can ${joined(parts)}.</p>`;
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
    </p>`;
  }
  return session.security === "optional"
    ? html`<p class="user"><button type="button" class="quiet" onClick=${() => mayLeave() && onChange({ optional: true })}>Sign in</button></p>`
    : null;
}

/** Takes the place of the page while nobody has signed in. */
export function SignIn({ ended, optional, onSignedIn }) {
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
  const line = state.problem ? state.problem.detail || state.problem.title : ended && !state.busy ? "Your session has ended. Sign in again." : "";
  return html`<main class="sign-in">
    <form class="card" method="post" onSubmit=${submit}>
      <h1><img src="/ui/icon.svg" alt="" width="32" height="32" /> Sign in to Quorate</h1>
      <${Field} label="Username">
        ${(id) => html`<input id=${id} ref=${first} name="username" placeholder="default" autocomplete="username" autocapitalize="none" spellcheck="false"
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
