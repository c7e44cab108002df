/** The Activity view: the hottest keys and partitions, the slowest and the refused requests, the largest keys, and transactions. */

import { html } from "./vendor/htm-preact-standalone.js";
import { clockTime, dateTime, latency, rounded } from "./format.js";
import { Largest } from "./largest.js";
import { KeyName, keyOf, nameOf } from "./names.js";
import { useOverview } from "./overview.js";
import { Card, Table, Text } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { hrefOf, keyHref } from "./route.js";

const POLL_MILLIS = 3_000;
const MAX_HOT_ROWS = 10;

/** A longer name may have been cut, so it gets no link. */
const MAX_LINKED_CHARS = 1_024;

/**
 * @typedef {{ db?: number, key?: string, keyBase64?: string, partition: number, perSecond: number }} Hot
 * @typedef {{ db?: number, key?: string, keyBase64?: string, partition: number, timeMillis: number, operation: string, commands: number,
 *   gateway: string, leader: string, waitingMicros: number, retriedMicros: number, leaderMicros: number }} Slow
 * @typedef {{ reason: string, command: string, detail: string, user: string, client: string, count: number, lastMillis: number }} Refusal
 * @typedef {{ keys: Hot[], partitions: Hot[], slowest: Slow[], refused?: Refusal[], unreported: string[] }} Activity
 */

/** @param {import("./overview.js").ViewProperties} properties */
export function ActivityView({ db, query }) {
  const path = `/admin/activity${query.has("only") ? `?db=${db}` : ""}`;
  /** @type {import("./poll.js").Polled<Activity>} */
  const polled = usePoll(() => getJson(path), POLL_MILLIS, [path]);
  const { keys = [], partitions = [], slowest = [], refused = [], unreported = [] } = polled.value ?? {};
  const period = html`<p class="hint">Sampled over 10 to 20 s</p>`;
  return html`<div class="wide state">
    <label class="check">
      <input type="checkbox" checked=${query.has("only")} onChange=${() => location.assign(hrefOf("activity", { only: query.has("only") ? null : "yes" }))} />
      Only the keys of database ${db}
    </label>
    <${PollStatus} polled=${polled} />
    ${unreported.length > 0 && html`<p class="notice warn" role="status">
      <b>Incomplete.</b> There is no report from ${unreported.join(", ")}, so requests that were sent there are missing.
    </p>`}
    ${polled.value && html`
      <div class="halves">
        <${Card} title="Hottest keys" name="hot" aside=${period}>
          <${HotTable} label="Key" rows=${keys} labelOf=${(/** @type {Hot} */ hot) => html`<${KeyLink} of=${hot} />`}
            empty=${partitions.length > 0 ? "None of the keys that you may read stands out." : "No recent requests."} />
        <//>
        <${Card} title="Hottest partitions" name="hot" aside=${period}>
          <${HotTable} label="Partition" rows=${partitions} labelOf=${PartitionLink} empty="No recent requests." />
        <//>
      </div>
      <${Card} title="Slowest requests" name="slow" aside=${html`<p class="hint">Of the last one to two minutes</p>`}>
        ${slowest.length === 0
          ? html`<p class="muted">No recent request took a millisecond or more.</p>`
          : html`<${Table} label="Slowest requests" columns=${["Request", "Took", "Where the time went", "Sent to", "Partition", "Ended"]}>
            ${slowest.map((slow) => html`<${SlowRow} slow=${slow} longest=${microsOf(slowest[0])} />`)}
          <//>`}
      <//>
      <${Refusals} refused=${refused} />
      <${Largest} key=${path} db=${query.has("only") ? db : undefined} />
      <${Transactions} />`}
  </div>`;
}

/** @type {Record<string, string>} */
const REASONS = {
  unsupported: "not supported",
  limit: "beyond a limit",
  crossslot: "spans partitions",
  auth: "wrong password",
  command: "command denied",
  key: "key denied",
  channel: "channel denied",
};

/** @param {{ refused: Refusal[] }} properties */
function Refusals({ refused }) {
  const hint = html`<p class="hint">What Redis would have run, and what a user was denied</p>`;
  return html`<${Card} title="Refused commands" name="refused" aside=${hint}>
    ${refused.length === 0 ? html`<p class="muted">No command was refused.</p>` : html`
      <${Table} label="Refused commands" columns=${["Command", "Reason", "Detail", "User", "Client", "Count", "Last"]}>
        ${refused.map(({ reason, command, detail, user, client, count, lastMillis }) => html`<tr>
          <th scope="row"><${Text} text=${command} /></th>
          <td class="nowrap">${REASONS[reason] ?? reason}</td>
          ${[detail, user, client].map((text) => html`<td><${Text} text=${text} /></td>`)}
          <td class="numbers">${count.toLocaleString()}</td>
          <td class="nowrap numbers muted">${dateTime(lastMillis)}</td>
        </tr>`)}
      <//>`}
  <//>`;
}

const TRANSACTION_COLUMNS = ["Worker", "Open", "Locked keys", "Waiting requests", "Oldest", "Completed", "Aborted", "Conflicts"];

function Transactions() {
  const overview = useOverview().value;
  const hint = html`<p class="hint">Across partitions. The last three count since the worker started</p>`;
  return html`<${Card} title="Transactions" name="transactions" aside=${hint}>
    <${Table} label="Transactions" columns=${TRANSACTION_COLUMNS}>
      ${Object.entries(overview?.workers ?? {}).map(([id, { ageMillis, sample: { transactions: counts } }]) => {
        const isCurrent = ageMillis < 2 * (overview?.intervalMillis ?? 0);
        const oldest = counts.oldestMillis > 0 ? latency(1000 * counts.oldestMillis) : "–";
        const cells = [counts.open, counts.lockedKeys, counts.waiting, oldest, counts.completed, counts.aborted, counts.conflicts];
        return html`<tr key=${id}>
          <th scope="row">${id}</th>
          ${cells.map((cell) => html`<td class="nowrap numbers">${isCurrent ? cell.toLocaleString() : "–"}</td>`)}
        </tr>`;
      })}
    <//>
  <//>`;
}

/** @param {{ of: Hot | Slow }} properties */
function KeyLink({ of }) {
  if (of.key === undefined && !of.keyBase64) {
    return null;
  }
  const key = keyOf(of);
  const href = of.db === undefined || nameOf(key).length > MAX_LINKED_CHARS ? undefined : keyHref(of.db, key);
  return html`<a class="mono clamped" href=${href}><${KeyName} name=${key} /></a>${of.db !== undefined && html` <span class="muted nowrap">in database ${of.db}</span>`}`;
}

/** @param {{ partition: number }} properties */
function PartitionLink({ partition }) {
  return html`<a href=${hrefOf("cluster", { partition: String(partition) })} aria-label="Partition ${partition}">${partition}</a>`;
}

/** @param {{ label: string, rows: Hot[], labelOf: (hot: Hot) => unknown, empty: string }} properties */
function HotTable({ label, rows, labelOf, empty }) {
  if (rows.length === 0) {
    return html`<p class="muted">${empty}</p>`;
  }
  return html`<${Table} label="Requests by ${label.toLowerCase()}" columns=${[label, "Requests per second"]}>
    ${rows.slice(0, MAX_HOT_ROWS).map((hot) => html`<tr>
      <th scope="row">${labelOf(hot)}</th>
      <td class="nowrap numbers">
        <span class="share" aria-hidden="true"><i class="leads" style=${{ width: `${(100 * hot.perSecond) / rows[0].perSecond}%` }}></i></span>
        ${rounded(hot.perSecond)}
      </td>
    </tr>`)}
  <//>`;
}

/** @param {Slow} slow */
const microsOf = (slow) => slow.waitingMicros + slow.retriedMicros + slow.leaderMicros;

/** @param {{ slow: Slow, longest: number }} properties */
function SlowRow({ slow, longest }) {
  const phases = [
    { style: "full", micros: slow.waitingMicros, words: "waiting for a leader" },
    { style: "holds", micros: slow.retriedMicros, words: "in attempts that were repeated" },
    { style: "leads", micros: slow.leaderMicros, words: `at the leader ${slow.leader}` },
  ].filter(({ micros }) => micros >= microsOf(slow) / 100);
  return html`<tr>
    <th scope="row">
      <span class="muted">${slow.operation}${slow.commands > 1 && ` and ${slow.commands - 1} more`}</span> <${KeyLink} of=${slow} />
    </th>
    <td class="nowrap numbers"><b>${latency(microsOf(slow))}</b></td>
    <td class="phases">
      <span class="share" aria-hidden="true">
        ${phases.map(({ style, micros }) => html`<i class=${style} style=${{ width: `${(100 * micros) / longest}%` }}></i>`)}
      </span>
      ${phases.map(({ micros, words }) => `${latency(micros)} ${words}`).join(", ")}
    </td>
    <td>${slow.gateway}</td>
    <td><${PartitionLink} partition=${slow.partition} /></td>
    <td class="nowrap numbers muted">${clockTime(slow.timeMillis)}</td>
  </tr>`;
}
