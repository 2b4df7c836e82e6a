// Bull for tests/bench/jobs: adds the job of each line of its input, and is the worker, too.
const fs = require('fs');
const Queue = require('bull');

const { JOBS_FOLDER: folder, JOBS_PORT: port, JOBS_SENTINEL: sentinel } = process.env;
const address = { host: '127.0.0.1', port: +(sentinel || port) };
const queue = new Queue('jobs', {
  redis: sentinel ? { sentinels: [address], name: 'red' } : address,
  settings: { lockDuration: 6000, stalledInterval: 2000 },
});
const note = (file, number) => fs.appendFileSync(`${folder}/${file}`, `${number}\n`);

queue.on('error', (error) => console.error(error.message));
queue.process(async ({ data: { number } }) => {
  note('done', number);
  while (fs.existsSync(`${folder}/hold-${number}`)) await new Promise((go) => setTimeout(go, 100));
});
(async () => {
  for await (const line of require('readline').createInterface({ input: process.stdin })) {
    await queue.add({ number: +line }).then(() => note('added', line), (error) => console.error(error.message));
  }
})();
