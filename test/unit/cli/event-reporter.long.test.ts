import { beforeEach, expect, it, vi } from 'vitest';
import { EventReporter } from '../../../src-main/cli/run/event-reporter.ts';
import { listEvents } from '../../outages/simulate-scenario.ts';

let lines: string[];
beforeEach(() => {
  lines = [];
  const spy = vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    if (String(text).endsWith('\n')) lines.push(String(text).trim());
    return true;
  });
  return () => spy.mockRestore();
});

async function report(steps: object[], reporter = new EventReporter('raft')): Promise<void> {
  const scenario = {
    cluster: { nodes: 3, profile: 'raft-paper' },
    steps: [...steps, { after: '1s', end: 'run' }],
  };
  for (const event of await listEvents(scenario, 1)) reporter.report(event);
}

const CRASH = [
  { after: '1s', kill: 'leader' },
  { after: '1s', restart: 'killed' },
];
const CRASHES = Array.from({ length: 10 }, () => CRASH).flat();

it('prints each fault with its time, and each leader without one', async () => {
  await report(CRASH);
  expect(lines.map((line) => line.replaceAll(/\d/g, '0'))).toEqual([
    'n0 is the leader of term 0.',
    '0.00 s  n0 was killed.',
    'n0 is the leader of term 0.',
    '0.00 s  n0 was restarted.',
  ]);
});

it('does not say that a paused node resumed when it was killed', async () => {
  await report([{ pause: 'n1' }, { kill: 'n1' }]);
  expect(lines.flatMap((line) => /was \w+/.exec(line) ?? [])).toEqual(['was paused', 'was killed']);
});

it('limits the lines of a long run, and says so', async () => {
  await report(CRASHES);
  expect(lines.length).toBeLessThanOrEqual(20);
  expect(lines.at(-1)).toContain('later faults');
});

it('prints every fault with --details', async () => {
  await report(CRASHES, new EventReporter('raft', true));
  expect(lines.filter((line) => line.includes('was killed'))).toHaveLength(10);
});

it('prints a fault that arrives during the shutdown, but no leader', async () => {
  const reporter = new EventReporter('raft');
  reporter.listeners.onStopping();
  await report([{ kill: 'leader' }], reporter);
  expect(lines).toEqual([expect.stringContaining('was killed')]);
});

it('reports a restart that fails', async () => {
  await report([{ wipedDisk: 'n2' }, { restart: 'n2', refused: 'allowed' }]);
  expect(lines.filter((line) => line.includes('n2')).at(-1)).toContain('n2 exited with an error');
});
