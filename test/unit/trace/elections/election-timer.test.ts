import { describe, expect, it } from 'vitest';
import { generateMixedSchedule } from '../../../../src-main/simulation/schedule/generate.ts';
import { readElectionTimer } from '../../../../src-main/trace/model/state/election-timer.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import type { Fault } from '../../../../src-main/trace/model/faults/fault.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../../src-main/trace/model/state/reducer.ts';
import { createFaultAction, MS, plainSchedule, runWithTrace } from '../../simulation/plain-schedule.ts';

const KILL = createFaultAction(900 * MS, { type: 'kill', node: '@0' }, 700 * MS);
/** Simulated events at one virtual time are stamped a few nanoseconds apart. */
const STAMP_NS = 1_000;

/** Calls `check` after each event, with a function that reads a node's timer at a given time. */
function replay(
  trace: readonly TraceEvent[],
  check: (event: TraceEvent, leftNs: (node: string, atNs: number) => number | undefined, at: number) => void,
): void {
  const state = createInitialClusterState([]);
  const leftNs = (id: string, atNs: number): number | undefined => {
    const node = state.nodes.find((one) => one.id === id);
    return node && readElectionTimer(node, state.faults, atNs)?.leftNs;
  };
  for (const [at, event] of trace.entries()) {
    reduceClusterState(state, event);
    check(event, leftNs, at);
  }
}

describe.each(['raft', 'paxos'] as const)('the election timer in %s', (protocol) => {
  const plain = plainSchedule({ nodes: 5, actions: [KILL] });
  const { options } = generateMixedSchedule(1, { protocol });
  const timers = { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 };
  const { trace } = runWithTrace(
    protocol === 'raft'
      ? plain
      : ({ ...plain, protocol, options: { ...options, ...timers } } as typeof plain),
  );

  it('agrees with the last recorded deadline at every event and between events', () => {
    const deadlines = new Map<string, number>();
    let compared = 0;
    replay(trace, (event, leftNs, at) => {
      if (event.kind === 'timer-armed' && event.timer === 'election')
        deadlines.set(event.source, event.deadlineNs);
      if (event.kind === 'role' && event.to === 'leader') deadlines.delete(event.source);
      if (event.kind === 'process-exited') deadlines.delete(event.node);
      for (const atNs of [event.atNs, Math.floor((event.atNs + (trace[at + 1] ?? event).atNs) / 2)]) {
        for (const node of plain.voters) {
          const deadlineNs = deadlines.get(node);
          const left = leftNs(node, atNs);
          // A pre-candidate that becomes a candidate discards its timer just before it arms a new one.
          if (left === 0 && event.source === node && event.kind !== 'timer-armed') continue;
          if (left !== (deadlineNs === undefined ? undefined : Math.max(0, deadlineNs - atNs)))
            expect.fail(`${node} has ${left} ns left at ${atNs}, but its deadline is ${deadlineNs}`);
          compared++;
        }
      }
    });
    expect(compared).toBeGreaterThan(10_000);
  });

  it('has run down on its own when it fires, and is empty when the candidacy begins', () => {
    let candidacies = 0;
    replay(trace, (event, leftNs, at) => {
      const next = trace[at + 1];
      if (next?.kind === 'timer-fired' && next.timer === 'election')
        expect(leftNs(next.source, next.atNs)).toBe(0);
      if (event.kind === 'timer-fired' && event.timer === 'election') expect(event.lateNs).toBeLessThan(MS);
      if (event.kind !== 'role' || event.to !== 'candidate') return;
      expect(leftNs(event.source, event.atNs)).toBe(0);
      candidacies++;
    });
    expect(candidacies).toBeGreaterThanOrEqual(2);
  });

  it('is reset by heartbeats, so it never runs down while the leader is healthy', () => {
    replay(trace, ({ atNs }, leftNs) => {
      if (atNs < 600 * MS || atNs >= 900 * MS) return;
      const running = plain.voters.flatMap((node) => leftNs(node, atNs) ?? []);
      expect(running).toHaveLength(4);
      expect(Math.min(...running)).toBeGreaterThan(80 * MS);
    });
  });

  it('is unknown in a trace that does not record the resets', () => {
    const older = trace.filter((event) => event.kind !== 'timer-armed' || event.routine !== true);
    replay(older, ({ source, atNs }, leftNs) => expect(leftNs(source, atNs)).toBeUndefined());
  });
});

it.each<Fault>([
  { type: 'clock-freeze', node: 'n1' },
  { type: 'clock-drift', node: 'n1', rate: 0.25 },
  { type: 'clock-drift', node: 'n1', rate: 1.5 },
  { type: 'clock-step', node: 'n1', byMs: 40 },
])('the election timer follows the node’s own clock under %j', (fault) => {
  const alone = createFaultAction(MS, { type: 'partition', links: ['n2>n1', 'n3>n1'] }, 5_000 * MS);
  const { trace } = runWithTrace(
    plainSchedule({ actions: [alone, createFaultAction(50 * MS, fault, 400 * MS)] }),
  );
  let fired = 0;
  replay(trace, (_, leftNs, at) => {
    const next = trace[at + 1];
    if (next?.kind !== 'timer-fired' || next.source !== 'n1') return;
    expect(leftNs('n1', next.atNs)).toBeLessThan(STAMP_NS);
    expect(leftNs('n1', next.atNs - MS)).toBeGreaterThan(0);
    fired++;
  });
  expect(fired).toBeGreaterThan(3);
});

it.each([
  { electionTimer: 'ticks' },
  { electionTimer: 'polling' },
  { electionTimer: 'ticks', blockingDisk: true },
] as const)('the election timer runs down exactly when it fires with %j', (options) => {
  const slow = { type: 'slow-disk', node: 'n1', write: { kind: 'fixed', ms: 700 } } as const;
  const alone = createFaultAction(MS, { type: 'partition', links: ['n2>n1', 'n3>n1'] }, 5_000 * MS);
  const actions = [alone, createFaultAction(MS, slow, 1_000 * MS), KILL];
  const { trace } = runWithTrace(plainSchedule({ nodes: 3, options, actions, untilMs: 4_000 }));
  let fired = 0;
  replay(trace, ({ source, kind }, leftNs, at) => {
    const next = trace[at + 1];
    if (next === undefined) return;
    // A timer that shows no time left must be about to fire, even during a long write.
    if (source !== 'n1' && kind !== 'timer-fired' && leftNs('n1', next.atNs - MS) === 0)
      expect.fail(`the timer of n1 has run down at ${next.atNs}, but has not fired`);
    if (next.kind !== 'timer-fired' || next.timer !== 'election') return;
    expect(leftNs(next.source, next.atNs)).toBeLessThan(STAMP_NS);
    expect(leftNs(next.source, next.atNs - MS)).toBeGreaterThan(0);
    fired++;
  });
  expect(fired).toBeGreaterThan(5);
});
