/** Shows what needs an operator's attention. The controller derives it, as it does for `quorate status`. */

import { html } from "./vendor/htm-preact-standalone.js";
import { counted } from "./format.js";
import { Text } from "./parts.js";
import { hrefOf } from "./route.js";

/** @type {Record<string, string>} the view with the details of each kind of finding */
const VIEWS = { down: "cluster", partitions: "cluster", drain: "cluster", disk: "activity", refusals: "activity", backup: "backups" };

/** @typedef {{ kind: string, severity: "bad" | "warn" | "busy", what: string, action: string }} Finding */
/** @typedef {{ writes: string, findings: Finding[] }} Verdict */
/** @typedef {import("./overview.js").Cluster} Cluster */

/** @param {Cluster} cluster */
export function headlineOf({ verdict: { findings: [first] }, summary }) {
  return first ? { tone: first.severity, text: first.what.replace(/(.{20,}?): .*/, "$1") } : { tone: "good", text: `All ${counted(summary.partitions, "partition")} healthy` };
}

/** @param {{ verdict: Verdict, hasBackup: boolean }} properties */
export function Advice({ verdict: { writes, findings }, hasBackup }) {
  return html`<ul class="advice" aria-label="Health">
    ${findings.length === 0 && html`<li class="notice good">
      <b>Everything is fine.</b> ${writes} ${!hasBackup && html`<a href=${hrefOf("backups")}>No backup is running</a>.`}
    </li>`}
    ${findings.map(({ kind, severity, what, action }, at) => html`<li class="notice ${severity}">
      <b><${Text} text=${what} />.</b> ${at === 0 && `${writes} `}${action} ${VIEWS[kind] && html`<a href=${hrefOf(VIEWS[kind])}>Details</a>`}
    </li>`)}
  </ul>`;
}

/**
 * Says what is known while no active controller answers.
 *
 * @param {{ cluster?: Cluster, problem?: import("./api.js").Problem }} properties `cluster` is the last that was seen
 */
export function Outage({ cluster, problem }) {
  const cause = problem?.status ? problem.detail || problem.title : "This node is not responding.";
  const others = (cluster?.consoles ?? []).filter(({ address }) => new URL(address).host !== location.host);
  const voters = cluster?.workers.filter(({ voter }) => voter !== undefined).filter(({ id, voter }) => voter && !id.includes("~")) ?? [];
  if (voters.length === 1) {
    return html`<p><b>${cause}</b> No key can be written while ${voters[0].id} is down. If it is, start it again. <${Consoles} others=${others} /></p>`;
  }
  const effect = !cluster || /can(not)? be written/.test(cause) ? ""
    : voters.length === 0 ? "Workers that run on other machines keep serving, but there is no failover without an active controller."
    : "Keys can be written if most nodes are running.";
  return html`<p><b>${cause}</b> ${effect} ${!problem?.status && html`<${Consoles} others=${others} />`}</p>`;
}

/** @param {{ others: Cluster["consoles"] }} properties */
function Consoles({ others }) {
  return others.length > 0 && html`Other consoles: ${others.map(({ address }, at) => html`${at > 0 && ", "}<a href="${address}/">${new URL(address).host}</a>`)}.`;
}
