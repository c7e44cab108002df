// Arguments: a client, and the addresses of the sentinels or of the cluster's nodes. See FailoverClients for the output.
const { setTimeout: sleep } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");
const { Cluster } = require("ioredis");
const { createCluster } = require("redis");

const [name, ...addresses] = process.argv.slice(2);
const nodes = addresses.map((address) => address.split(":")).map(([host, port]) => ({ host, port: Number(port) }));
const report = (error) => console.log(`error ${error.message}`);

const clients = {
  BullMQ() {
    const failover = { failoverDetector: true, sentinelCommandTimeout: 2000, sentinelReconnectStrategy: () => 1000 };
    const connection = { name: "mymaster", sentinels: nodes, ...failover };
    const queue = new Queue("jobs", { connection }).on("error", report);
    const options = { connection, concurrency: 4, lockDuration: 5000, stalledInterval: 2000, maxStalledCount: 100 };
    new Worker("jobs", async (job) => console.log(`done ${job.data}`), options).on("error", report);
    return (number) => queue.add("job", number);
  },
  ioredis: () => writer(new Cluster(nodes).on("error", report)),
  async "node-redis"() {
    return writer(await createCluster({ rootNodes: nodes.map((socket) => ({ socket })) }).on("error", report).connect());
  },
};

function writer(client) {
  return async (number) => {
    await client.set(`${name}:${number}`, String(number));
    console.log(`done ${await client.get(`${name}:${number}`)}`);
  };
}

async function main() {
  const send = await clients[name]();
  for (let number = 1; number <= 100_000; number++) {
    await send(number).then(() => console.log(`sent ${number}`), report);
    await sleep(50);
  }
}

main();
