/** What needs an operator's attention, and what to do about it. */

import { SKEW_WARNING_MILLIS } from "./cluster.js";
import { counted, dateTime, rounded } from "./format.js";
import { span } from "./parts.js";

/** A backup normally lags by a few seconds. */
const MAX_BACKUP_LAG_MILLIS = 60_000;
const MAX_INTENT_MILLIS = 5_000;
export const DISK_WARNING_SHARE = 0.9;
const BACKLOG_WARNING_PERCENT = 25;
const MAX_NAMED = 5;

/** @typedef {{ tone: "bad" | "warn" | "busy", what: string, action: string, view?: string }} Advice */
/** @typedef {import("./overview.js").Overview} Overview */
/** @typedef {import("./overview.js").Cluster} Cluster */

/** @param {string[]} ids */
function named(ids) {
  return ids.slice(0, MAX_NAMED).join(", ") + (ids.length > MAX_NAMED ? ` and ${ids.length - MAX_NAMED} more` : "");
}

/**
 * Returns one item for all the nodes that a condition applies to, or none.
 *
 * @param {string[]} ids
 * @param {Advice["tone"]} tone
 * @param {string} what is followed by the IDs
 * @param {string} action
 * @returns {Advice[]}
 */
function about(ids, tone, what, action) {
  return ids.length === 0 ? [] : [{ tone, what: `${what}: ${named(ids)}.`, action }];
}

/**
 * @param {Cluster} cluster
 * @returns {Advice[]}
 */
export function clusterAdvice({ counts, conditions, partitions, summary, workers }) {
  const withStatus = (/** @type {string[]} */ ...wanted) => workers.filter(({ status }) => wanted.includes(status)).map(({ id }) => id);
  const skewed = workers.filter(({ status, clockSkewMillis }) => status === "up" && Math.abs(clockSkewMillis) >= SKEW_WARNING_MILLIS);
  /** @type {(condition: string, tone: Advice["tone"], words: string) => Advice[]} */
  const unhealthy = (condition, tone, words) =>
    counts[condition] === 0 ? [] : [{
      tone,
      what: `${counted(counts[condition], "partition")} ${counts[condition] === 1 ? "is" : "are"} ${words}.`,
      action: partitions[conditions.indexOf(condition)].detail,
      view: "cluster",
    }];
  return [
    ...(summary.partitions === 0 ? [/** @type {Advice} */ ({ tone: "busy", what: "The cluster has no partitions yet.", action: "Start its workers." })] : []),
    ...unhealthy("unwritable", "bad", "not writable"),
    ...unhealthy("under", "warn", "under-replicated"),
    ...about(withStatus("down", "suspected"), "warn", "Not responding", "Restart the worker, or run 'quorate forget' if it is permanently lost."),
    ...workers.flatMap(({ id, degraded }) => about(degraded ? [id] : [], "warn", "Degraded", `Cause: ${degraded}. Repair the fault, or drain the worker.`)),
    ...about(workers.flatMap(({ sharing }) => sharing ?? []), "busy", "Busy Redis databases share a partition", "To spread their load, use another database number."),
    ...about(skewed.map(({ id, clockSkewMillis }) => `${id} (${rounded(clockSkewMillis / 1_000)} s)`), "warn", "Clock skew", "Synchronize the clocks with NTP."),
  ];
}

/** @param {import("./overview.js").Sample} sample */
export const diskShare = ({ freeBytes, totalBytes }) => (freeBytes < 0 || totalBytes === 0 ? 0 : 1 - freeBytes / totalBytes);

/**
 * @param {Overview} overview
 * @param {string} controller the active one
 * @returns {Advice[]}
 */
export function nodeAdvice({ workers, intervalMillis, diskLow, maintenance, releases, level, certificateEndMillis }, controller) {
  const samples = Object.entries(workers);
  const filling = samples.filter(([id, { sample }]) => diskShare(sample) >= DISK_WARNING_SHARE && !diskLow.includes(id));
  const expiring = [{ id: controller, end: certificateEndMillis }, ...samples.map(([id, { sample }]) => ({ id, end: sample.certificateEndMillis }))]
    .flatMap(({ id, end }) => (end ? `${id} (${dateTime(end)})` : []));
  const recent = samples.filter(([, { ageMillis }]) => ageMillis < 2 * intervalMillis);
  const behind = recent.filter(([, { sample }]) => (sample.backlogPercent ?? 0) > BACKLOG_WARNING_PERCENT);
  const locked = recent.filter(([, { sample }]) => sample.transactions.oldestMillis > MAX_INTENT_MILLIS);
  const nodes = Object.entries(releases);
  const known = nodes.filter(([, { version }]) => version !== "");
  const isUpgrading = new Set(known.map(([, { version }]) => version)).size > 1 || known.some(([, node]) => node.level > level);
  return [
    ...(maintenance.awaitsSalvage ? about([controller], "bad", "Waiting for a salvage", "There is no failover until you run 'quorate salvage'.") : []),
    ...about(diskLow, "bad", "Disk full", "Writes that add data are rejected there. Free some space, or add workers."),
    ...about(filling.map(([id]) => id), "warn", `Disk over ${100 * DISK_WARNING_SHARE} % full`, "Free some space, or add workers."),
    ...about(behind.map(([id]) => id), "warn", "The store is behind", "Large writes are throttled. Unless this is a bulk load, add cores or workers."),
    ...about(locked.map(([id]) => id), "warn", "Keys stay locked by a transaction", "They are released once every partition has a leader."),
    ...about(expiring, "warn", "Certificate about to expire", "Replace the certificate file; no restart is needed."),
    ...about(nodes.filter(([, { version }]) => version === "").map(([id]) => id), "warn", "Controller not responding", "Restart it, or replace it: join a new node, or run 'quorate controller replace'."),
    ...maintenance.warnings.map((what) => /** @type {Advice} */ ({ tone: "warn", what: "Warning:", action: what })),
    ...about(isUpgrading ? versionsOf(known) : [], "busy", "An upgrade is in progress", `The cluster is at feature level ${level}. Upgrade the remaining nodes.`),
    ...about(maintenance.draining, "busy", "Draining", "The Cluster view shows the progress."),
    ...about(maintenance.drained, "busy", "Drained", "Stop the worker, or cancel the drain."),
  ];
}

/** @param {[string, { version: string }][]} nodes */
function versionsOf(nodes) {
  const versions = nodes.map(([, { version }]) => version);
  return [...new Set(versions)].sort().map((version) => `${counted(versions.filter((each) => each === version).length, "node")} on ${version}`);
}

/**
 * @param {import("./backups.js").Status} status
 * @returns {Advice[]}
 */
export function backupAdvice({ backup, restore, problems }) {
  if (restore && !["done", "refused"].includes(restore.stage)) {
    return [{ tone: "busy", what: `A restore is running: ${counted(restore.replicasLeft, "replica")} left.`, action: problems.join("; ") }];
  }
  if (!backup || (problems.length === 0 && (backup.lagMillis < MAX_BACKUP_LAG_MILLIS || !backup.newest))) {
    return [];
  }
  const age = backup.newest ? `The newest restore point is ${span(backup.lagMillis)} old.` : "There is no restore point yet.";
  return [{ tone: "bad", what: "The backup has stalled.", action: `${age} ${problems[0] ? `Cause: ${problems[0]}.` : "Check the speed of the target and the nodes' logs."}`, view: "backups" }];
}
