// bee-queue runs a job at one node, and reports its result at another.
const assert = require('assert');
const { once } = require('events');
const Queue = require('bee-queue');

async function main() {
  const [producer, worker] = process.argv.slice(2, 4).map((url) => new Queue('jobs', { redis: { url } }));
  await producer.ready();
  worker.process(async (job) => job.data.number * 2);
  const succeeded = once(producer, 'job succeeded');
  const job = await producer.createJob({ number: 21 }).save();
  assert.deepStrictEqual(await succeeded, [job.id, 42]);
  await producer.createJob({}).delayUntil(Date.now() + 3600000).save();
  assert.strictEqual(await worker.checkStalledJobs(), 0);
  const health = await producer.checkHealth();
  assert.deepStrictEqual([health.succeeded, health.delayed], [1, 1]);
  process.exit(0);
}

main();
