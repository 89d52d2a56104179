// usage: bulk_jobs.js URL LIBRARY. Adds, lists and removes 5,000 jobs with the bulk operations of a library.
const assert = require('assert');

const [url, library] = process.argv.slice(2);
const jobs = Array.from({ length: 5000 }, (_, number) => ({ name: 'run', queueName: 'jobs', data: { number } }));

const libraries = {
  async bullmq() {
    const queue = new (require('bullmq').Queue)('jobs', { connection: { url } });
    await queue.addBulk(jobs.map((job) => ({ ...job, opts: { delay: 3600000 } })));
    await queue.promoteJobs();
    assert.strictEqual((await queue.getWaiting()).length, jobs.length);
    await queue.drain();
    assert.strictEqual(await queue.count(), 0);
  },
  async bullmq_flow() {
    const { FlowProducer, Queue } = require('bullmq');
    await new FlowProducer({ connection: { url } }).add({ name: 'all', queueName: 'parents', children: jobs });
    const queue = new Queue('jobs', { connection: { url } });
    assert.strictEqual(await queue.count(), jobs.length);
    await queue.obliterate();
    assert.strictEqual(await queue.count(), 0);
  },
  async bull() {
    const queue = new (require('bull'))('jobs', url);
    await queue.addBulk(jobs);
    assert.strictEqual((await queue.getWaiting()).length, jobs.length);
    assert.strictEqual((await queue.clean(0, 'wait')).length, jobs.length);
  },
  async bee_queue() {
    const queue = new (require('bee-queue'))('jobs', { redis: { url } });
    assert.deepStrictEqual([...(await queue.saveAll(jobs.map((job) => queue.createJob(job.data)))).values()], []);
    assert.strictEqual((await queue.getJobs('waiting', { start: 0, end: jobs.length })).length, jobs.length);
    await queue.destroy();
  },
};

libraries[library]().then(() => process.exit(0));
