// Bull runs plain, delayed and retried jobs at one node, and reports their results at another.
const assert = require('assert');
const Queue = require('bull');

async function main() {
  const [producer, worker] = process.argv.slice(2, 4).map((url) => new Queue('jobs', url));
  for (const queue of [producer, worker]) queue.on('error', assert.ifError);
  worker.process(async (job) => {
    await job.progress(50);
    if (job.attemptsMade + 1 < job.opts.attempts) throw new Error('this attempt fails');
    return job.data.number * 2;
  });
  for (const options of [{}, { delay: 50 }, { priority: 1 }, { attempts: 2 }, { attempts: 2, backoff: 50 }]) {
    const job = await producer.add({ number: 21 }, options);
    assert.strictEqual(await job.finished(), 42);
  }
  await producer.pause();
  await producer.resume();
  await (await producer.getJob(1)).remove();
  await producer.removeJobs('2*');
  assert.strictEqual((await producer.getJobCounts()).completed, 3);
  await producer.clean(0);
  await producer.obliterate();
  assert.strictEqual(await producer.getJob(5), null);
  process.exit(0);
}

main();
