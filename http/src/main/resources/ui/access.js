/** The Access view: users and roles. It is read-only. */

import { html } from "./vendor/htm-preact-standalone.js";
import { dateTime } from "./format.js";
import { Card, Table, Text } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { accessOf, rightsOf } from "./session.js";

const POLL_MILLIS = 10_000;

/** @type {Record<string, [string, string]>} the tone and the explanation of each security mode */
const MODES = {
  off: ["warn", "Every client has full access."],
  optional: ["warn", "Clients that do not authenticate have full access."],
  required: ["good", "Every client must authenticate."],
};

/**
 * @typedef {{ security: string, roles: Record<string, string[]>, users: Record<string, { roles: string[], password: boolean, oldPassword?: boolean, disabled?: boolean }>,
 *   tokens: Record<string, { user: string, ends: string }> }} Access
 */

/** @param {import("./overview.js").ViewProperties} properties */
export function AccessView({ db, rights }) {
  /** @type {import("./poll.js").Polled<Access>} */
  const polled = usePoll(() => getJson("/admin/access"), POLL_MILLIS);
  const access = polled.value;
  return html`<div class="wide state">
    <${PollStatus} polled=${polled} />
    ${access && html`
      <p class="notice ${MODES[access.security]?.[0]}"><b>Security is ${access.security}.</b> ${MODES[access.security]?.[1]}</p>
      <div class="halves"><${Users} access=${access} /><${Roles} roles=${access.roles} db=${db} sharded=${rights.sharded} /></div>`}
  </div>`;
}

/** @param {{ access: Access }} properties */
function Users({ access: { users, tokens } }) {
  const tokensOf = (/** @type {string} */ name) => {
    const ends = Object.values(tokens).filter(({ user }) => user === name).map(({ ends }) => ends).sort();
    return ends.length === 0 ? "none" : `${ends.length}; the first expires ${dateTime(ends[0])}`;
  };
  return html`<${Card} title="Users" aside=${html`<p class="hint">Change them with <code>quorate user</code></p>`}>
    ${Object.keys(users).length === 0 ? html`<p class="muted">There are no users.</p>` : html`
      <${Table} label="Users" columns=${["User", "Roles", "Password", "Tokens and console logins"]}>
        ${Object.entries(users).map(([name, { roles, password, oldPassword, disabled }]) => html`<tr>
          <th scope="row">${name}${disabled && html` <span class="warn-text">disabled</span>`}</th><td>${roles.join(", ") || "none"}</td><td>${oldPassword ? "current and old" : password ? "set" : "none"}</td><td>${tokensOf(name)}</td>
        </tr>`)}
      <//>`}
  <//>`;
}

/** @param {{ roles: Access["roles"], db: number, sharded?: number }} properties */
function Roles({ roles, db, sharded }) {
  return html`<${Card} title="Roles" aside=${html`<p class="hint">Change them with <code>quorate role</code></p>`}>
    <${Table} label="Roles" columns=${["Role", "Grants", `In database ${db}`]}>
      ${Object.entries(roles).map(([name, grants]) => html`<tr>
        <th scope="row">${name}</th>
        <td>${grants.map((grant) => html`<code class="grant"><${Text} text=${grant} /></code> `)}</td>
        <td>${grants.some((grant) => grant.startsWith("redis:")) ? "what its Redis rules allow" : accessOf(rightsOf(grants, sharded).in(db)) ?? html`<span class="muted">no keys</span>`}</td>
      </tr>`)}
    <//>
  <//>`;
}
