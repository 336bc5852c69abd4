/**
 * A member of the test system. It exchanges JSON lines on standard input and output, and pings its peers.
 * The first member holds the only copy of the data, and the others forward requests to it.
 */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const [id, ...all] = process.argv.slice(2);
const data = new Map<string, string>();
const send = (to: unknown, type: string, body: object): void =>
  console.log(JSON.stringify({ to, type, body }));

const grandchild = spawn('sleep', ['600'], { stdio: 'ignore' });
writeFileSync('about.json', JSON.stringify({ grandchild: grandchild.pid, env: Object.keys(process.env) }));
createInterface(process.stdin).on('line', (line) => {
  const { from, type, body } = JSON.parse(line) as {
    from: string;
    type: string;
    body: Record<string, string>;
  };
  const { operation, op, key = '', value = '' } = body;
  if (type === 'Reply') send('client', type, body);
  else if (type === 'Request' && id !== all[0]) send(all[0], type, body);
  else if (type === 'Request') {
    if (op === 'put') data.set(key, value);
    send(from, 'Reply', { operation, value: data.get(key) ?? null });
  }
});
setInterval(() => all.filter((peer) => peer !== id).forEach((peer) => send(peer, 'Ping', {})), 25);
