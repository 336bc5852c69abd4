import { expect, it } from 'vitest';
import { createChecks } from '../../../src-main/checks/model/checks.ts';
import { proposerOf } from '../../../src-main/consensus/paxos/ballots.ts';
import { toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import { generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { ElectionDetector } from '../../../src-main/trace/model/elections.ts';
import { initialState, reduce } from '../../../src-main/trace/model/reducer.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

const SEEDS = Array.from({ length: 60 }, (_, at) => at + 1);

/** Runs a random schedule without the final liveness phase. */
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

it('the events of a run of Paxos fold into what its replicas hold, holes and ballots too', () => {
  let compared = 0;
  for (const seed of SEEDS) {
    const { simulation, events } = run(seed);
    const state = events.reduce(reduce, initialState([]));
    for (const { id, status } of simulation.nodes.values()) {
      if (status === undefined) continue;
      const folded = state.nodes.find((node) => node.id === id);
      const { runs, commitIndex, appliedIndex, lastIndex, term, leader } = status;
      expect({ seed, id, ...folded }).toMatchObject({
        ...{ seed, id, log: runs, commit: commitIndex, applied: appliedIndex, lastIndex, term, leader },
      });
      compared++;
    }
  }
  expect(compared).toBeGreaterThan(SEEDS.length);
});

it('the rules judge a recorded run in the order of its trace as they do while it goes on', () => {
  for (const seed of SEEDS) {
    const { simulation, events } = run(seed);
    const checks = createChecks({ facts: { protocol: 'paxos', ...simulation.options } });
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

it('tells of changes of leader as for Raft, a ballot in place of a term', () => {
  for (const seed of SEEDS) {
    const detector = new ElectionDetector();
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
      expect(candidates).toContain(proposerOf(term));
      expect(voters).toContain(proposerOf(term));
    }
  }
});
