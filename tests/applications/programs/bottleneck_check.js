// Three limiters of Bottleneck, one at each node, together run only one task at a time.
const assert = require('assert');
const { setTimeout: sleep } = require('timers/promises');
const Bottleneck = require('bottleneck');

let running = 0;
async function task() {
  assert.strictEqual(++running, 1);
  await sleep(10);
  --running;
}

async function main() {
  const limiters = process.argv.slice(2).map(
    (url) => new Bottleneck({ id: 'api', maxConcurrent: 1, datastore: 'ioredis', clientOptions: url }));
  for (const limiter of limiters) limiter.on('error', assert.ifError);
  await Promise.all(limiters.flatMap((limiter) => [1, 2, 3].map(() => limiter.schedule(task))));
  assert.strictEqual(await limiters[0].done(), 9);
  process.exit(0);
}

main();
