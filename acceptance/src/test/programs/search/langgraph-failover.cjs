// Arguments: the Redis URL of each node. Runs a graph at each, and prints "waiting" when one is to be killed.
const assert = require("node:assert/strict");
const { Annotation, END, START, StateGraph } = require("@langchain/langgraph");
const { RedisSaver } = require("@langchain/langgraph-checkpoint-redis");
const { toArray, until } = require("./support.cjs");

const STEPS = [1, 2, 3, 4, 5, 6];
const INTERRUPTED_STEP = 4;
const State = Annotation.Root({ done: Annotation({ reducer: (done, step) => done.concat(step), default: () => [] }) });

/** A graph that loops over the steps, with a checkpoint after each. */
function compile(checkpointer, work) {
  return new StateGraph(State)
    .addNode("work", async ({ done }) => {
      await work(done.length + 1);
      return { done: [done.length + 1] };
    })
    .addEdge(START, "work")
    .addConditionalEdges("work", ({ done }) => (done.length < STEPS.length ? "work" : END))
    .compile({ checkpointer });
}

/** The history comes from a search, which the new leader answers from its own index. */
async function assertComplete(graph, config) {
  const history = await toArray(graph.getStateHistory(config));
  const lengths = history.map((state) => state.values.done.length).sort();
  assert.deepEqual(lengths, [0, 0, ...STEPS]);
  assert.deepEqual((await graph.getState(config)).values.done, STEPS);
}

async function main(urls) {
  const savers = await Promise.all(urls.map((url) => RedisSaver.fromUrl(url)));
  // The listener must stay: a client that reconnects while the process is still exiting gets a second error.
  const killed = new Promise((resolve) => savers.forEach((saver) => saver.client.on("error", () => resolve(saver))));
  const stopped = killed.then((saver) => saver.client.disconnect());
  const runs = savers.map((saver, index) => {
    const graph = compile(saver, (step) => step === INTERRUPTED_STEP && stopped);
    const config = { configurable: { thread_id: `thread-${index}` } };
    return { saver, graph, config, outcome: graph.invoke({ done: [] }, config).catch((error) => error) };
  });
  for (const { graph, config } of runs) {
    await until(async () => (await graph.getState(config)).values.done?.length === INTERRUPTED_STEP - 1);
  }
  console.log("waiting");
  const lost = runs[savers.indexOf(await killed)];
  const others = runs.filter((run) => run !== lost);

  // The run that has lost its connection is resumed at another node, and repeats no step that has a checkpoint.
  assert.match((await lost.outcome).message, /closed/);
  const executed = [];
  const resumed = compile(others[0].saver, (step) => executed.push(step));
  await resumed.invoke(null, lost.config);
  assert.deepEqual(executed, STEPS.slice(INTERRUPTED_STEP - 1));
  await assertComplete(resumed, lost.config);

  // The other runs see no error.
  for (const { saver, graph, config, outcome } of others) {
    assert.deepEqual(await outcome, { done: STEPS });
    await assertComplete(graph, config);
    await saver.end();
  }
}

main(process.argv.slice(2));
