// Arguments: Redis URLs. Producers, workers and listeners each use another one.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { setTimeout: sleep } = require("node:timers/promises");
const { FlowProducer, Queue, QueueEvents, Worker } = require("bullmq");

const JOBS = 100;
const DELAY_MILLIS = 500;
const POLL_MILLIS = 20;
const NAME = "mail";

const [producer, consumer, rival, listener] = process.argv.slice(2).map((url) => ({ connection: { url } }));
const queue = new Queue(NAME, producer);
const events = new QueueEvents(NAME, { ...listener, lastEventId: "0" });
const started = [];

const PROCESSORS = {
  double: (job) => 2 * job.data,
  clock: () => Date.now(),
  flaky: (job) => (job.attemptsMade < 2 ? Promise.reject(new Error("not yet")) : job.attemptsMade),
  report: (job) => Promise.all([job.updateProgress(50), job.log("halfway")]),
  sum: async (job) => Object.values(await job.getChildrenValues()).reduce((sum, each) => sum + each),
};

function startWorker(options) {
  const run = async (job) => {
    started.push(job.id);
    return PROCESSORS[job.name](job);
  };
  return new Worker(NAME, run, options).on("error", assert.ifError);
}

async function until(condition) {
  while (!(await condition())) await sleep(POLL_MILLIS);
}

const finished = (job) => job.waitUntilFinished(events);

async function checkPriorities() {
  await queue.pause();
  const jobs = await queue.addBulk([3, 1, 2].map((priority) => ({ name: "double", data: 1, opts: { priority } })));
  assert.ok(await queue.isPaused());
  assert.deepEqual(await queue.getJobCounts("prioritized", "active"), { prioritized: 3, active: 0 });
  await queue.resume();
  await Promise.all(jobs.map(finished));
  assert.deepEqual(started.splice(0), [jobs[1].id, jobs[2].id, jobs[0].id]);
}

async function checkEachJobRunsOnce() {
  const results = new Map();
  events.on("completed", ({ jobId, returnvalue }) => results.set(jobId, returnvalue));
  const jobs = await queue.addBulk(Array.from({ length: JOBS }, (_, data) => ({ name: "double", data })));
  await until(() => jobs.every((job) => results.has(job.id)));
  jobs.forEach((job) => assert.equal(results.get(job.id), 2 * job.data));
  assert.deepEqual(started.sort(), jobs.map((job) => job.id).sort());
}

async function checkDelay() {
  const job = await queue.add("clock", {}, { delay: DELAY_MILLIS });
  assert.ok((await finished(job)) >= job.timestamp + DELAY_MILLIS);
}

async function checkRetries() {
  const backoff = { type: "exponential", delay: 50 };
  assert.equal(await finished(await queue.add("flaky", {}, { attempts: 3, backoff })), 2);
  const failing = await queue.add("flaky", {}, { attempts: 2, backoff });
  await assert.rejects(finished(failing), /not yet/);
  assert.deepEqual((await queue.getFailed()).map((job) => job.id), [failing.id]);
}

async function checkFlow() {
  const flows = new FlowProducer(producer);
  const leaf = (data) => ({ name: "double", queueName: NAME, data });
  const sum = (...children) => ({ name: "sum", queueName: NAME, children });
  const { job } = await flows.add(sum(leaf(1), sum(leaf(2), leaf(3))));
  assert.equal(await finished(job), 12);
  await flows.close();
}

async function checkProgress() {
  const progress = once(events, "progress");
  const job = await queue.add("report", {});
  assert.deepEqual((await progress)[0], { jobId: job.id, data: 50 });
  await finished(job);
  assert.deepEqual(await queue.getJobLogs(job.id), { logs: ["halfway"], count: 1 });
}

/** A worker takes a job and never renews its lock, as if it had died. */
async function checkStalledJobRunsAgain() {
  const job = await queue.add("double", 21);
  const dead = new Worker(NAME, null, { ...rival, lockDuration: 100 });
  assert.equal((await dead.getNextJob("token")).id, job.id);
  await dead.close(true);
  const successor = startWorker({ ...consumer, stalledInterval: 100 });
  assert.equal(await finished(job), 42);
  await successor.close();
}

async function main() {
  await checkStalledJobRunsAgain();
  started.length = 0;
  const workers = [startWorker(consumer)];
  await checkPriorities();
  workers.push(startWorker({ ...rival, concurrency: 8 }));
  await until(async () => (await queue.getWorkers()).length === workers.length);
  await checkEachJobRunsOnce();
  await Promise.all([checkDelay(), checkRetries(), checkFlow(), checkProgress()]);

  const counts = await queue.getJobCounts("completed", "failed", "waiting", "delayed");
  assert.deepEqual(counts, { completed: JOBS + 12, failed: 1, waiting: 0, delayed: 0 });
  assert.equal((await queue.clean(0, 10, "completed")).length, 10);
  await Promise.all([...workers, events].map((each) => each.close()));
  await queue.obliterate();
  assert.equal(await queue.getCompletedCount(), 0);
  await queue.close();
}

main();
