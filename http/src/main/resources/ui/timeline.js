/** How a write went: what each replica did when, drawn to scale. */

import { html } from "./vendor/htm-preact-standalone.js";
import { duration } from "./parts.js";

const millis = (micros) => (micros === null ? "–" : duration(micros / 1000));

export function Timeline({ explanation }) {
  const times = explanation.replicas.flatMap((replica) => [replica.acknowledgedMicros, replica.appliedMicros]);
  const end = Math.max(explanation.answeredMicros, ...times.map((time) => time ?? 0), 1);
  const at = (micros) => `${(100 * micros) / end}%`;
  const { takenBy, leader, partition, term, index, quorum } = explanation;
  return html`<div class="timeline">
    <p>
      ${takenBy === leader
        ? html`<b>${leader}</b> received the write as the leader of`
        : html`<b>${takenBy}</b> forwarded the write. It arrived after ${millis(explanation.arrivedMicros)} at <b>${leader}</b>, the leader of`}
      ${" "}partition ${partition} (term ${term}, entry ${index}).
      ${" "}It was durable on a quorum of ${quorum} after <b>${millis(explanation.committedMicros)}</b> and applied after ${millis(explanation.answeredMicros)}.
    </p>
    <ul aria-label="Timeline of each replica">
      ${explanation.replicas.map((replica) => html`<${Replica} key=${replica.worker} replica=${replica} at=${at} committed=${explanation.committedMicros} />`)}
    </ul>
    <p class="scale" aria-hidden="true"><span>0</span><span>${duration(end / 1000)}</span></p>
    <ul class="legend" aria-hidden="true">
      <li><span class="dot writing"></span>writing to disk</li>
      <li><span class="dot acknowledging"></span>acknowledgement in flight</li>
      <li><span class="dot applied"></span>applied</li>
      <li><span class="dot committed"></span>committed</li>
    </ul>
  </div>`;
}

function Replica({ replica, at, committed }) {
  const { receivedMicros: received, onDiskMicros: onDisk, acknowledgedMicros: acknowledged, appliedMicros: applied } = replica;
  const without = replica.role === "leader" ? "needs a failover" : replica.committedWithoutItMicros === null ? "not reached" : `after ${millis(replica.committedWithoutItMicros)}`;
  return html`<li>
    <b>${replica.worker}</b> <span class="muted">${replica.role}</span>
    <div class="track" aria-hidden="true">
      ${received !== null && onDisk !== null && html`<i class="writing" style=${{ left: at(received), width: at(onDisk - received) }}></i>`}
      ${onDisk !== null && acknowledged !== null && html`<i class="acknowledging" style=${{ left: at(onDisk), width: at(acknowledged - onDisk) }}></i>`}
      ${onDisk === null && acknowledged !== null && html`<i class="acknowledging" style=${{ left: at(acknowledged), width: 0 }}></i>`}
      ${applied !== null && html`<i class="applied" style=${{ left: at(applied) }}></i>`}
      <i class="committed" style=${{ left: at(committed) }}></i>
    </div>
    <p class="muted">
      received ${millis(received)}, on disk ${millis(onDisk)}, acknowledged ${millis(acknowledged)}, applied ${millis(applied)};
      quorum without this replica: ${without}
    </p>
  </li>`;
}
