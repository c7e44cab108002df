// An application that adds and runs BullMQ jobs, and reconnects whenever the file "ports" names other servers.
// When that file says "stop", it waits until every acknowledged job has run, and prints its longest pause.
// The arguments are "sentinel" or "cluster", and the milliseconds between two jobs.
const { readFileSync } = require("node:fs");
const { setTimeout: sleep } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");
const { Cluster } = require("ioredis");

const PAUSE_MILLIS = Number(process.argv[3]);
const REPORTED_JOBS = 20;
const acknowledged = [];
const ran = new Set();
const ignore = () => {};

function connect(ports) {
  const nodes = ports.split(" ").map((port) => ({ host: "127.0.0.1", port: Number(port) }));
  const connection = process.argv[2] === "cluster" ? new Cluster(nodes) : { name: "mymaster", sentinels: nodes };
  // A job that is active at the cutover runs again when its lock expires.
  const options = { connection, concurrency: 16, lockDuration: 2000, stalledInterval: 1000, maxStalledCount: 100 };
  new Worker("{mail}", async (job) => void ran.add(job.data.number), options).on("error", ignore);
  return new Queue("{mail}", { connection }).on("error", ignore);
}

async function main() {
  let ports, queue, acknowledgedAt;
  let sinceConnect = 0;
  let longestMillis = 0;
  for (let number = 0; ; number++) {
    const wanted = readFileSync("ports", "utf8") || ports;
    if (wanted === "stop") break;
    if (wanted !== ports) [ports, queue, sinceConnect] = [wanted, connect(wanted), 0];
    // The delayed jobs ensure that some are added before the cutover, and run after it.
    const options = { delay: number % 2 ? 1500 : 0, removeOnComplete: 100 };
    if (await queue.add("job", { number }, options).catch(ignore)) {
      acknowledged.push(number);
      longestMillis = Math.max(longestMillis, performance.now() - (acknowledgedAt ?? Infinity));
      acknowledgedAt = performance.now();
      if (++sinceConnect === REPORTED_JOBS) console.log("writing to", ports);
    }
    await sleep(PAUSE_MILLIS);
  }
  while (!acknowledged.every((number) => ran.has(number))) await sleep(100);
  console.log(`all ${acknowledged.length} jobs ran; the longest pause was ${Math.round(longestMillis)} ms`);
  process.exit();
}

main();
