// Arguments: a Redis URL, a divisor of the production sizes, and optionally the calls to run. Prints their durations.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { FlowProducer, Queue, Worker } = require("bullmq");
const Redis = require("ioredis");

const BULK = 500;

const [url, divisor, ...selected] = process.argv.slice(2);
const options = { connection: { url } };
const client = new Redis(url);
const JOBS = 100_000 / divisor;

async function timed(name, call) {
  const start = Date.now();
  const result = await call();
  console.log(`${name}: ${Date.now() - start} ms`);
  return result;
}

async function fill(queue, count, data = {}) {
  for (let added = 0; added < count; added += BULK) {
    await queue.addBulk(Array.from({ length: Math.min(BULK, count - added) }, () => ({ name: "job", data })));
  }
}

async function complete(queue, count) {
  await fill(queue, count);
  const worker = new Worker(queue.name, async () => {}, { ...options, concurrency: 200 });
  await new Promise((resolve, reject) => worker.on("error", reject).on("completed", () => --count === 0 && resolve()));
  await worker.close();
}

const calls = {
  async trim(queue) {
    await complete(queue, JOBS);
    await queue.add("last", {}, { removeOnComplete: 100 });
    let runs = 0;
    const worker = new Worker(queue.name, async () => ++runs, options);
    await timed("trim", () => once(worker, "completed"));
    await worker.close();
    assert.equal(runs, 1);
    assert.deepEqual(await queue.getJobCounts("completed", "failed", "active"), { completed: 100, failed: 0, active: 0 });
  },

  async drain(queue) {
    await fill(queue, JOBS);
    await timed("drain", () => queue.drain());
    assert.equal(await queue.count(), 0);
    assert.equal(await queue.getJob(`${JOBS}`), undefined);
  },

  async clean(queue) {
    await fill(queue, JOBS);
    assert.equal((await timed("clean", () => queue.clean(0, 0, "wait"))).length, JOBS);
    assert.equal(await queue.count(), 0);
  },

  async obliterate(queue) {
    await fill(queue, JOBS / 5, "x".repeat(30_000));
    await timed("obliterate", () => queue.obliterate());
    assert.deepEqual(await client.keys(queue.toKey("*")), []);
  },

  async flow(queue) {
    const flows = new FlowProducer(options);
    const children = Array.from({ length: JOBS / 5 }, (_, data) => ({ name: "child", queueName: queue.name, data }));
    const { job } = await timed("flow", () => flows.add({ name: "parent", queueName: queue.name, children }));
    assert.equal((await job.getDependenciesCount()).unprocessed, children.length);
    await flows.close();
  },

  async search(queue) {
    const job = await queue.add("oldest", {});
    for (let added = 0; added < JOBS * 10; added += BULK * 10) {
      await client.lpush(queue.toKey("wait"), Array(BULK * 10).fill("x".repeat(200)));
    }
    assert.equal(await timed("getState", () => job.getState()), "waiting");
    await timed("remove", () => job.remove());
    assert.equal(await queue.count(), JOBS * 10);
  },
};

async function main() {
  for (const name of selected.length > 0 ? selected : Object.keys(calls)) {
    const queue = new Queue(`${name}-${process.pid}`, options);
    await calls[name](queue);
    await queue.close();
  }
  await client.quit();
}

main();
