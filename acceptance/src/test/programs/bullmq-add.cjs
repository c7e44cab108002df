// Leaves three waiting jobs in the BullMQ queue "mail".
const { Queue } = require("bullmq");

async function main() {
  const { hostname, port, pathname } = new URL(process.argv[2]);
  const queue = new Queue("mail", { connection: { host: hostname, port: Number(port), db: Number(pathname.slice(1)) } });
  for (const name of ["ada", "bob", "eve"]) {
    await queue.add("welcome", { to: `${name}@example.com`, text: "Hello! ".repeat(40), signature: "the end" });
  }
  await queue.close();
}

main();
