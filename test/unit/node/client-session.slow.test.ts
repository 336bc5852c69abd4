import { describe, expect, it } from 'vitest';
import { Workload } from '../../../src-main/node/client/workload.ts';
import type { ClientCall } from '../../../src-main/node/node-messages.ts';
import { nodesOverTcp } from './answers-over-tcp.ts';
import { ok, put, redirect, type Script } from './scripted-answers.ts';

describe('A client session', () => {
  it('follows a redirection to the leader and goes there at once the next time', async () => {
    const { call, asked } = await nodesOverTcp({ n1: () => redirect('n2'), n2: () => ok(7) });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n2', index: 7, attempts: 2 });
    expect(await call('c1/2', put)).toMatchObject({ outcome: 'ok', attempts: 1 });
    expect(asked).toEqual(['c1/1 n1', 'c1/1 n2', 'c1/2 n2']);
  });

  it('sends and is answered more at once than fits into one frame', async () => {
    const value = 'x'.repeat(65_536);
    const { call } = await nodesOverTcp({ n1: () => ({ ...ok(), value }) });
    const calls = Array.from({ length: 200 }, (_, at) =>
      call(`c${at + 1}/1`, { call: 'put', key: 'k', value }),
    );
    const completions = await Promise.all(calls);
    expect(completions.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
    // Some operations must wait for the connection to drain. If they were sent one at a time, each would need
    // an extra attempt for every operation ahead of it.
    expect(Math.max(...completions.map(({ attempts }) => attempts))).toBeLessThan(20);
  });

  it('asks on, one operation at a time, while nobody leads, and sends the rest once somebody does', async () => {
    let refusals = 0;
    const script: Script = () => (++refusals > 4 ? ok() : redirect(null));
    const { call, asked } = await nodesOverTcp({ n1: script, n2: script });
    const ended = await Promise.all([1, 2, 3, 4, 5, 6].map((number) => call(`c${number}/1`, put)));
    expect(ended.map(({ outcome }) => outcome)).toEqual(Array.from({ length: 6 }, () => 'ok'));
    expect(asked.length).toBeLessThanOrEqual(4 + 6);
  });

  it('does not chase two nodes that name each other as leader without a pause', async () => {
    let rounds = 0;
    const { call, asked } = await nodesOverTcp({
      n1: () => (++rounds > 8 ? ok() : redirect('n2')),
      n2: () => redirect('n1'),
    });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok' });
    expect(asked.length).toBeLessThan(40);
  });

  it('ends an operation as unknown when the connection breaks after it was sent, and never repeats it', async () => {
    const { call, asked } = await nodesOverTcp({
      n1: () => 'death',
      n2: () => ok(),
    });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'unknown', node: 'n1' });
    expect(await call('c1/2', put)).toMatchObject({ outcome: 'ok', node: 'n2' });
    expect(asked.filter((one) => one.startsWith('c1/1'))).toEqual(['c1/1 n1']);
  });

  it('ends an operation as unknown when it was sent and no answer came in time, and asks others then', async () => {
    const { call } = await nodesOverTcp({ n1: () => 'silence', n2: () => ok() }, { timeoutMs: 150 });
    expect(await call('c1/1', put, 'n1')).toMatchObject({
      outcome: 'unknown',
      error: 'no answer from n1 within 150 ms',
    });
  });

  it('does not let a run that ends wait for a client that has as long as a person needs', async () => {
    const { call, session } = await nodesOverTcp({ n1: () => 'silence' }, { timeoutMs: 600_000 });
    const ended = call('c1/1', put, 'n1');
    await session.settled();
    expect(await ended).toMatchObject({
      outcome: 'unknown',
      error: 'no answer from n1 before the run ended',
    });
  });

  it('ends an operation as failed when there was nobody to take it', async () => {
    const { call, networks, session } = await nodesOverTcp({ n1: () => 'silence' }, { timeoutMs: 150 });
    networks.get('n1')?.end('killed');
    // Wait until the session notices the lost connection. An operation sent earlier would end as unknown.
    while (session.reachable > 0) await new Promise((resolve) => setTimeout(resolve, 5));
    const { outcome, error } = await call('c1/1', put);
    expect(outcome).toBe('fail');
    expect(error).toBe('no leader within 150 ms (no leader was found)');
  });

  it('says unknown when leadership was lost under an operation', async () => {
    const { call } = await nodesOverTcp({
      n1: () => ({ outcome: 'uncertain', reason: 'leadership was lost' }),
    });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'unknown', error: 'leadership was lost' });
  });

  it('asks only the node named for a stale read', async () => {
    const { call, asked } = await nodesOverTcp({
      n1: () => ok(),
      n2: () => ({ outcome: 'ok', value: 'on', index: 3 }),
    });
    const read: ClientCall = { call: 'get', key: 'lamp', stale: true };
    expect(await call('console/1', put, 'n1')).toMatchObject({ outcome: 'ok' });
    expect(await call('console/2', read, 'n2')).toMatchObject({ outcome: 'ok', value: 'on', node: 'n2' });
    expect(await call('console/3', read, 'n9')).toMatchObject({
      outcome: 'fail',
      error: 'no node n9 is known',
    });
    expect(asked).toEqual(['console/1 n1', 'console/2 n2']);
  });

  it('asks only the node named when a call says so, and shows what it refuses', async () => {
    const { call, asked, recorder } = await nodesOverTcp(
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

  it('records an invocation before the node can have seen it, and its end with the number of attempts', async () => {
    let flushedWhenAsked = 0;
    const { call, recorder } = await nodesOverTcp({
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

describe('A client session that may repeat what has no answer', () => {
  it('sends an operation again under its own id, to another node, when the connection breaks', async () => {
    const { call, asked } = await nodesOverTcp(
      {
        n1: () => 'death',
        n2: () => ok(4),
      },
      { retries: true },
    );
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n2', index: 4, attempts: 2 });
    expect(asked).toEqual(['c1/1 n1', 'c1/1 n2']);
  });

  it('sends it again when leadership was lost under it', async () => {
    let times = 0;
    const script: Script = () =>
      ++times === 1 ? { outcome: 'uncertain', reason: 'leadership was lost' } : ok(5);
    const { call } = await nodesOverTcp({ n1: script }, { retries: true });
    expect(await call('c1/1', put)).toMatchObject({ outcome: 'ok', index: 5, attempts: 2 });
  });

  it('does not wait for a paused leader until the time is over, but finds the next one', async () => {
    const followers: Script = () => (performance.now() < electedMs ? redirect('n1') : redirect('n3'));
    const { call, asked, session } = await nodesOverTcp(
      {
        n1: (request) => (request.operation === 'c1/1' ? ok(1) : 'silence'),
        n2: followers,
        n3: (request) => (performance.now() < electedMs ? followers(request) : ok(9)),
      },
      { retries: true, timeoutMs: 20_000 },
    );
    let electedMs = Infinity;
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', node: 'n1' });
    const startedMs = performance.now();
    electedMs = startedMs + 600;
    const ended = await Promise.all([2, 3, 4, 5, 6].map((number) => call(`c${number}/1`, put)));
    expect(ended.map(({ outcome, node }) => [outcome, node])).toEqual(ended.map(() => ['ok', 'n3']));
    expect(performance.now() - startedMs).toBeLessThan(5_000);
    // While the leader was unknown, only one operation at a time probed the nodes.
    expect(asked.length).toBeLessThan(150);
    expect(session.inFlight).toBe(0);
  });

  it('asks the same leader again when only the answer was lost', async () => {
    const { call, asked } = await nodesOverTcp(
      { n1: silentFor(1, () => ok(3)) },
      { retries: true, timeoutMs: 20_000 },
    );
    expect(await call('c1/1', put)).toMatchObject({ outcome: 'ok', index: 3, attempts: 2 });
    expect(asked).toEqual(['c1/1 n1', 'c1/1 n1']);
  });

  it('asks a leader again that answers others meanwhile', async () => {
    let lost = 0;
    const script: Script = ({ operation }) => (operation === 'c1/1' && ++lost === 1 ? 'silence' : ok());
    const { call, session, clock } = await nodesOverTcp(
      { n1: script, n2: () => redirect('n1') },
      { retries: true, timeoutMs: 20_000 },
    );
    const workload = new Workload(session, clock, Math.random, { firstNumber: 100 });
    workload.set({ clients: 2, keys: 3, valueBytes: 8, readRatio: 0 });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok' });
    expect(lost).toBe(2);
    workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await session.settled();
  });

  it('ends it as unknown, with the number of attempts, when nobody answers in its time', async () => {
    const { call, recorder } = await nodesOverTcp(
      { n1: () => 'silence', n2: () => 'silence' },
      { retries: true, timeoutMs: 900 },
    );
    const { outcome, error, attempts } = await call('c1/1', put, 'n1');
    expect(outcome).toBe('unknown');
    expect(error).toMatch(/^no answer from n\d within 900 ms, after \d+ attempts$/);
    expect(attempts).toBeGreaterThan(1);
    expect(recorder.of('complete')).toMatchObject([{ outcome: 'unknown', attempts }]);
  });

  it('never says failed of what was sent once and refused later', async () => {
    const { call } = await nodesOverTcp(
      { n1: () => 'silence', n2: () => redirect(null) },
      { retries: true, timeoutMs: 900 },
    );
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'unknown' });
  });

  it('tries again later what a leader refuses because it has too much to do', async () => {
    let refusals = 0;
    const leader: Script = () =>
      ++refusals <= 5 ? { outcome: 'refused', reason: 'too much is uncommitted' } : ok(8);
    const { call } = await nodesOverTcp({ n1: leader, n2: () => redirect('n1') }, { retries: true });
    expect(await call('c1/1', put, 'n1')).toMatchObject({ outcome: 'ok', index: 8 });
  });

  it('never repeats a stale read', async () => {
    const { call, asked } = await nodesOverTcp(
      { n1: () => 'silence', n2: () => ok() },
      { retries: true, timeoutMs: 700 },
    );
    const read: ClientCall = { call: 'get', key: 'lamp', stale: true };
    expect(await call('c1/1', read, 'n1')).toMatchObject({ outcome: 'unknown' });
    expect(asked).toEqual(['c1/1 n1']);
  });
});

describe('A client session that reads', () => {
  const get: ClientCall = { call: 'get', key: 'lamp' };

  it('reads as the cluster does unless the call says otherwise, and records how', async () => {
    const asked: string[] = [];
    const { call, recorder } = await nodesOverTcp(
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

  it('tries again what was refused', async () => {
    let times = 0;
    const script: Script = () => (++times <= 3 ? redirect(null) : ok(2));
    const { call } = await nodesOverTcp({ n1: script }, { reads: 'lease' });
    expect(await call('c1/1', get)).toMatchObject({ outcome: 'ok', attempts: 4 });
  });

  it('does not take a follower that serves a read for the leader', async () => {
    const { call, asked } = await nodesOverTcp(
      { n1: () => ok(), n2: ({ read }) => (read === 'log' ? redirect('n1') : ok()) },
      { reads: 'read-index' },
    );
    await call('c1/1', put, 'n1');
    await call('console/1', get, 'n2');
    await call('c1/2', put);
    expect(asked).toEqual(['c1/1 n1', 'console/1 n2', 'c1/2 n1']);
  });
});

describe('A client session whose address book changes', () => {
  it('connects to new nodes and forgets those that are gone', async () => {
    const { call, asked, session, members, networks } = await nodesOverTcp(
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

  it('sends elsewhere what was sent to a node that is gone', async () => {
    const { call, session, members, asked } = await nodesOverTcp(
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
  it('keeps one operation under way for each client, with values and ids that never repeat, until told to rest', async () => {
    let most = 0;
    let answered = 0;
    const { session, clock, recorder } = await nodesOverTcp({
      n1: () => {
        most = Math.max(most, session.inFlight);
        answered++;
        return ok();
      },
    });
    const workload = new Workload(session, clock, Math.random);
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

  it('of which more is due than its clients can call for tells how long each call has waited', async () => {
    const { session, clock, recorder } = await nodesOverTcp({ n1: () => ok() });
    const workload = new Workload(session, clock, Math.random);
    workload.set({ clients: 2, perSecond: 100_000, keys: 10, valueBytes: 10, readRatio: 0.5 });
    while (recorder.of('complete').length < 50) await new Promise((resolve) => setTimeout(resolve, 5));
    workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await session.settled();
    const waited = recorder.of('invoke').map(({ waitedNs }) => waitedNs ?? -1);
    expect(Math.min(...waited)).toBeGreaterThanOrEqual(0);
    expect(waited.at(-1)).toBeGreaterThan(1e5);
  });
});
