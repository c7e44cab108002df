// LangGraph's validation suite for checkpointers. langgraph-validation.cjs runs it with Vitest.
const { RedisSaver } = require("@langchain/langgraph-checkpoint-redis");
const { validate } = require("@langchain/langgraph-checkpoint-validation");
require("./support.cjs");

validate({
  checkpointerName: "@langchain/langgraph-checkpoint-redis",
  createCheckpointer: () => RedisSaver.fromUrl(process.env.REDIS_URL),
  // Each checkpointer must start without checkpoints.
  async destroyCheckpointer(saver) {
    await saver.client.flushDb();
    await saver.end();
  },
});
