// A pool of node-postgres behind the plug: what a silent cut does without and with time-outs, and a lost COMMIT.
// By hand, with a PostgreSQL of your own on this computer that trusts the user postgres:
//
//     NODE_PATH=FOLDER/node_modules node tests/bench/through-pool.mjs OUTAGE SERVER_PORT PLUG_PORT
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const [outage, serverPort, plugPort] = process.argv.slice(2);
if (!plugPort) {
  console.error('usage: through-pool.mjs OUTAGE SERVER_PORT PLUG_PORT');
  process.exit(2);
}
const pg = createRequire(import.meta.url)('pg');
const login = { host: '127.0.0.1', user: 'postgres', database: 'postgres' };
const plug = spawn(outage, ['serve', '--through', `db=127.0.0.1:${serverPort}`, '--port', plugPort, '--plain'],
                   { stdio: ['pipe', 'pipe', 'inherit'], env: { ...process.env, LC_ALL: 'en_US.UTF-8' } });
const lines = createInterface({ input: plug.stdout });
lines.on('line', (line) => line.startsWith('  :') || console.log(`    plug> ${line.trim()}`));
await once(lines, 'line');

async function type(command) {
  plug.stdin.write(`${command}\n`);
  await once(lines, 'line');
}

// Eight queries for a pool of four, sent right after the cut.
async function cut(title, options) {
  console.log(title);
  const pool = new pg.Pool({ ...login, port: plugPort, max: 4, ...options });
  pool.on('error', () => {});
  await Promise.all([1, 2, 3, 4].map(() => pool.query('select pg_sleep(0.05)')));
  await type('cut');
  const began = Date.now(), ends = new Map();
  const note = (what) => {
    const key = `${what} after ${Math.round((Date.now() - began) / 1000)} s`;
    ends.set(key, (ends.get(key) ?? 0) + 1);
  };
  const queries = Array.from({ length: 8 }, () =>
    pool.query('select 1').then(() => note('answered'), (error) => note(`"${error.message}"`)));
  await sleep(10000);
  const ended = [...ends.values()].reduce((a, b) => a + b, 0);
  console.log(`  10 s after the cut: ${8 - ended} of 8 queries hang, ${pool.waitingCount} of them in the pool's queue`);
  await type('status');
  await type('mend');
  await Promise.all(queries);
  for (const [what, count] of ends) console.log(`  ${count} x ${what}`);
  await pool.end();
}

async function lostCommit() {
  console.log('A COMMIT whose answer is lost');
  const direct = new pg.Client({ ...login, port: serverPort });
  const app = new pg.Client({ ...login, port: plugPort, query_timeout: 2000 });
  const table = `through_orders_${process.pid}`;
  app.on('error', () => {});
  await Promise.all([direct.connect(), app.connect()]);
  await direct.query(`create table ${table} (id int)`);
  await app.query(`begin; insert into ${table} values (1)`);
  await type('lose');
  console.log(`  the app: ${await app.query('commit').then(() => 'committed', (error) => `"${error.message}"`)}`);
  console.log(`  rows in the table: ${(await direct.query(`select count(*) from ${table}`)).rows[0].count}`);
  await direct.query(`drop table ${table}`);
  await type('mend');
  await direct.end();
}

await cut('The defaults', {});
await cut('query_timeout 2 s, connectionTimeoutMillis 3 s', { query_timeout: 2000, connectionTimeoutMillis: 3000 });
await lostCommit();
plug.stdin.end();
