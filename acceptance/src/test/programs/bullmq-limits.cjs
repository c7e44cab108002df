// Arguments: a step, and a Redis URL. "fill" runs first, and "drain" once the disk is nearly full.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { Queue, Worker } = require("bullmq");

const JOBS = 300;

const [step, url] = process.argv.slice(2);
const options = { connection: { url } };

/** A result above the limit of a value must not leave a completed job without a result. */
async function checkOversizedResult() {
  const queue = new Queue("reports", options);
  const job = await queue.add("large", {});
  const worker = new Worker("reports", async () => "x".repeat(1_500_000), options);
  const [error] = await once(worker, "error");
  worker.on("error", () => {});
  assert.match(error.message, /nothing was changed/);
  assert.notEqual(await job.getState(), "completed");
  await worker.close(true);
  await queue.close();
}

async function fill(queue) {
  const jobs = Array.from({ length: JOBS }, (_, i) => ({ name: "send", data: i, opts: { removeOnComplete: i % 2 === 0 } }));
  await queue.addBulk(jobs);
  await checkOversizedResult();
}

async function drain(queue) {
  await assert.rejects(queue.add("send", -1), /MISCONF/);
  const worker = new Worker("mail", async (job) => job.data, { ...options, concurrency: 8 });
  const results = new Set();
  await new Promise((resolve, reject) => {
    worker.on("error", reject).on("completed", (_, result) => results.add(result).size === JOBS && resolve());
  });
  assert.deepEqual(await queue.getJobCounts("waiting", "active", "completed"), { waiting: 0, active: 0, completed: JOBS / 2 });
  await worker.close();
  assert.equal((await queue.clean(0, JOBS, "completed")).length, JOBS / 2);
}

async function main() {
  const queue = new Queue("mail", options);
  await (step === "fill" ? fill(queue) : drain(queue));
  await queue.close();
}

main();
