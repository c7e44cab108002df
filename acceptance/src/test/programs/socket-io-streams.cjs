// Arguments: Redis URLs. The first two are used, one for each Socket.IO server.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { createServer } = require("node:http");
const { setTimeout: sleep } = require("node:timers/promises");
const { createAdapter } = require("@socket.io/redis-streams-adapter");
const Redis = require("ioredis");
const { Server } = require("socket.io");
const { io: connect } = require("socket.io-client");

const BROADCASTS = 100;
const POLL_MILLIS = 20;

async function start(url) {
  const http = createServer().listen(0, "127.0.0.1");
  await once(http, "listening");
  const server = new Server(http, { adapter: createAdapter(new Redis(url)), connectionStateRecovery: {} });
  return { server, address: `http://127.0.0.1:${http.address().port}` };
}

async function until(condition) {
  while (!(await condition())) await sleep(POLL_MILLIS);
}

async function main(urls) {
  const [one, other] = await Promise.all(urls.slice(0, 2).map(start));
  const user = connect(other.address, { transports: ["websocket"], reconnection: false });
  const received = [];
  let isReading = false;
  user.on("probe", () => (isReading = true)).on("news", (news) => received.push(news));
  // The adapter does not tell when it has begun to read the stream.
  await until(() => one.server.emit("probe") && isReading);

  const news = Array.from({ length: 2 * BROADCASTS }, (_, index) => index);
  news.slice(0, BROADCASTS).forEach((each) => one.server.emit("news", each));
  await until(() => received.length >= BROADCASTS);
  await until(async () => (await one.server.of("/").adapter.serverCount()) === 2);
  assert.deepEqual((await one.server.fetchSockets()).map((socket) => socket.id), [user.id]);

  // A user who loses the connection gets the missed messages from the stream.
  const lost = once(other.server.of("/").sockets.get(user.id), "disconnect");
  user.io.engine.close();
  await lost;
  const witness = connect(other.address, { transports: ["websocket"], forceNew: true });
  await once(witness, "connect");
  news.slice(BROADCASTS).forEach((each) => one.server.emit("news", each));
  one.server.emit("end");
  await once(witness, "end");
  await once(user.connect(), "connect");
  assert.ok(user.recovered);
  await until(() => received.length >= news.length);
  assert.deepEqual(received, news);
  process.exit(0);
}

main(process.argv.slice(2));
