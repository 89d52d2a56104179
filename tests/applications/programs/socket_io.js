// Three Socket.IO servers use one node each, and have one client each. The first server keeps
// broadcasting while its node is restarted.
const assert = require('assert');
const { once } = require('events');
const fs = require('fs');
const http = require('http');
const { setTimeout: sleep } = require('timers/promises');
const { createAdapter } = require('@socket.io/redis-adapter');
const { Redis } = require('ioredis');
const { Server } = require('socket.io');
const { io: connect } = require('socket.io-client');

async function start(url, index) {
  const listener = http.createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const server = new Server(listener, { adapter: createAdapter(new Redis(url), new Redis(url)) });
  const client = connect(`http://127.0.0.1:${listener.address().port}`);
  const received = [];
  client.on('number', (number) => received.push(number));
  client.on('who', (answer) => answer(index));
  await once(client, 'connect');
  return { server, received };
}

async function checkThatAllReachAll(sites) {
  for (const { server } of sites) {
    while ((await server.of('/').adapter.serverCount()) !== 3) await sleep(50);
    assert.strictEqual((await server.fetchSockets()).length, 3);
    assert.deepStrictEqual((await server.timeout(30000).emitWithAck('who')).sort(), [0, 1, 2]);
  }
}

async function main() {
  const sites = await Promise.all(process.argv.slice(2).map(start));
  await checkThatAllReachAll(sites);
  fs.writeFileSync('begun', '');
  const sent = [];
  while (!fs.existsSync('restarted')) {
    sites[0].server.emit('number', sent.length);
    sent.push(sent.length);
    await sleep(10);
  }
  await checkThatAllReachAll(sites);
  for (const { received } of sites) assert.deepStrictEqual(received, sent);
  process.exit(0);
}

main();
