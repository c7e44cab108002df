// Argument: a Redis URL. Tests the vector stores of LangChain.js.
const assert = require("node:assert/strict");
const { after, before, test } = require("node:test");
const { FluentRedisVectorStore, Geo, Num, RedisVectorStore, Tag, Text, Timestamp } = require("@langchain/redis");
const { createClient } = require("redis");
const { assertClose, embedding } = require("./support.cjs");

const redisClient = createClient({ url: process.argv[2] });
before(() => redisClient.connect());
after(() => redisClient.quit());

const contents = (documents) => documents.map((document) => document.pageContent);

test("RedisVectorStore ranks, filters and deletes documents", async () => {
  const texts = ["fish", "cat and dog", "cat", "cat, dog and two birds: bird"];
  // The store escapes the quotes of its metadata, so only spaces keep them from being part of a word.
  const metadata = ["water", "garden", "sofa tom-cat", "garden sofa"].map((places) => ({ places: ` ${places} ` }));
  const store = await RedisVectorStore.fromTexts(texts, metadata, embedding, { redisClient, indexName: "pets" });
  const search = async (k, filter) => contents(await store.similaritySearch("cat", k, filter));

  const found = await store.similaritySearchWithScore("cat", 4);
  assert.deepEqual(found.map(([document]) => document.metadata), [2, 1, 3, 0].map((index) => metadata[index]));
  assertClose(found.map(([, distance]) => distance), [0, 1 - Math.SQRT1_2, 1 - 1 / Math.sqrt(6), 1]);
  assert.deepEqual(await search(1, ["garden"]), ["cat and dog"]);
  assert.deepEqual(await search(4, ["water", "tom-cat"]), ["cat", "fish"]);
  assert.deepEqual(await search(4, "garden -sofa"), ["cat and dog"]);
  assert.deepEqual(await search(4, ["desert"]), []);

  // The key of a new document is the number of documents in FT.INFO. If that were too low, one would be overwritten.
  await store.addDocuments([{ pageContent: "cat, cat and dog", metadata: {} }]);
  assert.equal(await redisClient.hGet("doc:pets:4", "content"), "cat, cat and dog");
  await store.delete({ ids: ["2"] });
  assert.deepEqual(contents(await store.asRetriever(2).invoke("cat")), ["cat, cat and dog", "cat and dog"]);

  await store.delete({ deleteAll: true });
  assert.equal(await store.checkIndexExists(), false);
  assert.deepEqual(await redisClient.keys("doc:pets:*"), []);
});

test("FluentRedisVectorStore applies each kind of filter", async () => {
  const customSchema = Object.entries({ kinds: "tag", price: "numeric", born: "numeric", note: "text", home: "geo" })
    .map(([name, type]) => ({ name, type }));
  const documents = [
    ["cat", ["indoor", "long-haired"], 10, "2020-01-01", "sleeps on the warm sofa", "13.40,52.52"],
    ["cat and dog", ["indoor", "pair"], 25.5, "2022-01-01", "running in a warm garden", "13.06,52.40"],
    ["fish", ["water"], 3, "2024-01-01", "the sofa is not warm", "2.35,48.86"],
  ].map(([pageContent, kinds, price, born, note, home]) => ({
    pageContent,
    metadata: { kinds, price, born: new Date(born), note, home },
  }));
  const config = { redisClient, indexName: "shop", customSchema };
  const store = await FluentRedisVectorStore.fromDocuments(documents, embedding, config);

  for (const [filter, expected] of [
    [Tag("kinds").eq("long-haired"), ["cat"]],
    [Tag("kinds").eq(["pair", "water"]), ["cat and dog", "fish"]],
    [Tag("kinds").ne("indoor"), ["fish"]],
    [Num("price").eq(25.5), ["cat and dog"]],
    [Num("price").ne(10), ["cat and dog", "fish"]],
    [Num("price").gt(10), ["cat and dog"]],
    [Num("price").between(3, 10), ["cat", "fish"]],
    [Timestamp("born").lt(new Date("2022-01-01")), ["cat"]],
    [Text("note").eq("warm sofa"), ["cat"]],
    [Text("note").match("warm sofa"), ["cat", "fish"]],
    [Text("note").match("runs"), ["cat and dog"]],
    [Text("note").wildcard("gard*"), ["cat and dog"]],
    [Text("note").fuzzy("slepes"), ["cat"]],
    [Geo("home").within(13.4, 52.5, 50, "km"), ["cat", "cat and dog"]],
    [Geo("home").outside(13.4, 52.5, 5, "mi"), ["cat and dog", "fish"]],
    [Tag("kinds").eq("indoor").and(Num("price").lt(20)).or(Tag("kinds").eq("water")), ["cat", "fish"]],
  ]) {
    assert.deepEqual(contents(await store.similaritySearch("cat", 3, filter)), expected, `${filter}`);
  }
  const [{ metadata }] = await store.similaritySearch("fish", 1);
  assert.deepEqual(metadata, { ...documents[2].metadata, kinds: "water", born: 1704067200, home: [2.35, 48.86] });
  assert.equal(await store.checkIndexState(), "default");
  assert.equal(await store.dropIndex(true), true);
});
