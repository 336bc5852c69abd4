import { expect, it } from 'vitest';
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import { getBallotProposer } from '../../../src-main/consensus/paxos/ballots.ts';
import { toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { AvailabilityTracker } from '../../../src-main/trace/model/elections/availability-tracker.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../src-main/trace/model/state/reducer.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { sized } from '../../support/full-size.ts';
import { listMixedSchedules, listStorms } from './sample-schedules.ts';

const SCHEDULES = [
  ...listMixedSchedules(sized(20, 60), { protocol: 'paxos' }),
  ...listStorms(sized(10, 30), { protocol: 'paxos' }),
];

/** Runs a random schedule without its final phase, which checks liveness after all faults are healed. */
function run(schedule: Schedule): {
  readonly simulation: Simulation;
  readonly events: readonly TraceEvent[];
} {
  const events: TraceEvent[] = [];
  const simulation = new Simulation(
    schedule,
    toJournalListener((event) => events.push(event)),
    (_node, error) => {
      throw error instanceof Error ? error : new Error(String(error));
    },
  );
  simulation.start();
  const { stable, untilNs } = schedule;
  while (simulation.timeline.next(stable === null ? untilNs : stable.atNs + stable.settleWithinNs));
  return { simulation, events };
}

it('replaying the events of a Paxos run reproduces the state of its replicas, including gaps and ballots', () => {
  let compared = 0;
  for (const schedule of SCHEDULES) {
    const { simulation, events } = run(schedule);
    const { seed } = schedule;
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
  expect(compared).toBeGreaterThan(SCHEDULES.length);
});

it('all rules also hold if the events of a run are checked in trace order', () => {
  for (const schedule of SCHEDULES) {
    const { simulation, events } = run(schedule);
    const checks = createInvariantChecker({
      facts: { protocol: 'paxos', ...simulation.options, quorums: simulation.quorums },
    });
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
  for (const schedule of SCHEDULES) {
    const detector = new AvailabilityTracker();
    const leaders: [number, string][] = [];
    for (const event of run(schedule).events) {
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
