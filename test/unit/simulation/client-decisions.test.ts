/**
 * Tests the timing of the client session's decisions, to the millisecond, and its connections in the
 * simulation.
 */
import { describe, expect, it } from 'vitest';
import { RandomChoices } from '../../../src-main/simulation/schedule/random-choices.ts';
import { RandomStreams } from '../../../src-main/simulation/engine/streams.ts';
import { ok, put, redirect, type ScriptedResponse, type SessionChanges } from '../node/scripted-answers.ts';
import { createVirtualNodes } from './scripted-virtual-nodes.ts';

/** The interval between probes while no leader is known. */
const PROBE_MS = 10;
const SWEEP_MS = 20;

const retrying: SessionChanges = {
  timeoutMs: 1000,
  retries: true,
  patience: { min: 100, max: 100, first: 100 },
};

describe('a session in virtual time', () => {
  it('follows three redirects immediately, then waits before the next attempt', () => {
    const { begin, run, asked } = createVirtualNodes({ n1: () => redirect('n2'), n2: () => redirect('n1') });
    begin('c1/1', put, 'n1');
    run(30);
    expect(asked.slice(0, 5)).toEqual([
      { what: 'c1/1 n1', atMs: 1 },
      { what: 'c1/1 n2', atMs: 3 },
      { what: 'c1/1 n1', atMs: 5 },
      { what: 'c1/1 n2', atMs: 7 },
      // The rejection arrives at 8 ms.
      { what: 'c1/1 n2', atMs: 9 + PROBE_MS },
    ]);
  });

  it('probes with one operation at a time while there is no leader, and sends all once there is one', () => {
    let leads = false;
    const { begin, run, asked } = createVirtualNodes({
      n1: () => (leads ? ok() : redirect(null)),
      n2: () => redirect(leads ? 'n1' : null),
    });
    const begun = [1, 2, 3, 4].map((client) => begin(`c${client}/1`, put));
    run(100);
    const pauses = asked.slice(1).map(({ atMs }, at) => atMs - (asked[at]?.atMs ?? 0));
    expect(pauses.length).toBeGreaterThan(5);
    expect(Math.min(...pauses)).toBeGreaterThanOrEqual(PROBE_MS);
    leads = true;
    run(100 + 2 * PROBE_MS + 6);
    expect(begun.map(({ ended }) => ended?.outcome)).toEqual(['ok', 'ok', 'ok', 'ok']);
  });

  it('retries on another node only after the retry timeout', () => {
    const { begin, run, asked } = createVirtualNodes({ n1: () => 'silence', n2: () => ok(3) }, retrying);
    const begun = begin('c1/1', put, 'n1');
    run(1000);
    expect(asked.map(({ what }) => what)).toEqual(['c1/1 n1', 'c1/1 n2']);
    expect(asked[1]?.atMs).toBeGreaterThan(100);
    expect(asked[1]?.atMs).toBeLessThanOrEqual(100 + SWEEP_MS + PROBE_MS + 1);
    expect(begun.ended).toMatchObject({ outcome: 'ok', node: 'n2', attempts: 2 });
  });

  it('abandons an operation at its timeout and sends no further requests', () => {
    const silence = (): ScriptedResponse => 'silence';
    const { begin, run, asked, timeline } = createVirtualNodes({ n1: silence, n2: silence }, retrying);
    const begun = begin('c1/1', put);
    run(3000);
    expect(begun.ended?.outcome).toBe('unknown');
    expect(begun.endedMs).toBeGreaterThanOrEqual(1000);
    expect(begun.endedMs).toBeLessThanOrEqual(1000 + SWEEP_MS);
    expect(asked.at(-1)?.atMs).toBeLessThanOrEqual((begun.endedMs ?? 0) + 1);
    // An idle session schedules no tasks.
    expect(timeline.next(Infinity)).toBe(false);
  });
});

describe('a connection to a simulated node', () => {
  it('delivers a reply that the node sent before it crashed', () => {
    const { begin, run, nodes } = createVirtualNodes({ n1: () => ok(2) });
    const begun = begin('c1/1', put, 'n1');
    run(1);
    nodes.get('n1')?.die();
    run(10);
    expect(begun.ended).toMatchObject({ outcome: 'ok', index: 2 });
  });

  it('does not deliver a request to the next incarnation of the node', () => {
    const { begin, run, nodes, asked } = createVirtualNodes({ n1: () => ok() });
    const begun = begin('c1/1', put, 'n1');
    run(0.5);
    nodes.get('n1')?.die();
    nodes.get('n1')?.begin();
    run(10);
    expect(asked).toEqual([]);
    expect(begun.ended).toMatchObject({ outcome: 'unknown', node: 'n1' });
    const next = begin('c1/2', put, 'n1');
    run(20);
    expect(next.ended?.outcome).toBe('ok');
  });

  it('delivers a request and its reply once, even if the links duplicate every message', () => {
    const links = { delayNs: { min: 1e6, max: 1e6 }, loss: 0, duplicate: 1, straggle: 0 };
    const { begin, run, asked } = createVirtualNodes({ n1: () => ok() }, {}, links);
    const begun = begin('c1/1', put, 'n1');
    run(100);
    expect(asked).toHaveLength(1);
    expect(begun.ended).toMatchObject({ outcome: 'ok', attempts: 1 });
  });
});

/**
 * Creates nodes that randomly accept or reject requests, crash and restart, on links that drop, duplicate and
 * delay messages.
 */
function atRandom(seed: number, retries: boolean) {
  const dice = new RandomChoices(new RandomStreams(seed).of('nodes'));
  /** The operations that a node has appended to its log. */
  const taken = new Set<string>();
  const nodes = ['n1', 'n2', 'n3'];
  const taking = dice.pick([0.02, 0.1, 0.4]);
  const script = ({ operation }: { operation: string }): ScriptedResponse => {
    const afterMs = dice.chance(0.3) ? dice.between(0, 200) : 0;
    if (!dice.chance(taking)) return { ...redirect(dice.pick([null, ...nodes])), afterMs };
    taken.add(operation);
    const uncertain = { outcome: 'uncertain', reason: 'leadership was lost' } as const;
    return dice.pick<ScriptedResponse>([{ ...ok(), afterMs }, { ...uncertain, afterMs }, 'silence', 'death']);
  };
  const links = { delayNs: { min: 1e6, max: 9e6 }, loss: dice.pick([0, 0.1]), duplicate: 0.5, straggle: 0.2 };
  const run = createVirtualNodes(
    Object.fromEntries(nodes.map((id) => [id, script])),
    { ...retrying, timeoutMs: dice.pick([60, 200, 600]), retries },
    links,
  );
  for (let atMs = 0; atMs < 4000; atMs += 50)
    run.timeline.at(atMs * 1e6, () => {
      const node = run.nodes.get(dice.pick(nodes));
      if (node?.alive === false) node.begin();
    });
  return { ...run, taken };
}

it.each([false, true])(
  'never reports fail for an accepted operation, or ok for one that no node accepted (retries: %s)',
  (retries) => {
    const outcomes = { ok: 0, fail: 0, unknown: 0 };
    for (let seed = 1; seed <= 600; seed++) {
      const { call, taken } = atRandom(seed, retries);
      for (let number = 1; number <= 6; number++) {
        const id = `c1/${number}`;
        const { outcome } = call(id, put);
        outcomes[outcome]++;
        if (outcome !== 'unknown') expect(taken.has(id), `${id} with seed ${seed}`).toBe(outcome === 'ok');
      }
    }
    expect(Math.min(...Object.values(outcomes))).toBeGreaterThan(100);
  },
);
