/** A program for Maelstrom's protocol that makes the mistake named by its argument. Otherwise it keeps one local store. */
import { spawn } from 'node:child_process';
import { writeFileSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';

const [mistake] = process.argv.slice(2);
const values = new Map();
const format = (src, dest, body) => JSON.stringify({ src, dest, body });
const print = (text) => process.stdout.write(text);

/** What to write before the reply to a write, so that the reply proves that the lab has read it all. */
const floods = {
  burst: (id) => print(`${format(id, 'n3', { type: 'noise' })}\n`.repeat(9_000)),
  'flood-errors': () =>
    new Promise((resolve) => process.stderr.write(`${'e'.repeat(3_000)}\n`.repeat(8_000), resolve)),
  deaf: (id) => print(`${format(id, 'n3', 'x'.repeat(3_000))}\n`.repeat(3_000)),
};

const afterInit = {
  garbage: (id) =>
    print(`debug\n${format(id, 'n1', {})}${format(id, 'n1', {})}\n[1]\n${format(id, 'nobody', {})}\n`),
  'long-line': () => print(`${'x'.repeat(5_000_000)}\n`),
  deaf: (id) => id === 'n3' && process.stdin.pause(),
  children: () => spawn('sh', ['-c', 'sleep 600 & wait'], { stdio: 'ignore' }),
  // These floods end by themselves, in case the lab does not stop them.
  'flood-lines': (id) => id === 'n2' && print('\n'.repeat(40_000)),
  'flood-children': (id) =>
    id === 'n2' && spawn('sh', ['-c', 'for i in $(seq 220); do sleep 30 & done; wait'], { stdio: 'ignore' }),
  'flood-threads': (id) => {
    const script = 'fs.stat(".", () => setTimeout(() => {}, 30_000))';
    const options = { env: { UV_THREADPOOL_SIZE: '1024' }, stdio: 'ignore' };
    if (id === 'n2')
      for (let child = 1; child <= 2; child++) spawn(process.execPath, ['-e', script], options);
  },
  'large-numbers': (id) => {
    const [one, next] = ['9223372036854775806', '9223372036854775807'].map(JSON.rawJSON);
    const requests = [
      { type: 'write', key: one, value: [one, JSON.rawJSON('1.0')], msg_id: 1 },
      { type: 'read', key: one, msg_id: next },
      { type: 'read', key: next, msg_id: 3 },
      { type: 'cas', key: one, from: [next, 1], to: 0, msg_id: 4 },
      { type: 'cas', key: one, from: [one, 1], to: 0, msg_id: 5 },
    ];
    if (id === 'n1') for (const body of requests) print(`${format(id, 'lin-kv', body)}\n`);
  },
  'tell-environment': () =>
    writeFileSync('environment.json', JSON.stringify({ ...process.env, cwd: process.cwd() })),
};

if (mistake === 'crash') {
  for (let line = 1; line <= 25; line++) writeSync(2, `line ${line}\u001b[31m\n`);
  process.exit(7);
}

// The lab's clients then try to connect before the nodes are ready.
if (mistake === 'slow-start') await new Promise((resolve) => setTimeout(resolve, 700));

setInterval(() => undefined, 1_000);
createInterface(process.stdin).on('line', async (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = (fields) =>
    format(dest, src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  if (src === 'lin-kv') console.error(line);
  if (!src.startsWith('c') || mistake === 'no-flush') return;
  if (mistake === 'no-newline') return print(reply());
  if (body.type === 'init') {
    print(`${reply()}\n`);
    afterInit[mistake]?.(dest);
  } else if (mistake === 'exit-on-echo' && body.type === 'echo') process.exit(4);
  else if (mistake === 'exit-later' && dest === 'n2' && body.type === 'write') process.exit(3);
  else if (mistake === 'wrong-type') print(`${reply({ type: 'ok' })}\n`);
  else if (mistake === 'large-numbers' && body.type === 'read')
    print(`${reply({ value: JSON.rawJSON('18446744073709551615') })}\n`);
  // The final reads ask every node, but only the one that took the write has the value.
  else if (body.type === 'read' && mistake in floods && !values.has(body.key))
    print(`${reply({ type: 'error', code: 11 })}\n`);
  else {
    if (body.type === 'write') await floods[mistake]?.(dest);
    if (body.type === 'write') values.set(body.key, body.value);
    print(`${reply({ value: values.get(body.key) })}\n`);
  }
});
