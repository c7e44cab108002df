/** The first view: whether all is well, the traffic of the last hour, and forms to try a key. */

import { html, useState } from "./vendor/htm-preact-standalone.js";
import { Advice } from "./advice.js";
import { events } from "./api.js";
import { Chart } from "./chart.js";
import { Copies } from "./copies.js";
import { byteSize, latency, rounded } from "./format.js";
import { Card, span } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { ReadKey } from "./read.js";
import { firstPrefixOf } from "./session.js";
import { FigureList, Workers } from "./status.js";
import { WriteKey } from "./write.js";

const POLL_MILLIS = 5_000;

/** A worker that is back this soon has not failed. */
const BRIEF_MILLIS = 3_000;

/**
 * @typedef {{ atMillis: number, requests: number, errors: number, p50Micros: number, p99Micros: number, maxMicros: number,
 *   unreported: number }} Point
 * @typedef {{ storedBytes: number, ledBytes: number, logBytes: number, freeBytes: number, totalBytes: number,
 *   certificateEndMillis?: number, redis: Record<string, number> & { migrations?: import("./redis.js").MigrationState },
 *   transactions: Record<string, number>, cache?: { bytes: number, limitBytes: number }, backlogPercent?: number }} Sample
 * @typedef {{ nowMillis: number, intervalMillis: number, points: Point[], level: number, diskLow: string[],
 *   workers: Record<string, { ageMillis: number, sample: Sample }>, releases: Record<string, { version: string, level: number }>,
 *   maintenance: { draining: string[], drained: string[], warnings: string[], awaitsSalvage: boolean },
 *   certificateEndMillis?: number }} Overview
 * @typedef {{ standalone: string | null, sentinel: string | null, cluster: string | null }} RedisEndpoints
 * @typedef {{ id: string, address: string, zone: string, status: string, clockSkewMillis: number, holds: number, redis?: RedisEndpoints,
 *   degraded?: string, voter?: boolean }} Worker
 * @typedef {{ workers: Worker[], partitions: { detail: string }[], conditions: string[], counts: Record<string, number>,
 *   summary: Record<string, number>, controller: { id: string }, partitioner?: string, survival?: Survival,
 *   verdict: import("./advice.js").Verdict, consoles: { id: string, address: string }[] }} Cluster
 * @typedef {{ text: string, available: { nodes: number, machines: number } }} Survival
 * @typedef {{ in: (db: number) => { reads: string[], writes: string[] }, databases: number[], mayWrite: boolean, sharded?: number,
 *   monitor: boolean, admin: boolean }} Rights
 * @typedef {{ db: number, cluster?: Cluster, isStale: boolean, workers: Worker[], query: URLSearchParams, rights: Rights }} ViewProperties
 *   Only a view that needs no database may be shown without `db`.
 */

/** @returns {import("./poll.js").Polled<Overview>} */
export const useOverview = () => usePoll(() => getJson("/ui/api/overview"), POLL_MILLIS);

/** @param {ViewProperties} properties */
export function OverviewView({ db, cluster, isStale, workers, rights }) {
  const [touched, setTouched] = useState(null);
  const [written, setWritten] = useState(null);
  const onChanged = (/** @type {import("./names.js").Key} */ key) => setTouched({ key });
  const onWritten = (/** @type {import("./names.js").Key} */ key) => {
    onChanged(key);
    setWritten({ key });
  };
  const { reads, writes } = rights.in(db);
  const prefix = firstPrefixOf(reads);
  const forms = db !== undefined && rights.databases.length > 0 && html`<div class="side">
    ${rights.mayWrite && html`<${WriteKey} db=${db} workers=${workers} prefix=${firstPrefixOf(writes)} onWritten=${onWritten} />`}
    <${ReadKey} db=${db} rights=${rights} workers=${workers} prefix=${prefix} written=${written} onChanged=${onChanged} />
  </div>`;
  const copies = db !== undefined && html`<${Copies} db=${db} workers=${workers} partitions=${cluster?.partitions} prefix=${prefix} wanted=${touched} />`;
  return rights.monitor
    ? html`<${Monitored} cluster=${cluster} isStale=${isStale} forms=${forms} copies=${copies} />`
    : html`${forms}<div class="state">${copies}</div>`;
}

/** @param {{ cluster?: Cluster, isStale: boolean, forms: unknown, copies: unknown }} properties */
function Monitored({ cluster, isStale, forms, copies }) {
  const polled = useOverview();
  const backup = usePoll(() => getJson("/ui/api/backup"), POLL_MILLIS).value?.status;
  const overview = polled.value;
  return html`
    <div class="wide summary">
      ${cluster && backup && !isStale && html`<${Advice} verdict=${cluster.verdict} hasBackup=${Boolean(backup.backup)} />`}
      ${cluster && html`<${FigureList} figures=${figuresOf(cluster, overview, backup)} />`}
      ${cluster?.survival && !isStale && html`<p class="notice survival ${cluster.survival.available.machines > 0 ? "good" : ""}">${cluster.survival.text}</p>`}
    </div>
    ${forms}
    <div class="state ${forms ? "" : "wide"}">
      <${Traffic} polled=${polled} />
      ${copies}
      ${cluster && html`<${Workers} cluster=${cluster} overview=${overview} />`}
    </div>`;
}

/**
 * @param {Cluster} cluster
 * @param {Overview} [overview]
 * @param {import("./backups.js").Status} [status]
 */
function figuresOf({ summary, counts, verdict }, overview, status) {
  const last = overview?.points.at(-1);
  const current = overview && last && overview.nowMillis - last.atMillis < 3 * overview.intervalMillis ? last : undefined;
  const samples = Object.values(overview?.workers ?? {}).filter(({ ageMillis }) => ageMillis < 2 * (overview?.intervalMillis ?? 0));
  const backup = status?.backup;
  return [
    { name: "Workers up", value: summary.workersUp, of: summary.workersRegistered, tone: summary.workersUp < summary.workersRegistered && "warn" },
    { name: "Partitions healthy", value: counts.healthy, of: summary.partitions, tone: counts.unwritable > 0 ? "bad" : counts.under > 0 && "warn" },
    { name: "Requests per second", value: current ? rounded(current.requests) : "–" },
    { name: "p99 latency", value: current?.requests ? latency(current.p99Micros) : "–" },
    { name: "Data size", value: samples.length > 0 ? byteSize(samples.reduce((sum, { sample }) => sum + sample.ledBytes, 0)) : "–" },
    {
      name: "Newest restore point",
      value: backup?.newest ? `${span(backup.lagMillis)} ago` : status ? "none" : "–",
      tone: verdict.findings.find(({ kind }) => kind === "backup")?.severity,
    },
  ];
}

/** @type {(member: "p50Micros" | "p99Micros" | "maxMicros") => (point: Point) => number | null} */
const ofRequests = (member) => (point) => (point.requests > 0 ? point[member] : null);

const RATES = [
  { name: "requests", style: "first", valueOf: (/** @type {Point} */ point) => point.requests },
  { name: "errors", style: "errors", valueOf: (/** @type {Point} */ point) => point.errors },
];
const LATENCIES = [
  { name: "p50", style: "first", valueOf: ofRequests("p50Micros") },
  { name: "p99", style: "second", valueOf: ofRequests("p99Micros") },
  { name: "max", style: "third", valueOf: ofRequests("maxMicros") },
];

/** @param {{ polled: import("./poll.js").Polled<Overview> }} properties */
function Traffic({ polled }) {
  const overview = polled.value;
  /** @type {{ time: string, kind: string, who: string, what: string }[]} */
  const recent = usePoll(events, POLL_MILLIS).value ?? [];
  const lasted = (/** @type {typeof recent[0]} */ { time, who }) =>
    !recent.some((later) => later.kind === "back" && later.who === who && later.time >= time && Date.parse(later.time) - Date.parse(time) < BRIEF_MILLIS) &&
    (overview?.nowMillis ?? 0) - Date.parse(time) >= BRIEF_MILLIS;
  const marks = recent.filter((event) => event.kind === "suspected" && lasted(event)).map(({ time, who, what }) => ({ atMillis: Date.parse(time), label: `${who} ${what.endsWith("degraded") ? "degraded" : "failed"}` }));
  const hint = overview?.points.length === 0 ? "The first point takes a few seconds" : "HTTP and Redis, up to one hour";
  return html`<${Card} title="Traffic" name="traffic" aside=${html`<p class="hint">${hint}</p>`}>
    <${PollStatus} polled=${polled} />
    ${overview && html`<div class="charts">
      <${Chart} title="Per second" series=${RATES} format=${rounded} overview=${overview} marks=${marks} />
      <${Chart} title="Latency" series=${LATENCIES} format=${latency} logarithmic=${true} overview=${overview} marks=${marks} />
    </div>`}
  <//>`;
}
