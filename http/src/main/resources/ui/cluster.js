/** The cluster's document, taken apart for the page: each partition's condition. */

/** Beyond so many entries behind its leader a replica is shown as lagging. */
export const LAGGING_ENTRIES = 100;
/** A change of leaders takes less: what is over sooner is no trouble. */
const PATIENCE_MILLIS = 2_000;
/** A worker whose clock is further off is not made leader. */
export const SKEW_WARNING_MILLIS = 1_000;

const LEADERLESS = ["electing", "stuck"];
/** The conditions of a partition, as the page says them everywhere. */
export const CONDITION_WORDS = { healthy: "healthy", changing: "reconfiguring", under: "under-replicated", unwritable: "not writable" };

/**
 * Reads the document. A partition that did not change stays the same object, so that nothing of it is drawn again.
 */
export function decode(document, before) {
  const known = new Map((before?.partitions ?? []).map((partition) => [partition.text, partition]));
  const ids = document.workers.map((worker) => worker.id);
  const same = before !== undefined && before.ids.join() === ids.join();
  const partitions = document.partitions.map((row) => {
    const text = JSON.stringify(row);
    return (same && known.get(text)) || partitionOf(row, text, ids);
  });
  return recount({ ...document, ids, partitions }, before);
}

/** The same cluster a moment later: what does not change is a trouble after a while. */
export function recount(cluster, before) {
  return { ...cluster, ...conditionsOf(cluster, before, Date.now()) };
}

function partitionOf([number, term, leader, established, state, detail, replicas], text, ids) {
  const byWorker = new Map();
  for (const [worker, learner, lag, healthy, percent] of replicas) {
    byWorker.set(worker, { worker, learner: learner === 1, lag, healthy: healthy === 1, percent });
  }
  const partition = { number, term, leader, established: established === 1, state, detail, byWorker, text };
  partition.cells = ids.map((id, worker) => cellOf(partition, worker));
  partition.label = labelOf(partition, ids);
  return partition;
}

/** What stands in the map for a worker and a partition. */
function cellOf(partition, worker) {
  const replica = partition.byWorker.get(worker);
  if (!replica) {
    return "none";
  }
  if (replica.learner) {
    return "learner";
  }
  if (!replica.healthy) {
    return "broken";
  }
  if (partition.leader === worker) {
    return "leader";
  }
  return replica.lag > LAGGING_ENTRIES ? "lagging" : "follower";
}

const CELL_WORDS = {
  leader: "leader",
  follower: "follower",
  lagging: "follower",
  broken: "not replicating",
  learner: "learner",
};

/** A replica in words. */
export function wordsOf(partition, worker) {
  const replica = partition.byWorker.get(worker);
  const words = [CELL_WORDS[partition.cells[worker]]];
  if (replica.learner && replica.percent >= 0) {
    words.push(`${replica.percent} % copied`);
  }
  if (replica.lag > 0) {
    words.push(`lag ${replica.lag.toLocaleString()}`);
  }
  return words.join(", ");
}

function labelOf(partition, ids) {
  const replicas = [...partition.byWorker.keys()]
    .filter((worker) => worker >= 0)
    .map((worker) => `${ids[worker]} ${wordsOf(partition, worker)}`);
  return `Partition ${partition.number}, ${partition.state}: ${replicas.join("; ") || "no replicas"}`;
}

/** The copies that are under way, the furthest first. */
export function transfersOf(cluster) {
  const transfers = [];
  for (const partition of cluster.partitions) {
    for (const replica of partition.byWorker.values()) {
      if (replica.learner) {
        transfers.push({ partition: partition.number, worker: cluster.ids[replica.worker], percent: replica.percent });
      }
    }
  }
  return transfers.sort((one, other) => other.percent - one.percent || one.partition - other.partition);
}

/** Whether copies of a partition are missing, and whether so many that its keys cannot be written. */
function troublesOf({ state, byWorker }, { replicas, writeQuorum }) {
  const copies = [...byWorker.values()].filter((replica) => replica.healthy && !replica.learner).length;
  const unwritable = LEADERLESS.includes(state) || copies < writeQuorum;
  return { unwritable, under: unwritable || copies < replicas };
}

/**
 * The conditions of a cluster's partitions, by their numbers, and how many there are of each.
 *
 * @param before the same a moment ago; without it nobody knows how long a trouble has lasted, and it counts at once
 */
export function conditionsOf({ partitions, summary }, before, nowMillis) {
  const counts = { unwritable: 0, under: 0, changing: 0, healthy: 0 };
  const since = [];
  const conditions = partitions.map((partition, at) => {
    const troubles = troublesOf(partition, summary);
    const begun = (trouble) => (troubles[trouble] ? (before ? (before.since[at]?.[trouble] ?? nowMillis) : 0) : undefined);
    since[at] = { unwritable: begun("unwritable"), under: begun("under") };
    const lasting = ["unwritable", "under"].find((trouble) => nowMillis - since[at][trouble] >= PATIENCE_MILLIS);
    const condition = lasting ?? (troubles.under || partition.state === "moving" ? "changing" : "healthy");
    counts[condition]++;
    return condition;
  });
  return { conditions, counts, since };
}
