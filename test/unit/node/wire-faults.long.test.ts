import { afterEach, describe, expect, it } from 'vitest';
import { TaskScheduler } from '../../../src-main/node/faults/task-scheduler.ts';
import { ConnectionFaultInjector } from '../../../src-main/node/faults/wire-faults.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import type { TransportFault } from '../../../src-main/trace/model/faults/fault.ts';
import { linkReasons, open, pair, post, until, type TestNode } from './tcp-pair.ts';

const links = ['n1>n2'];
const stops: (() => void)[] = [];

afterEach(() => {
  for (const stop of stops.splice(0)) stop();
  for (const one of open.splice(0)) one.end('the test is over');
});

/** Returns a function that replaces the active transport faults on n2's side. */
function faultsOf(node: TestNode): (...faults: readonly TransportFault[]) => void {
  const nowNs = () => Math.round(performance.now() * 1e6);
  const times = new TaskScheduler(nowNs);
  stops.push(() => times.stop());
  const faults = new ConnectionFaultInjector('n2', node.network, {
    nowNs,
    at: (atNs, task) => times.at(atNs, task),
    random: () => createSeededRandom(5),
  });
  return (...acting) => faults.set(acting.map((fault, at) => ({ id: `f${at + 1}`, fault })));
}

/** Retries a send until it is accepted, as a replica would. */
async function insist(node: TestNode, seq: number): Promise<void> {
  await until(() => post(node, seq) === undefined);
}

describe('a corrupt frame', () => {
  it('is rejected and closes the connection with the fault as the reason, and a new connection works', async () => {
    const { n1, n2 } = await pair();
    const set = faultsOf(n2);
    set({ type: 'corrupt', links, share: 1 });
    await insist(n1, 1);
    await until(() => linkReasons(n2, 'down').length > 0);
    expect(linkReasons(n2, 'down')[0]).toMatch(
      /^inbound: a frame of \d+ bytes has a bad checksum: corrupt \(f1\)$/,
    );
    expect(n2.arrived).toEqual([]);
    set();
    await until(() => linkReasons(n1, 'up').length > 1);
    await insist(n1, 2);
    await until(() => n2.arrived.length > 0);
    expect(n2.arrived.map(({ seq }) => seq)).toEqual([2]);
  });

  it('occurs at the requested rate, and all other frames arrive intact', async () => {
    const { n1, n2 } = await pair();
    faultsOf(n2)({ type: 'corrupt', links, share: 0.3 });
    for (let seq = 1; seq <= 60; seq++) {
      const ups = linkReasons(n1, 'up').length;
      const downs = linkReasons(n2, 'down').length;
      await insist(n1, seq);
      const broke = () => linkReasons(n2, 'down').length > downs;
      await until(() => n2.arrived[n2.arrived.length - 1]?.seq === seq || broke());
      // Wait for the reconnection, because messages sent before then are lost.
      if (broke()) await until(() => linkReasons(n1, 'up').length > ups);
    }
    const down = linkReasons(n2, 'down').length;
    expect(down).toBeGreaterThan(8);
    expect(down).toBeLessThan(30);
    expect(n2.arrived.every(({ seq, message }) => (message.body as { seq: number }).seq === seq)).toBe(true);
  });
});

describe('a reset', () => {
  it('closes the connection repeatedly, and both sides record it', async () => {
    const { n1, n2 } = await pair();
    const set = faultsOf(n2);
    set({ type: 'reset', links, everyMs: 100 });
    const times = (of: typeof n1, reason: string): number =>
      linkReasons(of, 'down').filter((said) => said === reason).length;
    await until(() => times(n2, 'inbound: reset (f1)') > 1 && times(n1, 'ECONNRESET') > 1);
    set();
    await insist(n1, 9);
    await until(() => n2.arrived.some(({ seq }) => seq === 9));
  });
});

describe('a half-open connection', () => {
  it('accepts every message and delivers none, and the sender notices only when the fault ends', async () => {
    const { n1, n2 } = await pair();
    const set = faultsOf(n2);
    const before = linkReasons(n1, 'down');
    set({ type: 'half-open', links });
    for (let seq = 1; seq <= 20; seq++) expect(post(n1, seq)).toBeUndefined();
    // The other direction still works. Using it also lets time pass on both sides.
    for (let seq = 1; seq <= 20; seq++) {
      expect(post(n2, seq, 'n1', 'n2')).toBeUndefined();
      await until(() => n1.arrived.length === seq);
    }
    expect(n2.arrived).toEqual([]);
    expect(linkReasons(n1, 'down')).toEqual(before);
    set();
    await until(() => linkReasons(n1, 'down').length > before.length);
    expect(linkReasons(n2, 'down')).toContain('inbound: half-open connection reset: half-open (f1)');
    await insist(n1, 21);
    await until(() => n2.arrived.length > 0);
    expect(n2.arrived.map(({ seq }) => seq)).toEqual([21]);
  });
});

describe('slices', () => {
  it('deliver a few bytes at a time, in order and without loss', async () => {
    const { n1, n2 } = await pair();
    const set = faultsOf(n2);
    set({ type: 'slice', links, bytes: 10, gapMs: 2 });
    const began = performance.now();
    for (let seq = 1; seq <= 10; seq++) expect(post(n1, seq)).toBeUndefined();
    await until(() => n2.arrived.length === 10);
    // Ten frames of more than 40 bytes each, sent 10 bytes at a time, make at least 40 slices that are 2 ms
    // apart.
    expect(performance.now() - began).toBeGreaterThan(40 * 2 * 0.9);
    expect(n2.arrived.map(({ seq }) => seq)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    for (let seq = 11; seq <= 400; seq++) post(n1, seq);
    set();
    await until(() => n2.arrived.length === 400);
    expect(n2.arrived.map(({ seq }) => seq)).toEqual(Array.from({ length: 400 }, (_none, at) => at + 1));
  });
});

describe('a slow close', () => {
  it('is noticed only after the configured delay', async () => {
    const { n1, n2 } = await pair();
    faultsOf(n2)({ type: 'slow-close', links, ms: 150 });
    const began = performance.now();
    n1.network.end('it leaves');
    await until(() => linkReasons(n2, 'down').some((reason) => reason.startsWith('inbound')));
    expect(performance.now() - began).toBeGreaterThan(145);
  });
});
