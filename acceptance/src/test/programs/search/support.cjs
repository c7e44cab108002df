// What the programs in this directory share.
const assert = require("node:assert/strict");
const { setTimeout: sleep } = require("node:timers/promises");

const TOPICS = ["cat", "dog", "fish", "bird"];
const WAIT_MILLIS = 30_000;
const POLL_MILLIS = 50;

/** An embedding with one dimension for each topic, which counts how often the text names it. */
const embedding = {
  dimensions: TOPICS.length,
  embedQuery: async (text) => TOPICS.map((topic) => text.split(topic).length - 1),
  embedDocuments: (texts) => Promise.all(texts.map(embedding.embedQuery)),
};

/** Compares numbers that the server has computed with single precision. */
function assertClose(actual, expected) {
  const round = (numbers) => numbers.map((number) => Math.round(number * 1e4) / 1e4 + 0);
  assert.deepEqual(round(actual), round(expected));
}

async function until(condition) {
  const deadline = performance.now() + WAIT_MILLIS;
  while (!(await condition())) {
    assert.ok(performance.now() < deadline, `Timed out: ${condition}`);
    await sleep(POLL_MILLIS);
  }
}

async function toArray(iterator) {
  const elements = [];
  for await (const element of iterator) elements.push(element);
  return elements;
}

// LangGraph only logs an index that it cannot create, and then lists keys instead of searching.
console.error = (...message) => assert.fail(message.join(" "));

module.exports = { assertClose, embedding, toArray, until };
