/** The Cluster view: workers, partitions, zones, drains and events. */

import { html, useRef } from "./vendor/htm-preact-standalone.js";
import { Events } from "./events.js";
import { byteSize, counted } from "./format.js";
import { PartitionMap } from "./map.js";
import { useOverview } from "./overview.js";
import { Card, span, Table } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { Migrations, Redis, RedisAddresses, RedisDatabases } from "./redis.js";
import { Figures, Healing, Workers } from "./status.js";

/** The controller computes a plan for each row, so there are few of them and they are rarely loaded. */
const MAX_ZONES = 16;
const ZONE_POLL_MILLIS = 30_000;
const DRAIN_POLL_MILLIS = 2_000;

/** What a blocked partition waits for, by the plan's value of `writes`. */
const BLOCKED_UNTIL = {
  "wait-for-copy": "a replica is copied",
  "wait-for-workers": "it returns or other workers replace it",
  "wait-for-return": "it returns, or a salvage discards their last writes",
};

/** @typedef {import("./overview.js").Worker} Worker */
/** @typedef {{ partitions: number, bytes: number, millis: number, steps: { writes: string, lacking: number }[] }} Plan */

/** @param {import("./overview.js").ViewProperties} properties */
export function ClusterView({ db, cluster, rights, query }) {
  const polled = useOverview();
  const overview = polled.value;
  const partition = query.get("partition") ?? "";
  const { draining = [], drained = [] } = overview?.maintenance ?? {};
  return cluster && html`
    <div class="wide summary"><${Figures} cluster=${cluster} /></div>
    <div class="wide halves">
      <div class="state">
        <${Healing} cluster=${cluster} />
        ${draining.length + drained.length > 0 && html`<${Drains} draining=${draining} drained=${drained} />`}
        <${PartitionMap} cluster=${cluster} located=${/^\d+$/.test(partition) ? Number(partition) : undefined} />
      </div>
      <div class="state"><${Zones} workers=${cluster.workers} /><${Events} /></div>
    </div>
    <div class="wide state">
      <${Workers} cluster=${cluster} overview=${overview} />
      <${Redis} workers=${cluster.workers} sharded=${rights.sharded} polled=${polled} />
      <${Migrations} overview=${overview} />
      <${RedisDatabases} db=${db} />
      <${RedisAddresses} cluster=${cluster} sharded=${rights.sharded} />
    </div>`;
}

/** @param {{ workers: Worker[] }} properties */
function Zones({ workers }) {
  const zones = workers.map(({ zone }) => zone).filter(Boolean);
  const regions = zones.filter((zone) => zone.includes("/")).map((zone) => zone.split("/")[0]);
  const all = [...new Set([...regions, ...zones])].sort();
  const shown = all.slice(0, MAX_ZONES);
  /** @type {import("./poll.js").Polled<Plan[]>} */
  const plans = usePoll(
    () => Promise.all(shown.map((zone) => getJson(`/admin/plan?lostZone=${encodeURIComponent(zone)}`))),
    ZONE_POLL_MILLIS,
    [shown, workers.map(({ status }) => status)],
  );
  const rowOf = (/** @type {Plan} */ plan, /** @type {number} */ at) => {
    const members = workers.filter(({ zone }) => `${zone}/`.startsWith(`${shown[at]}/`));
    return html`<tr>
      <th scope="row" class="nowrap">${shown[at]}${regions.includes(shown[at]) && html` <span class="muted zone">region</span>`}</th>
      <td class="nowrap numbers">${members.filter(({ status }) => status === "up").length} of ${members.length} up</td>
      <td><${Loss} plan=${plan} /></td>
    </tr>`;
  };
  return html`<${Card} title="Regions and zones" name="zones">
    ${all.length === 0
      ? html`<p class="muted">No worker has a zone. Set <code>ZONE</code>, such as <code>eu/rack-1</code>, to spread the replicas over racks or regions.</p>`
      : html`<${PollStatus} polled=${plans} />
        ${plans.value && html`<${Table} label="Zones" columns=${["Zone", "Workers", "If it is lost"]}>${plans.value.map(rowOf)}<//>`}`}
    ${all.length > shown.length && html`<p class="hint">And ${all.length - shown.length} more.</p>`}
  <//>`;
}

/** @param {{ plan: Plan }} properties */
function Loss({ plan: { steps, partitions, bytes } }) {
  const blocked = Object.entries(BLOCKED_UNTIL).flatMap(([writes, until]) => {
    const count = steps.filter((step) => step.writes === writes).length;
    return count === 0 ? [] : `${count} of ${partitions} partitions wait until ${until}.`;
  });
  const lacking = steps.filter((step) => step.lacking > 0).length;
  return html`
    ${blocked.length > 0 ? html`<b class="warn-text">${blocked.join(" ")}</b>` : "All partitions stay available."}
    <span class="muted"> ${bytes > 0 && `${byteSize(bytes)} to copy. `}${lacking > 0 && `${counted(lacking, "partition")} cannot get all replicas back.`}</span>`;
}

/** @param {{ draining: string[], drained: string[] }} properties */
function Drains({ draining, drained }) {
  return html`<${Card} title="Drains" name="drains">
    ${draining.length > 0 && html`<${DrainProgress} key=${draining.join()} workers=${draining} />`}
    ${drained.length > 0 && html`<p><b>${drained.join(", ")}</b>: drained, and safe to stop.</p>`}
  <//>`;
}

/** @param {{ workers: string[] }} properties */
function DrainProgress({ workers }) {
  /** @type {import("./poll.js").Polled<Plan>} */
  const plan = usePoll(() => getJson(`/admin/plan?drain=${encodeURIComponent(workers.join())}`), DRAIN_POLL_MILLIS);
  const most = useRef(1);
  const left = plan.value?.steps.length ?? 0;
  most.current = Math.max(most.current, left);
  return html`<${PollStatus} polled=${plan} />
    ${plan.value && html`
      <p><b>${workers.join(", ")}</b>: ${counted(left, "partition")} and ${byteSize(plan.value.bytes)} left, about ${span(plan.value.millis)}.</p>
      <progress max=${most.current} value=${most.current - left} aria-label="Partitions moved since this view was opened"></progress>`}`;
}
