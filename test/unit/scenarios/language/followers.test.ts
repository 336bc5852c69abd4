import { expect, it } from 'vitest';
import { simulateSteps } from '../simulate-steps.ts';

/** Returns the targets of each fault. n1 leads, and n2 and n3 follow. */
async function listTargets(...steps: string[]): Promise<string[]> {
  const { failure, events } = await simulateSteps(...steps);
  expect(failure).toBeNull();
  return events.flatMap((event) => (event.kind === 'fault-started' ? event.targets.join(' ') : []));
}

it.each([
  ['kill: 2 followers', ['n2', 'n3']],
  ['pause: 1 follower', ['n2']],
  ['pause: 1 followers', ['n2']],
  ['slowDisk: { node: 2 followers, write: 5ms }', ['n2', 'n3']],
  ['isolate: 1 follower', ['n2>n1 n2>n3 n1>n2 n3>n2']],
  ['delay: { on: leader>2 followers, by: 5ms }', ['n1>n2 n1>n3']],
  ['delay: { on: to 2 followers, by: 5ms }', ['n1>n2 n1>n3 n2>n3 n3>n2']],
  ['partition: { groups: [[1 follower], [leader, n2]] }', ['n3>n1 n3>n2 n1>n3 n2>n3']],
  ['partition: { oneWay: { from: 1 follower, to: 1 follower } }', ['n2>n3']],
])('chooses different followers for %s', async (step, targets) => {
  expect(await listTargets(step)).toEqual(targets);
});

it.each([
  ['slowDisk: { node: follower, write: 5ms }', ['n2', 'n3']],
  ['clockFreeze: 1 follower', ['n2', 'n3']],
  ['delay: { on: to follower, by: 5ms }', ['n1>n2 n3>n2', 'n1>n3 n2>n3']],
  ['loss: { on: leader>1 follower, share: 5% }', ['n1>n2', 'n1>n3']],
])('chooses another follower for a second %s', async (step, targets) => {
  expect(await listTargets(step, step)).toEqual(targets);
});

it('keeps the first follower for a fault that does not conflict, or that may be rejected', async () => {
  const slow = 'slowDisk: { node: follower, write: 5ms }';
  expect(await listTargets(slow, 'clockFreeze: follower', `${slow}, refused: allowed`)).toEqual(['n2', 'n2']);
});

it.each([
  ['kill: 0 followers', 'restart: killed'],
  ['pause: 0 followers', 'resume: paused'],
  ['isolate: 0 followers, as: cut', 'heal: cut'],
  ['delay: { on: to 0 followers, by: 5ms }, for: 1s', 'heal: all'],
  ['repeat: { times: 0, steps: [{ kill: follower }] }', 'heal: all'],
])('injects nothing for %s, but marks its time', async (...steps) => {
  const { failure, events } = await simulateSteps(...steps);
  expect(failure).toBeNull();
  expect(events.filter(({ kind }) => kind === 'fault-started')).toEqual([]);
  expect(events).toContainEqual(expect.objectContaining({ command: { kind: 'zero-fault' } }));
});

it.each([
  ['kill: n2', 'pause: 2 followers', 'the cluster has 1 running follower.'],
  [
    'isolate: n2',
    'isolate: 2 followers',
    'the cluster has 2 running followers, of which 1 already has this fault.',
  ],
])('says that too few followers are left after %s', async (first, second, reason) => {
  expect((await simulateSteps(first, second)).failure).toContain(`Cannot choose 2 followers: ${reason}`);
});

it('rejects more followers than the cluster can have before the run', async () => {
  await expect(simulateSteps('kill: 3 followers')).rejects.toThrow(
    'cannot choose 3 followers in a cluster of 3; choose at most 2, or add nodes',
  );
});
