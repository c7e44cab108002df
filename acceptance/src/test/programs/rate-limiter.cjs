// Arguments: Redis URLs, one for each instance of the limiter.
const assert = require("node:assert/strict");
const Redis = require("ioredis");
const { RateLimiterRedis, RateLimiterRes } = require("rate-limiter-flexible");

const POINTS = 100;
const ATTEMPTS_PER_LIMITER = 75;
const DURATION_SECONDS = 600;

/** Resolves to the points that have been consumed, or to null if the limiter rejects the request. */
async function consume(limiter) {
  try {
    return (await limiter.consume("user")).consumedPoints;
  } catch (rejection) {
    assert.ok(rejection instanceof RateLimiterRes, rejection);
    assert.ok(rejection.msBeforeNext > 0);
    return null;
  }
}

async function main(urls) {
  const clients = urls.map((url) => new Redis(url));
  const limiters = clients.map(
    (storeClient) => new RateLimiterRedis({ storeClient, points: POINTS, duration: DURATION_SECONDS }),
  );
  const attempts = limiters.flatMap((limiter) => Array.from({ length: ATTEMPTS_PER_LIMITER }, () => consume(limiter)));
  const admitted = (await Promise.all(attempts)).filter((points) => points !== null).sort((a, b) => a - b);
  const eachPointOnce = Array.from({ length: POINTS }, (_, index) => index + 1);
  assert.deepEqual(admitted, eachPointOnce);

  const [one, other] = limiters;
  assert.equal((await one.get("user")).consumedPoints, attempts.length);
  assert.equal(await other.delete("user"), true);
  assert.equal(await consume(one), 1);
  await other.block("user", DURATION_SECONDS);
  assert.equal(await consume(one), null);
  await Promise.all(clients.map((client) => client.quit()));
}

main(process.argv.slice(2));
