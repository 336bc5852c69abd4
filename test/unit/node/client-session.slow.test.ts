import { describe, expect, it } from 'vitest';
import { Workload } from '../../../src-main/node/client/workload.ts';
import type { ClientCall } from '../../../src-main/node/node-messages.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { writePastPausedLeader } from './paused-leader.ts';
import { startScriptedNodes } from './scripted-tcp-nodes.ts';
import { ok, put, redirect, type Script } from './scripted-answers.ts';

describe('A client session', () => {
  it('follows a redirect to the leader and sends the next operation there directly', async () => {
    const { call, asked } = await startScriptedNodes({ n1: () => redirect('n2'), n2: () => ok(7) });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n2', index: 7, attempts: 2 });
    expect(await call('c1/2', put)).toMatchObject({ outcome: 'ok', attempts: 1 });
    expect(asked).toEqual(['c1/1 n1', 'c1/1 n2', 'c1/2 n2']);
  });

  it('handles more concurrent requests and replies than fit into one frame', async () => {
    const value = 'x'.repeat(65_536);
    const { call } = await startScriptedNodes({ n1: () => ({ ...ok(), value }) });
    const calls = Array.from({ length: 200 }, (_, at) =>
      call(`c${at + 1}/1`, { call: 'put', key: 'k', value }),
    );
    const completions = await Promise.all(calls);
    expect(completions.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
    // Some operations must wait for the connection's send buffer to drain. If they were then sent one at a
    // time, each would need an extra attempt for every operation ahead of it.
    expect(Math.max(...completions.map(({ attempts }) => attempts))).toBeLessThan(20);
  });

  it('probes with one operation at a time while there is no leader, and sends the rest once there is one', async () => {
    let refusals = 0;
    const script: Script = () => (++refusals > 4 ? ok() : redirect(null));
    const { call, asked } = await startScriptedNodes({ n1: script, n2: script });
    const ended = await Promise.all([1, 2, 3, 4, 5, 6].map((number) => call(`c${number}/1`, put)));
    expect(ended.map(({ outcome }) => outcome)).toEqual(Array.from({ length: 6 }, () => 'ok'));
    expect(asked.length).toBeLessThanOrEqual(4 + 6);
  });

  it('backs off if two nodes redirect to each other', async () => {
    let rounds = 0;
    const { call, asked } = await startScriptedNodes({
      n1: () => (++rounds > 8 ? ok() : redirect('n2')),
      n2: () => redirect('n1'),
    });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok' });
    expect(asked.length).toBeLessThan(40);
  });

  it('reports an operation as unknown and does not retry it if the connection is lost after sending', async () => {
    const { call, asked } = await startScriptedNodes({
      n1: () => 'death',
      n2: () => ok(),
    });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'unknown', node: 'n1' });
    expect(await call('c1/2', put)).toMatchObject({ outcome: 'ok', node: 'n2' });
    expect(asked.filter((one) => one.startsWith('c1/1'))).toEqual(['c1/1 n1']);
  });

  it('reports an operation as unknown if no reply arrives in time', async () => {
    const { call } = await startScriptedNodes({ n1: () => 'silence', n2: () => ok() }, { timeoutMs: 150 });
    expect(await call('c1/1', put, 'n1')).toMatchObject({
      outcome: 'unknown',
      error: 'no reply from n1 within 150 ms',
    });
  });

  it('does not delay the end of a run for a client with a very long timeout', async () => {
    const { call, session } = await startScriptedNodes({ n1: () => 'silence' }, { timeoutMs: 600_000 });
    const ended = call('c1/1', put, 'n1');
    await session.settled();
    expect(await ended).toMatchObject({
      outcome: 'unknown',
      error: 'no reply from n1 before the run ended',
    });
  });

  it('reports an operation as failed if no node is reachable', async () => {
    const { call, networks, session } = await startScriptedNodes({ n1: () => 'silence' }, { timeoutMs: 150 });
    networks.get('n1')?.end('killed');
    // Wait until the session notices the lost connection. An operation sent before then would have an unknown
    // outcome instead of failing.
    while (session.reachable > 0) await new Promise((resolve) => setTimeout(resolve, 5));
    const { outcome, error } = await call('c1/1', put);
    expect(outcome).toBe('fail');
    expect(error).toBe('no leader within 150 ms (no leader was found)');
  });

  it('reports an operation as unknown if the leader stepped down while it was in flight', async () => {
    const { call } = await startScriptedNodes({
      n1: () => ({ outcome: 'uncertain', reason: 'leadership was lost' }),
    });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'unknown', error: 'leadership was lost' });
  });

  it('sends a stale read only to the specified node', async () => {
    const { call, asked } = await startScriptedNodes({
      n1: () => ok(),
      n2: () => ({ outcome: 'ok', value: 'on', index: 3 }),
    });
    const read: ClientCall = { call: 'get', key: 'lamp', stale: true };
    expect(await call('console/1', put, 'n1')).toMatchObject({ outcome: 'ok' });
    expect(await call('console/2', read, 'n2')).toMatchObject({ outcome: 'ok', value: 'on', node: 'n2' });
    expect(await call('console/3', read, 'n9')).toMatchObject({
      outcome: 'fail',
      error: 'unknown node n9',
    });
    expect(asked).toEqual(['console/1 n1', 'console/2 n2']);
  });

  it('sends a call with `only` to the specified node alone, and reports its rejection', async () => {
    const { call, asked, recorder } = await startScriptedNodes(
      { n1: () => redirect('n2'), n2: () => ok(), n3: () => 'silence' },
      { retries: true, timeoutMs: 300 },
    );
    const only = { ...put, only: true };
    expect(await call('console/1', only, 'n1')).toMatchObject({ outcome: 'fail', error: 'n2 leads' });
    expect(await call('console/2', only, 'n2')).toMatchObject({ outcome: 'ok', node: 'n2' });
    expect(await call('console/3', only, 'n3')).toMatchObject({ outcome: 'unknown', node: 'n3' });
    expect(asked).toEqual(['console/1 n1', 'console/2 n2', 'console/3 n3']);
    expect(recorder.of('invoke')[0]).not.toHaveProperty('only');
  });

  it('records an invocation before the node can see it, and records the completion with the number of attempts', async () => {
    let flushedWhenAsked = 0;
    const { call, recorder } = await startScriptedNodes({
      n1: () => {
        flushedWhenAsked = recorder.flushed;
        return ok(2);
      },
    });
    await call('c1/1', put);
    expect(flushedWhenAsked).toBeGreaterThan(0);
    expect(recorder.of('invoke')).toMatchObject([
      { operation: 'c1/1', client: 'c1', call: 'put', key: 'lamp', value: 'on' },
    ]);
    expect(recorder.of('complete')).toMatchObject([
      { operation: 'c1/1', outcome: 'ok', index: 2, node: 'n1', attempts: 1, cause: 'n1/1/1' },
    ]);
  });
});

/** Ignores the first `requests` requests, then follows `script`. */
function silentFor(requests: number, script: Script): Script {
  let heard = 0;
  return (request) => (++heard <= requests ? 'silence' : script(request));
}

describe('A client session with retries', () => {
  it('retries an operation with the same id on another node if the connection is lost', async () => {
    const { call, asked } = await startScriptedNodes(
      {
        n1: () => 'death',
        n2: () => ok(4),
      },
      { retries: true },
    );
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n2', index: 4, attempts: 2 });
    expect(asked).toEqual(['c1/1 n1', 'c1/1 n2']);
  });

  it('retries an operation if the leader stepped down while it was in flight', async () => {
    let times = 0;
    const script: Script = () =>
      ++times === 1 ? { outcome: 'uncertain', reason: 'leadership was lost' } : ok(5);
    const { call } = await startScriptedNodes({ n1: script }, { retries: true });
    expect(await call('c1/1', put)).toMatchObject({ outcome: 'ok', index: 5, attempts: 2 });
  });

  it('finds the new leader instead of waiting for a paused one until the timeout', async () => {
    const { ended, asked, session } = await writePastPausedLeader();
    expect(ended.map(({ outcome, node }) => [outcome, node])).toEqual(ended.map(() => ['ok', 'n3']));
    // While the leader was unknown, only one operation at a time probed the nodes.
    expect(asked.length).toBeLessThan(150);
    expect(session.inFlight).toBe(0);
  });

  it('retries on the same leader if only the reply was lost', async () => {
    const { call, asked } = await startScriptedNodes(
      { n1: silentFor(1, () => ok(3)) },
      { retries: true, timeoutMs: 20_000 },
    );
    expect(await call('c1/1', put)).toMatchObject({ outcome: 'ok', index: 3, attempts: 2 });
    expect(asked).toEqual(['c1/1 n1', 'c1/1 n1']);
  });

  it('retries on a leader that is still replying to other operations', async () => {
    let lost = 0;
    const script: Script = ({ operation }) => (operation === 'c1/1' && ++lost === 1 ? 'silence' : ok());
    const { call, session, clock } = await startScriptedNodes(
      { n1: script, n2: () => redirect('n1') },
      { retries: true, timeoutMs: 20_000 },
    );
    const workload = new Workload(session, clock, createSeededRandom(TEST_SEED), { firstNumber: 100 });
    workload.set({ clients: 2, keys: 3, valueBytes: 8, readRatio: 0 });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok' });
    expect(lost).toBe(2);
    workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await session.settled();
  });

  it('reports an operation as unknown, with the number of attempts, if no node replies in time', async () => {
    const { call, recorder } = await startScriptedNodes(
      { n1: () => 'silence', n2: () => 'silence' },
      { retries: true, timeoutMs: 900 },
    );
    const { outcome, error, attempts } = await call('c1/1', put, 'n1');
    expect(outcome).toBe('unknown');
    expect(error).toMatch(/^no reply from n\d within 900 ms, after \d+ attempts$/);
    expect(attempts).toBeGreaterThan(1);
    expect(recorder.of('complete')).toMatchObject([{ outcome: 'unknown', attempts }]);
  });

  it('never reports a failure if an earlier attempt went unanswered', async () => {
    const { call } = await startScriptedNodes(
      { n1: () => 'silence', n2: () => redirect(null) },
      { retries: true, timeoutMs: 900 },
    );
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'unknown' });
  });

  it('retries later if the leader rejects an operation because it is overloaded', async () => {
    let refusals = 0;
    const leader: Script = () =>
      ++refusals <= 5 ? { outcome: 'refused', reason: 'too much is uncommitted' } : ok(8);
    const { call } = await startScriptedNodes({ n1: leader, n2: () => redirect('n1') }, { retries: true });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', index: 8 });
  });

  it('never retries a stale read', async () => {
    const { call, asked } = await startScriptedNodes(
      { n1: () => 'silence', n2: () => ok() },
      { retries: true, timeoutMs: 700 },
    );
    const read: ClientCall = { call: 'get', key: 'lamp', stale: true };
    expect(await call('c1/1', read, 'n1')).toMatchObject({ outcome: 'unknown' });
    expect(asked).toEqual(['c1/1 n1']);
  });
});

describe('Reads in a client session', () => {
  const get: ClientCall = { call: 'get', key: 'lamp' };

  it('use the cluster’s read mode unless the call overrides it, and record the mode', async () => {
    const asked: string[] = [];
    const { call, recorder } = await startScriptedNodes(
      {
        n1: ({ read }) => {
          asked.push(read);
          return ok(4);
        },
      },
      { reads: 'read-index' },
    );
    await call('c1/1', get);
    await call('c1/2', { ...get, read: 'lease' });
    await call('c1/3', { ...get, read: 'log' });
    await call('c1/4', { ...get, stale: true });
    await call('c1/5', put);
    expect(asked).toEqual(['read-index', 'lease', 'log', 'stale', 'log']);
    expect(recorder.of('complete').map(({ read }) => read)).toEqual([
      'read-index',
      'lease',
      undefined,
      'stale',
      undefined,
    ]);
  });

  it('are retried after a rejection', async () => {
    let times = 0;
    const script: Script = () => (++times <= 3 ? redirect(null) : ok(2));
    const { call } = await startScriptedNodes({ n1: script }, { reads: 'lease' });
    expect(await call('c1/1', get)).toMatchObject({ outcome: 'ok', attempts: 4 });
  });

  it('do not mistake a follower that serves them for the leader', async () => {
    const { call, asked } = await startScriptedNodes(
      { n1: () => ok(), n2: ({ read }) => (read === 'log' ? redirect('n1') : ok()) },
      { reads: 'read-index' },
    );
    await call('c1/1', put, 'n1');
    await call('console/1', get, 'n2');
    await call('c1/2', put);
    expect(asked).toEqual(['c1/1 n1', 'console/1 n2', 'c1/2 n1']);
  });
});

describe('A client session whose node list changes', () => {
  it('connects to new nodes and forgets removed ones', async () => {
    const { call, asked, session, members, networks } = await startScriptedNodes(
      { n1: () => redirect('n2'), n2: () => ok(7) },
      { known: 1 },
    );
    session.readdress(members);
    expect(await call('c1/1', put)).toMatchObject({ outcome: 'ok', node: 'n2' });
    session.readdress(members.filter(({ id }) => id === 'n2'));
    expect(session.reachable).toBe(1);
    expect(await call('c1/2', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n2' });
    expect(asked.filter((one) => one.startsWith('c1/2'))).toEqual(['c1/2 n2']);
    expect(networks.size).toBe(2);
  });

  it('retries on another node if the original node is removed', async () => {
    const { call, session, members, asked } = await startScriptedNodes(
      { n1: () => 'silence', n2: () => ok(7) },
      { retries: true },
    );
    const ended = call('c1/1', put, 'n1');
    while (asked.length === 0) await new Promise((resolve) => setTimeout(resolve, 5));
    session.readdress(members.filter(({ id }) => id === 'n2'));
    expect(await ended).toMatchObject({ outcome: 'ok', node: 'n2', attempts: 2 });
  });
});

describe('A workload', () => {
  it('keeps one operation in flight per client, with unique values and ids, until it is stopped', async () => {
    let most = 0;
    let answered = 0;
    const { session, clock, recorder } = await startScriptedNodes({
      n1: () => {
        most = Math.max(most, session.inFlight);
        answered++;
        return ok();
      },
    });
    const workload = new Workload(session, clock, createSeededRandom(TEST_SEED));
    workload.set({ clients: 4, keys: 10, valueBytes: 40, readRatio: 0.2 });
    while (answered < 200) await new Promise((resolve) => setTimeout(resolve, 5));
    workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await session.settled();
    expect(most).toBe(4);
    const invoked = recorder.of('invoke');
    expect(new Set(invoked.map(({ operation }) => operation)).size).toBe(invoked.length);
    expect(new Set(invoked.map(({ client }) => client))).toEqual(new Set(['c1', 'c2', 'c3', 'c4']));
    const values = invoked.flatMap(({ value }) => (value === undefined ? [] : [value]));
    expect(new Set(values).size).toBe(values.length);
    expect(values.every((value) => value.length === 40)).toBe(true);
    expect(values.length).toBeLessThan(invoked.length);
  });

  it('records how long each operation waited if the clients cannot keep up with the rate', async () => {
    const { session, clock, recorder } = await startScriptedNodes({ n1: () => ok() });
    const workload = new Workload(session, clock, createSeededRandom(TEST_SEED));
    workload.set({ clients: 2, perSecond: 100_000, keys: 10, valueBytes: 10, readRatio: 0.5 });
    while (recorder.of('complete').length < 50) await new Promise((resolve) => setTimeout(resolve, 5));
    workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await session.settled();
    const waited = recorder.of('invoke').map(({ waitedNs }) => waitedNs ?? -1);
    expect(Math.min(...waited)).toBeGreaterThanOrEqual(0);
    expect(waited.at(-1)).toBeGreaterThan(1e5);
  });
});
