/** The Redis section: each worker's URL, and what its clients are using. */

import { html, useEffect, useState } from "./vendor/htm-preact-standalone.js";
import { ask } from "./api.js";
import { Card } from "./parts.js";

/** Each poll makes every worker render its metrics, so it is slower than the others. */
const POLL_MILLIS = 5_000;

/** @typedef {{ id: string, address: string }} Worker */
/** @typedef {{ port?: number, connections?: number, blockedClients?: number, subscriptions?: number, cachedScripts?: number }} Stats */

/** @param {{ workers: Worker[] }} properties */
export function Redis({ workers }) {
  const [stats, setStats] = useState(null);
  useEffect(() => {
    // The page's banner reports a controller that does not respond.
    const poll = () => document.hidden || load().then(setStats, () => {});
    const timer = setInterval(poll, POLL_MILLIS);
    poll();
    return () => clearInterval(timer);
  }, []);
  return stats && html`<${Card} title="Redis" name="redis" aside=${html`<p class="hint">Any worker accepts any key</p>`}>
    <div class="scroll" tabindex="0" role="group" aria-label="Redis statistics">
      <table>
        <thead>
          <tr>
            <th scope="col">Worker</th><th scope="col">URL</th><th scope="col" class="numbers">Connections</th>
            <th scope="col" class="numbers">Blocked clients</th>
            <th scope="col" class="numbers">Subscriptions</th><th scope="col" class="numbers">Cached scripts</th>
          </tr>
        </thead>
        <tbody>
          ${workers.map((worker) => html`<${Row} key=${worker.id} worker=${worker} stats=${stats[worker.id] ?? {}} />`)}
        </tbody>
      </table>
    </div>
    <p class="hint">In database 1, transactions and scripts can use any keys. Database 0 is sharded across all partitions.</p>
  <//>`;
}

/** @returns {Promise<Record<string, Stats>>} the statistics by worker ID */
async function load() {
  return (await (await ask("/ui/api/redis")).json()).workers;
}

/** @param {{ worker: Worker, stats: Stats }} properties */
function Row({ worker, stats: { port, connections, blockedClients, subscriptions, cachedScripts } }) {
  return html`<tr>
    <th scope="row">${worker.id}</th>
    <td class="nowrap">
      ${port
        ? html`<code class="url">${urlOf(worker, port)}</code>`
        : html`<span class="muted">${port === 0 ? "Redis port is off" : "not reported"}</span>`}
    </td>
    ${[connections, blockedClients, subscriptions, cachedScripts].map((count) => html`<td class="numbers">${count?.toLocaleString() ?? "–"}</td>`)}
  </tr>`;
}

/**
 * The Redis port has the same host as the worker's HTTP address, and accepts TLS if that does.
 *
 * @param {Worker} worker
 * @param {number} port
 */
function urlOf({ address }, port) {
  const { protocol, hostname } = new URL(address);
  return `${protocol === "https:" ? "rediss" : "redis"}://${hostname}:${port}/1`;
}
