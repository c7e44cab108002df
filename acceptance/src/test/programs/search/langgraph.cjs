// Argument: a Redis URL. Tests LangGraph's store, and what the validation suite omits of its checkpointers.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { emptyCheckpoint } = require("@langchain/langgraph-checkpoint");
const { RedisSaver } = require("@langchain/langgraph-checkpoint-redis");
const { ShallowRedisSaver } = require("@langchain/langgraph-checkpoint-redis/shallow");
const { RedisStore } = require("@langchain/langgraph-checkpoint-redis/store");
const { assertClose, embedding, toArray, until } = require("./support.cjs");

const url = process.argv[2];
const ONE_SECOND = 1 / 60;
const keys = (items) => items.map((item) => item.key);

/** Empties the database and disconnects when the test ends. */
function closing(context, opened) {
  context.after(() => opened.client.flushDb().finally(() => opened.client.quit()));
  return opened;
}

const openStore = async (context, config) => closing(context, await RedisStore.fromConnString(url, config));

function save(saver, thread_id, step) {
  return saver.put({ configurable: { thread_id } }, emptyCheckpoint(), { source: "loop", step, parents: {} }, {});
}

async function steps(saver, filter) {
  return (await toArray(saver.list({}, { filter }))).map((tuple) => tuple.metadata.step).sort();
}

test("the store finds an item by its namespace and key", async (context) => {
  const store = await openStore(context);
  const names = ["plain", "ann@example.com", "two words", "a/b:c-d{e}|f", "größe", "42"];
  for (const name of names) await store.put(["users", "user-1"], name, { name });
  await store.put(["users", "user-2"], "plain", { name: "other" });

  for (const name of names) assert.deepEqual((await store.get(["users", "user-1"], name)).value, { name });
  assert.deepEqual((await store.get(["users", "user-2"], "plain")).namespace, ["users", "user-2"]);
  assert.equal(await store.get(["users", "user-2"], "42"), null);

  await store.put(["users", "user-2"], "plain", { name: "replaced" });
  assert.deepEqual((await store.search(["users", "user-2"])).map((item) => item.value), [{ name: "replaced" }]);
  await store.delete(["users", "user-2"], "plain");
  assert.equal(await store.get(["users", "user-2"], "plain"), null);
  assert.deepEqual(await store.getStatistics(), { totalDocuments: names.length, namespaceCount: 1 });
});

test("the store lists items from the newest, and their namespaces", async (context) => {
  const store = await openStore(context);
  for (const rank of [1, 2, 3, 4, 5]) await store.put(["docs", rank % 2 ? "odd" : "even"], `k${rank}`, { rank });
  await store.put(["notes", "odd", "old"], "k6", { rank: 6 });

  assert.deepEqual(keys(await store.search([])), ["k6", "k5", "k4", "k3", "k2", "k1"]);
  assert.deepEqual(keys(await store.search(["docs", "odd"])), ["k5", "k3", "k1"]);
  assert.deepEqual(keys(await store.search(["docs"], { offset: 1, limit: 2 })), ["k4", "k3"]);
  assert.deepEqual(keys(await store.search(["docs"], { filter: { rank: { $lt: 3 } } })), ["k2", "k1"]);
  assert.deepEqual(await store.listNamespaces({ prefix: ["docs"] }), [["docs", "even"], ["docs", "odd"]]);
  assert.deepEqual(await store.listNamespaces({ maxDepth: 1 }), [["docs"], ["notes"]]);
});

for (const [distanceType, scores] of [
  ["cosine", [1, (1 + Math.SQRT1_2) / 2, 0.5]],
  ["l2", [1, Math.exp(-1), Math.exp(-2)]],
]) {
  test(`the store ranks items by ${distanceType} distance`, async (context) => {
    const store = await openStore(context, { index: { dims: embedding.dimensions, embed: embedding, distanceType } });
    for (const text of ["fish", "cat and dog", "cat"]) await store.put(["pets", "home"], text, { text });
    await store.put(["wild"], "lion", { text: "a big cat" });

    const found = await store.search(["pets"], { query: "cat" });
    assert.deepEqual(keys(found), ["cat", "cat and dog", "fish"]);
    assertClose(found.map((item) => item.score), scores);
    assert.deepEqual(keys(await store.search([], { query: "cat", limit: 2 })).sort(), ["cat", "lion"]);

    await store.put(["pets", "home"], "cat", { text: "bird" });
    await store.delete(["pets", "home"], "fish");
    assert.deepEqual(keys(await store.search(["pets"], { query: "cat" })), ["cat and dog", "cat"]);
    const { vectorDocuments, indexInfo } = await store.getStatistics();
    assert.deepEqual([vectorDocuments, indexInfo.indexName, Number(indexInfo.numDocs)], [3, "store", 3]);
  });
}

test("expired items and checkpoints are not found", async (context) => {
  const store = await openStore(context, { index: { dims: embedding.dimensions, embed: embedding } });
  const saver = closing(context, await RedisSaver.fromUrl(url));
  const expiring = closing(context, await RedisSaver.fromUrl(url, { defaultTTL: ONE_SECOND }));
  await store.put(["pets"], "kept", { text: "cat and dog" }, { ttl: 60 });
  await store.put(["pets"], "expired", { text: "cat" }, { ttl: ONE_SECOND });
  await save(saver, "kept", 1);
  await save(expiring, "expired", 2);

  // This key is the last to expire, and reading it does not involve an index.
  await until(async () => !(await saver.getTuple({ configurable: { thread_id: "expired" } })));
  assert.deepEqual(await steps(saver), [1]);
  assert.equal(await store.get(["pets"], "expired"), null);
  assert.deepEqual(keys(await store.search(["pets"], { query: "cat", limit: 1 })), ["kept"]);
});

// The validation suite does not apply to this checkpointer: it expects a thread's earlier checkpoints to remain.
test("the shallow checkpointer lists the latest checkpoint of each thread", async (context) => {
  const saver = closing(context, await ShallowRedisSaver.fromUrl(url));
  await save(saver, "thread-1", 1);
  await save(saver, "thread-2", 2);
  await save(saver, "thread-1", 3);

  assert.deepEqual(await steps(saver), [2, 3]);
  assert.deepEqual(await steps(saver, { source: "loop", step: 3 }), [3]);
  assert.deepEqual(await steps(saver, { step: 1 }), []);
  await saver.deleteThread("thread-2");
  assert.deepEqual(await steps(saver), [3]);
});
