/** How the cluster stands: figures, workers, and the progress of healing. */

import { html, useEffect, useRef } from "./vendor/htm-preact-standalone.js";
import { CONDITION_WORDS, SKEW_WARNING_MILLIS, transfersOf } from "./cluster.js";
import { DiskCells } from "./disk.js";
import { counted } from "./format.js";
import { Card, Table } from "./parts.js";

const SHOWN_TRANSFERS = 4;
const SHOWN_REASONS = 6;
const NAMED_PARTITIONS = 8;

/** The figures at the top of the page. */
export function Figures({ cluster }) {
  const { summary, counts } = cluster;
  const figures = [
    { name: "Workers up", value: summary.workersUp, of: summary.workersRegistered, tone: summary.workersUp < summary.workersRegistered && "warn" },
    { name: "Partitions healthy", value: counts.healthy, of: summary.partitions },
    { name: "Reconfiguring", value: counts.changing, tone: counts.changing > 0 && "busy" },
    { name: "Under-replicated", value: counts.under, tone: counts.under > 0 && "warn" },
    { name: "Not writable", value: counts.unwritable, tone: counts.unwritable > 0 && "bad" },
    { name: "Write quorum", value: summary.writeQuorum, of: summary.replicas },
  ];
  return html`<${FigureList} figures=${figures} />`;
}

export function FigureList({ figures }) {
  return html`<dl class="figures">
    ${figures.map(
      ({ name, value, of, tone }) => html`<div key=${name} class="figure ${tone || ""}">
        <dt>${name}</dt>
        <dd>${value.toLocaleString()}${of !== undefined && html` <small>of ${of.toLocaleString()}</small>`}</dd>
      </div>`,
    )}
  </dl>`;
}

const STATUS_WORDS = { up: "up", suspected: "suspected", down: "down", draining: "draining" };

/** The workers, one a row. */
export function Workers({ cluster, overview }) {
  const most = Math.max(1, ...cluster.workers.map((worker) => worker.holds));
  return html`<${Card} title="Workers" name="workers">
    ${cluster.workers.length === 0
      ? html`<p class="empty">No worker has registered. Start one with <code>quorate worker</code>.</p>`
      : html`<${Table} label="Workers" columns=${["Worker", "Status", "Heartbeat", "Leaders / replicas", "Data", "Cache", "Disk", "Address"]}>
          ${cluster.workers.map((worker) => html`<${WorkerRow} key=${worker.id} worker=${worker} most=${most} overview=${overview} />`)}
        <//>`}
  <//>`;
}

function WorkerRow({ worker, most, overview }) {
  const skewed = Math.abs(worker.clockSkewMillis) >= SKEW_WARNING_MILLIS;
  return html`<tr>
    <th scope="row">${worker.id}${worker.zone && html` <span class="muted zone">${worker.zone}</span>`}${worker.voter &&
      html` <span class="muted zone" title="Its controller is in the group">voter</span>`}</th>
    <td><span class="status ${worker.status}">${STATUS_WORDS[worker.status]}</span>${worker.degraded &&
      html`<span class="warn-text" title=${worker.degraded}> degraded</span>`}</td>
    <td class="nowrap">${age(worker.heartbeatSecondsAgo)}${skewed &&
      html`<span class="warn-text" title="Difference from the controller's clock"> clock skew ${(worker.clockSkewMillis / 1000).toFixed(1)} s</span>`}</td>
    <td class="nowrap">
      <span class="share" aria-hidden="true">
        <i class="leads" style=${{ width: `${(100 * worker.leads) / most}%` }}></i>
        <i class="holds" style=${{ width: `${(100 * Math.max(0, worker.holds - worker.leads)) / most}%` }}></i>
      </span>
      <span class="numbers">${worker.leads} / ${worker.holds}</span>
    </td>
    <${DiskCells} id=${worker.id} overview=${overview} />
    <td class="mono muted address">${worker.address.replace("http://", "")}</td>
  </tr>`;
}

function age(seconds) {
  if (seconds < 1) {
    return "under 1 s ago";
  }
  return seconds < 120 ? `${seconds} s ago` : `${Math.floor(seconds / 60)} min ago`;
}

/** How far healing is: how many partitions have all their replicas, and what is being copied. */
export function Healing({ cluster }) {
  const { counts, summary } = cluster;
  const total = summary.partitions;
  const remaining = counts.under + counts.unwritable;
  const worst = useWorst(remaining);
  const transfers = transfersOf(cluster);
  const parts = Object.entries(CONDITION_WORDS)
    .map(([condition, words]) => [condition, counts[condition], words])
    .filter(([, count]) => count > 0);
  if (total === 0) {
    return null;
  }
  return html`<${Card} title="Replication" name="healing">
    <p class="headline">
      ${remaining === 0
        ? `All ${total.toLocaleString()} partitions have ${counted(summary.replicas, "replica")}.`
        : `${(total - remaining).toLocaleString()} of ${total.toLocaleString()} partitions are fully replicated.`}
      ${remaining > 0 && worst > remaining && html` <b>${worst - remaining} of ${worst} repaired.</b>`}
    </p>
    <div
      class="bar" role="progressbar" aria-label="Fully replicated partitions"
      aria-valuemin="0" aria-valuemax=${total} aria-valuenow=${total - remaining}
      aria-valuetext=${parts.map(([, count, words]) => `${count} ${words}`).join(", ")}
    >
      ${parts.map(([name, count]) => html`<i key=${name} class=${name} style=${{ width: `${(100 * count) / total}%` }}></i>`)}
    </div>
    <ul class="legend">
      ${parts.map(([name, count, words]) => html`<li key=${name}><i class="dot ${name}"></i>${count.toLocaleString()} ${words}</li>`)}
    </ul>
    ${remaining > 0 && html`<${Reasons} cluster=${cluster} />`}
    ${transfers.length > 0 && html`<${Transfers} transfers=${transfers} />`}
  <//>`;
}

/** Why partitions are unhealthy and what to do, as the controller says it: one row for each reason, the worst first. */
function Reasons({ cluster }) {
  const byDetail = new Map();
  for (const condition of ["unwritable", "under"]) {
    cluster.partitions.forEach(({ number, detail }, at) => {
      if (cluster.conditions[at] === condition && detail) {
        (byDetail.get(detail) ?? byDetail.set(detail, []).get(detail)).push(number);
      }
    });
  }
  return html`<ul class="reasons" aria-label="Unhealthy partitions">
    ${[...byDetail].slice(0, SHOWN_REASONS).map(
      ([detail, numbers]) => html`<li key=${detail}>
        <b>${numbers.length === 1 ? "Partition" : "Partitions"} ${numbers.slice(0, NAMED_PARTITIONS).join(", ")}${numbers.length > NAMED_PARTITIONS && ` and ${numbers.length - NAMED_PARTITIONS} more`}:</b> ${detail}
      </li>`,
    )}
    ${byDetail.size > SHOWN_REASONS && html`<li class="muted">and ${byDetail.size - SHOWN_REASONS} more reasons; see the partition map</li>`}
  </ul>`;
}

function Transfers({ transfers }) {
  return html`<ul class="transfers" aria-label="Replicas being copied">
    ${transfers.slice(0, SHOWN_TRANSFERS).map(
      ({ partition, worker, percent }) => html`<li key=${partition + worker}>
        <span>Partition ${partition} → ${worker}</span>
        <progress max="100" value=${Math.max(0, percent)} aria-label=${`Partition ${partition} to ${worker}`}></progress>
        <span class="numbers">${percent >= 0 ? `${percent} %` : "log"}</span>
      </li>`,
    )}
    ${transfers.length > SHOWN_TRANSFERS && html`<li class="muted">and ${transfers.length - SHOWN_TRANSFERS} more</li>`}
  </ul>`;
}

/** The greatest number since it was last 0: what there was to heal. */
function useWorst(remaining) {
  const worst = useRef(0);
  worst.current = remaining === 0 ? 0 : Math.max(worst.current, remaining);
  return worst.current;
}

/** Says in the title of the window what the page says first. */
export function useTitle(headline, view) {
  const title = `${view ? `${view} – ` : ""}Quorate${headline ? `: ${headline.text}` : ""}`;
  useEffect(() => {
    document.title = title;
  }, [title]);
}
