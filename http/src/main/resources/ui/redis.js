/** The Redis section: each worker's URL, and what its clients are using. */

import { html } from "./vendor/htm-preact-standalone.js";
import { byteSize } from "./format.js";
import { Card, Table } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { hrefOf } from "./route.js";

const COLUMNS = ["Worker", "URL", "Connections", "Blocked clients", "Subscriptions", "Caching clients", "Cached scripts", "Long requests", "Redelivered", "Client memory"];
const DATABASE_POLL_MILLIS = 10_000;

/** @typedef {import("./overview.js").Worker} Worker */

/** @param {{ workers: Worker[], sharded?: number, polled: import("./poll.js").Polled<import("./overview.js").Overview> }} properties */
export function Redis({ workers, sharded, polled }) {
  const overview = polled.value;
  const statsOf = (/** @type {Worker} */ { id }) => {
    const last = overview?.workers[id];
    return overview && last && last.ageMillis < 2 * overview.intervalMillis ? last.sample.redis : {};
  };
  const unsharded = sharded === 0 ? 1 : 0;
  return html`<${Card} title="Redis" name="redis" aside=${html`<p class="hint">Any worker accepts any key</p>`}>
    <${PollStatus} polled=${polled} />
    <${Table} label="Redis statistics" columns=${COLUMNS}>
      ${workers.map((worker) => html`<${Row} key=${worker.id} worker=${worker} db=${unsharded} stats=${statsOf(worker)} />`)}
    <//>
    ${sharded !== undefined && html`<p class="hint">In database ${unsharded}, scripts can use any keys. Database ${sharded} is sharded across all partitions.</p>`}
  <//>`;
}

/** @typedef {{ running: { direction: string, phase: string, lagMillis: number, keys: number }[], readOnly: number[] }} MigrationState */

/** @param {{ overview?: import("./overview.js").Overview | null }} properties */
export function Migrations({ overview }) {
  const states = Object.values(overview?.workers ?? {})
    .filter(({ ageMillis }) => ageMillis < 2 * (overview?.intervalMillis ?? 0))
    .flatMap(({ sample }) => sample.redis.migrations ?? []);
  const running = states.flatMap((state) => state.running);
  const readOnly = [...new Set(states.flatMap((state) => state.readOnly))].sort((one, other) => one - other);
  if (running.length + readOnly.length === 0) {
    return null;
  }
  return html`<${Card} title="Migrations" name="migrations">
    ${running.length > 0 && html`<${Table} label="Running migrations" columns=${["Direction", "Phase", "Keys copied", "Lag"]}>
      ${running.map(({ direction, phase, lagMillis, keys }) => html`<tr>
        <th scope="row">${direction === "reverse" ? "To Redis" : "From Redis"}</th>
        <td>${phase}</td>
        <td class="numbers">${keys.toLocaleString()}</td>
        <td class="numbers">${(lagMillis / 1_000).toFixed(1)} s</td>
      </tr>`)}
    <//>`}
    ${readOnly.length > 0 && html`<p>Read-only databases: ${readOnly.length === 256 ? "all" : readOnly.join(", ")}. <code>quorate database allow-writes</code> makes them writable.</p>`}
  <//>`;
}

/** @typedef {{ database: number, partition?: number, keys?: number, bytes?: number, maxBytes: number, policy: string, durability: string }} Database */

/** @param {{ db?: number }} properties */
export function RedisDatabases({ db }) {
  /** @type {import("./poll.js").Polled<{ databases: Database[], defaultLimit?: { maxBytes: number, policy: string }, defaultDurability: string }>} */
  const polled = usePoll(() => getJson("/admin/databases"), DATABASE_POLL_MILLIS);
  const defaultLimit = polled.value?.defaultLimit;
  return html`<${Card} title="Databases" name="databases">
    <${PollStatus} polled=${polled} />
    <${Table} label="Sizes of the databases" columns=${["Database", "Partition", "Keys", "Size", "Limit", "Policy", "Used", "Durability"]}>
      ${polled.value?.databases.map(({ database, partition, keys, bytes, maxBytes, policy, durability }) => html`<tr key=${database} aria-current=${database === db}>
        <th scope="row"><a href=${hrefOf("data", { db: String(database) })} aria-label="Database ${database}">${database}</a></th>
        <td class="numbers">${partition ?? "all"}</td>
        <td class="numbers">${keys?.toLocaleString() ?? "–"}</td>
        <td class="numbers">${bytes === undefined ? "–" : byteSize(bytes)}</td>
        <td class="numbers">${maxBytes ? byteSize(maxBytes) : "none"}</td>
        <td class="nowrap">${maxBytes ? policy : "–"}</td>
        <td class="numbers">${maxBytes && bytes !== undefined ? `${Math.floor((100 * bytes) / maxBytes)}%` : "–"}</td>
        <td>${durability}</td>
      </tr>`)}
    <//>
    ${polled.value && html`<p class="hint">Other databases are ${polled.value.defaultDurability}. A relaxed one may lose its last second in a power failure.</p>`}
    ${defaultLimit && html`<p><code>maxmemory</code> limits each database without a limit of its own to ${byteSize(defaultLimit.maxBytes)}, with <code>${defaultLimit.policy}</code>.</p>`}
  <//>`;
}

/** @param {{ cluster: import("./overview.js").Cluster, sharded?: number }} properties */
export function RedisAddresses({ cluster: { workers, partitioner }, sharded }) {
  const processes = workers.flatMap(({ id, redis }) => (redis?.standalone && !id.includes("~") ? [{ id, ...redis }] : []));
  const hasSlots = partitioner === "crc16";
  if (!hasSlots && !sharded && !processes.some(({ sentinel, cluster }) => sentinel || cluster)) {
    return null;
  }
  const hint = html`<p class="hint">Keys are partitioned by ${hasSlots ? "CRC16 slots" : "SHA-256"}</p>`;
  return html`<${Card} title="Advertised addresses" name="advertised" aside=${hint}>
    <${Table} label="Addresses for Redis clients" columns=${["Worker", "Redis", "Sentinel", "Redis Cluster"]}>
      ${processes.map(({ id, standalone, sentinel, cluster }) => html`<tr key=${id}>
        <th scope="row">${id}</th>
        ${[standalone, sentinel, cluster].map((at) => html`<td class="nowrap">${at ? html`<code class="url">${at}</code>` : html`<span class="muted">off</span>`}</td>`)}
      </tr>`)}
    <//>
  <//>`;
}

/** @param {{ worker: Worker, db: number, stats: Record<string, number | undefined> }} properties */
function Row({ worker, db, stats: { port, connections, blockedClients, subscriptions, trackingClients, cachedScripts, longRequests, redelivered, clientBytes } }) {
  return html`<tr>
    <th scope="row">${worker.id}</th>
    <td class="nowrap">
      ${port
        ? html`<code class="url">${urlOf(worker, port)}/${db}</code>`
        : html`<span class="muted">${port === 0 ? "Redis port is off" : "not reported"}</span>`}
    </td>
    ${[connections, blockedClients, subscriptions, trackingClients, cachedScripts, longRequests, redelivered].map((count) => html`<td class="numbers">${count?.toLocaleString() ?? "–"}</td>`)}
    <td class="numbers">${typeof clientBytes === "number" ? byteSize(clientBytes) : "–"}</td>
  </tr>`;
}

/**
 * The Redis port accepts TLS if the HTTP port does.
 *
 * @param {Worker} worker
 * @param {number} port
 */
function urlOf({ address, redis }, port) {
  const { protocol, hostname } = new URL(address);
  return `${protocol === "https:" ? "rediss" : "redis"}://${redis?.standalone ?? `${hostname}:${port}`}`;
}
