// Arguments: a Redis URL with a database. Runs two Hocuspocus servers, and the lock that they use.
const assert = require("node:assert/strict");
const { EventEmitter, once } = require("node:events");
const { Redis: RedisExtension } = require("@hocuspocus/extension-redis");
const { HocuspocusProvider } = require("@hocuspocus/provider");
const { Server } = require("@hocuspocus/server");
const { ExecutionError, Redlock } = require("@sesamecare-oss/redlock");
const Redis = require("ioredis");

const TTL_MILLIS = 60_000;
const TIMEOUT_MILLIS = 30_000;

/** Redlock selects database 0 in its scripts, so it also excludes a client of that database. */
async function checkLock(url) {
  const [own, zero] = [new Redis(url.href), new Redis(`redis://${url.host}/0`)];
  const [holder, rival] = [own, zero].map((client) => new Redlock([client], { retryCount: 0 }));
  const resources = ["lock:a", "lock:b"];
  const lock = await holder.acquire(resources, TTL_MILLIS);
  await assert.rejects(rival.acquire(["lock:b"], TTL_MILLIS), ExecutionError);
  const extended = await lock.extend(10 * TTL_MILLIS);
  assert.ok((await zero.pttl("lock:a")) > TTL_MILLIS);
  await extended.release();
  await (await rival.acquire(resources, TTL_MILLIS)).release();
}

/** Starts a server with one user, and returns that user's text. */
async function start(url, storage) {
  const database = Number(url.pathname.slice(1));
  const server = new Server({
    address: "127.0.0.1",
    port: 0,
    quiet: true,
    debounce: 20,
    extensions: [new RedisExtension({ host: url.hostname, port: Number(url.port), options: { db: database } })],
    async onStoreDocument({ document }) {
      storage.text = document.getText("text").toString();
      storage.emit("change");
    },
  });
  await server.listen();
  const user = new HocuspocusProvider({ url: `ws://127.0.0.1:${server.address.port}`, name: `notes${database}` });
  await new Promise((resolve) => user.on("synced", resolve));
  const text = user.document.getText("text");
  text.observe(() => storage.emit("change"));
  return text;
}

async function checkDocuments(url) {
  const storage = new EventEmitter();
  const texts = [await start(url, storage), await start(url, storage)];
  const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
  let expected = "";
  for (const [index, text] of texts.entries()) {
    text.insert(text.length, `from ${index};`);
    expected += `from ${index};`;
    while (storage.text !== expected || texts.some((each) => each.toString() !== expected)) {
      await once(storage, "change", { signal });
    }
  }
}

async function main(url) {
  await checkDocuments(url);
  await checkLock(url);
  process.exit(0);
}

main(new URL(process.argv[2]));
