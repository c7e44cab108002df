// Argument: the URL of an empty database. Runs checkpointer.spec.cjs.
const { spawnSync } = require("node:child_process");
const path = require("node:path");

const vitest = path.join(require.resolve("vitest/package.json"), "../vitest.mjs");
const options = ["--globals", "--no-cache", "--pool=threads", "--testTimeout=30000", "--hookTimeout=30000"];
const env = { ...process.env, REDIS_URL: process.argv[2], NO_COLOR: "1" };
const { status } = spawnSync(process.execPath, [vitest, "run", ...options], { cwd: __dirname, env, stdio: "inherit" });
process.exitCode = status ?? 1;
