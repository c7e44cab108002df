// Arguments: Redis URLs. The first two are used, one for each Socket.IO server.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { createServer } = require("node:http");
const { createAdapter, createShardedAdapter } = require("@socket.io/redis-adapter");
const { createClient } = require("redis");
const { Server } = require("socket.io");
const { io: connect } = require("socket.io-client");

const BROADCASTS = 100;
const TIMEOUT_MILLIS = 30_000;

/** Starts a server with one connected user, who is in the room that has the user's name. */
async function start(url, adapter, name) {
  const publisher = await createClient({ url }).connect();
  const subscriber = await publisher.duplicate().connect();
  const http = createServer().listen(0, "127.0.0.1");
  await once(http, "listening");
  const server = new Server(http, { adapter: adapter(publisher, subscriber, { requestsTimeout: TIMEOUT_MILLIS }) });
  const user = connect(`http://127.0.0.1:${http.address().port}`, { transports: ["websocket"] });
  const [[socket]] = await Promise.all([once(server, "connection"), once(user, "connect")]);
  socket.join(name);
  // The adapter does not wait for its subscriptions. They are confirmed before this reply.
  await subscriber.ping();
  const received = [];
  user.on("news", (news) => received.push(news));
  user.on("name", (answer) => answer(name));
  return { server, user, received, clients: [publisher, subscriber] };
}

async function stop({ server, user, clients }) {
  user.close();
  await server.close();
  await Promise.all(clients.map((client) => client.close()));
}

async function check(urls, adapter) {
  const [one, other] = await Promise.all([start(urls[0], adapter, "one"), start(urls[1], adapter, "other")]);

  const news = Array.from({ length: BROADCASTS }, (_, index) => index);
  news.forEach((each) => one.server.emit("news", each));
  const names = await one.server.timeout(TIMEOUT_MILLIS).emitWithAck("name");
  assert.deepEqual(names.sort(), ["one", "other"]);
  assert.deepEqual(other.received, news);
  // The sharded adapter sends the question to its own users at once, but news only after SPUBLISH has replied.
  while (one.received.length < BROADCASTS) await once(one.user, "news");
  assert.deepEqual(one.received, news);

  const arrival = once(one.user, "news");
  other.server.to("one").emit("news", "for one room");
  assert.deepEqual(await arrival, ["for one room"]);

  const sockets = await other.server.fetchSockets();
  assert.deepEqual(sockets.map((socket) => socket.id).sort(), [one.user.id, other.user.id].sort());
  assert.deepEqual(other.received, news);
  await Promise.all([one, other].map(stop));
}

async function main(urls) {
  await check(urls, createAdapter);
  await check(urls, createShardedAdapter);
  // The adapter keeps the timers of answered requests until they expire.
  process.exit(0);
}

main(process.argv.slice(2));
