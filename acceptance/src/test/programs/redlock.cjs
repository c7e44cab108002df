// Arguments: Redis URLs, one for each contender.
const assert = require("node:assert/strict");
const Redis = require("ioredis");
const Redlock = require("redlock");

const TURNS = 10;
const TTL_MILLIS = 60_000;

/** Increments a counter with GET and SET, which loses updates unless the lock is exclusive. */
async function incrementUnderLock(client) {
  const redlock = new Redlock([client], { retryCount: 10_000, retryDelay: 10, retryJitter: 10 });
  redlock.on("clientError", assert.ifError);
  for (let turn = 0; turn < TURNS; turn++) {
    const lock = await redlock.lock("redlock:lock", TTL_MILLIS);
    await client.set("redlock:count", Number(await client.get("redlock:count")) + 1);
    await lock.unlock();
  }
}

async function main(urls) {
  const clients = urls.map((url) => new Redis(url));
  await Promise.all(clients.map(incrementUnderLock));
  assert.equal(Number(await clients[0].get("redlock:count")), TURNS * clients.length);

  const [holder, rival] = clients.map((client) => new Redlock([client], { retryCount: 0 }));
  // A lock on several resources needs them in one partition.
  const resources = clients[0].options.db > 0 ? ["redlock:a", "redlock:b", "redlock:c"] : ["redlock:a"];
  const lock = await holder.lock(resources, TTL_MILLIS);
  await assert.rejects(rival.lock(resources.at(-1), TTL_MILLIS), Redlock.LockError);
  await lock.extend(10 * TTL_MILLIS);
  assert.ok((await clients[1].pttl(resources.at(-1))) > TTL_MILLIS);
  await lock.unlock();
  await rival.lock(resources, TTL_MILLIS);
  await assert.rejects(lock.extend(TTL_MILLIS), Redlock.LockError);
  await Promise.all(clients.map((client) => client.quit()));
}

main(process.argv.slice(2));
