// The worker and the producer for BullMQ (see job_queues_test.py). ioredis retries by itself.
const fs = require('fs');
const readline = require('readline');
const { setTimeout: sleep } = require('timers/promises');
const { Queue, Worker } = require('bullmq');

const connection = { url: process.env.REDIS_URL };

async function run({ data: { number } }) {
  if (number === 0) {
    fs.writeFileSync('begun', '');
    while (!fs.existsSync('restarted')) await sleep(50);
  }
  fs.appendFileSync('done', `${number} ${process.env.WORKER}\n`);
}

async function produce() {
  const queue = new Queue('jobs', { connection });
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const number = Number(line);
    await queue.add('run', { number }, [{}, { delay: 10 }, { priority: 1 }][number % 3]);
  }
  await queue.close();
}

if (process.env.WORKER) new Worker('jobs', run, { connection });
else produce();
