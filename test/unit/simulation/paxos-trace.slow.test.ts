import { expect, it } from 'vitest';
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import { getBallotProposer } from '../../../src-main/consensus/paxos/ballots.ts';
import { toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import { generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { AvailabilityTracker } from '../../../src-main/trace/model/elections/availability-tracker.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../src-main/trace/model/state/reducer.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { sized } from '../../support/full-size.ts';

const SEEDS = Array.from({ length: sized(20, 60) }, (_, at) => at + 1);

/** Runs a random schedule without its final phase, which checks liveness after all faults are healed. */
function run(seed: number): { readonly simulation: Simulation; readonly events: readonly TraceEvent[] } {
  const events: TraceEvent[] = [];
  const schedule = generateSchedule(seed, { protocol: 'paxos' });
  const simulation = new Simulation(
    schedule,
    toJournalListener((event) => events.push(event)),
    (_node, error) => {
      throw error instanceof Error ? error : new Error(String(error));
    },
  );
  simulation.start();
  while (simulation.timeline.next(schedule.untilNs));
  return { simulation, events };
}

it('replaying the events of a Paxos run reproduces the state of its replicas, including gaps and ballots', () => {
  let compared = 0;
  for (const seed of SEEDS) {
    const { simulation, events } = run(seed);
    const state = events.reduce(reduceClusterState, createInitialClusterState([]));
    for (const { id, status } of simulation.nodes.values()) {
      if (status === undefined) continue;
      const folded = state.nodes.find((node) => node.id === id);
      const { runs, commitIndex, appliedIndex, lastIndex, term, leader } = status;
      expect({ seed, id, ...folded }).toMatchObject({
        seed,
        id,
        log: runs,
        commit: commitIndex,
        applied: appliedIndex,
        lastIndex,
        term,
        leader,
      });
      compared++;
    }
  }
  expect(compared).toBeGreaterThan(SEEDS.length);
});

it('all rules also hold if the events of a run are checked in trace order', () => {
  for (const seed of SEEDS) {
    const { simulation, events } = run(seed);
    const checks = createInvariantChecker({ facts: { protocol: 'paxos', ...simulation.options } });
    const byTime = [...events].sort(
      (one, other) =>
        one.atNs - other.atNs ||
        one.source.localeCompare(other.source) ||
        one.incarnation - other.incarnation ||
        one.seq - other.seq,
    );
    for (const event of byTime) checks.feed(event);
    checks.finish();
    expect(checks.reports.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  }
});

it('leader changes are detected as in Raft, with ballots instead of terms', () => {
  for (const seed of SEEDS) {
    const detector = new AvailabilityTracker();
    const leaders: [number, string][] = [];
    for (const event of run(seed).events) {
      detector.feed(event);
      if (event.kind === 'role' && event.to === 'leader') leaders.push([event.term, event.source]);
    }
    const told = detector.elections();
    // Sort by ballot, because a lower ballot can be won after a higher one.
    const byBallot = leaders.sort(([one], [other]) => one - other);
    expect(told.map(({ term, leader }) => [term, leader])).toEqual(byBallot);
    for (const { term, candidates, voters } of told) {
      expect(candidates).toContain(getBallotProposer(term));
      expect(voters).toContain(getBallotProposer(term));
    }
  }
});
