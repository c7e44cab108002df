// Arguments: Redis URLs. The first is for the producer, and the second for the worker.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const Queue = require("bull");

const DELAY_MILLIS = 500;

async function main(urls) {
  const [producer, worker] = urls.slice(0, 2).map((url) => new Queue("video", url).on("error", assert.ifError));
  const subscribed = once(producer, "registered:global:completed");
  const completed = once(producer, "global:completed");
  await subscribed;

  await producer.pause();
  const ranked = await producer.addBulk([3, 1, 2].map((priority) => ({ data: { priority }, opts: { priority } })));
  const priorities = [];
  worker.process(async (job) => {
    if (job.attemptsMade < job.data.failures) throw new Error("not yet");
    priorities.push(job.data.priority);
    return Date.now();
  });
  assert.equal(await producer.getPausedCount(), 3);
  await producer.resume();
  await Promise.all(ranked.map((job) => job.finished()));
  assert.deepEqual(priorities, [1, 2, 3]);
  assert.equal((await completed)[0], ranked[1].id);

  const delayed = await producer.add({}, { delay: DELAY_MILLIS });
  assert.ok((await delayed.finished()) >= delayed.timestamp + DELAY_MILLIS);
  await (await producer.add({ failures: 2 }, { attempts: 3, backoff: 50 })).finished();
  await assert.rejects((await producer.add({ failures: 2 }, { attempts: 2 })).finished(), /not yet/);

  await producer.add({}, { jobId: "later-1", delay: 3_600_000 });
  await producer.removeJobs("later-*");
  const counts = { waiting: 0, active: 0, completed: 5, failed: 1, delayed: 0, paused: 0 };
  assert.deepEqual(await producer.getJobCounts(), counts);
  assert.equal((await producer.getWorkers()).length, 1);
  await worker.close();
  await producer.obliterate();
  assert.equal(await producer.getCompletedCount(), 0);
  await producer.close();
}

main(process.argv.slice(2));
