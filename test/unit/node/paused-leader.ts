import { expect } from 'vitest';
import { ok, put, redirect, type Script } from './scripted-answers.ts';
import { startScriptedNodes } from './scripted-tcp-nodes.ts';

/** Sends five writes while the leader n1 is silent. After 600 ms, n3 is the leader. Operations time out after 20 s. */
export async function writePastPausedLeader() {
  let electedMs = Infinity;
  const followers: Script = () => (performance.now() < electedMs ? redirect('n1') : redirect('n3'));
  const { call, asked, session } = await startScriptedNodes(
    {
      n1: (request) => (request.operation === 'c1/1' ? ok(1) : 'silence'),
      n2: followers,
      n3: (request) => (performance.now() < electedMs ? followers(request) : ok(9)),
    },
    { retries: true, timeoutMs: 20_000 },
  );
  expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n1' });
  electedMs = performance.now() + 600;
  const ended = await Promise.all([2, 3, 4, 5, 6].map((number) => call(`c${number}/1`, put)));
  return { ended, asked, session };
}
