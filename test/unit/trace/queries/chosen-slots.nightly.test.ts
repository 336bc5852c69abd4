/** Checks the chosen slots and counted acceptances in a Paxos trace against the acceptors' disk writes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getBallotProposer } from '../../../../src-main/consensus/paxos/ballots.ts';
import { runSchedule } from '../../../../src-main/simulation/run.ts';
import { generateMixedSchedule } from '../../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { openTrace, type TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import { sized } from '../../../support/full-size.ts';
import { sampleHeader } from '../sample-run.ts';

let folder: string;
let trace: TraceHandle;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'chosen-slots-'));
});
afterEach(() => {
  trace.close();
  rmSync(folder, { recursive: true });
});

/** Simulates a run, opens its trace, and returns its events in order. */
async function record(seed: number): Promise<TraceEvent[]> {
  const schedule = generateMixedSchedule(seed, { protocol: 'paxos' });
  const file = path.join(folder, 'run.qlab');
  const { options, voters } = schedule;
  await writeSimulatedTrace(schedule, file, { ...sampleHeader([...voters]), protocol: 'paxos', options });
  trace = openTrace(file);
  const events: TraceEvent[] = [];
  runSchedule(schedule, (event) => events.push(event));
  return events;
}

interface Run {
  readonly first: number;
  readonly last: number;
  readonly term: number;
  readonly ballot?: number;
}

interface Written {
  readonly node: string;
  readonly atNs: number;
  readonly runs: readonly Run[];
  /**
   * True if the write is known only because it was found on disk at a restart. The process may have exited
   * before recording it.
   */
  readonly isFound: boolean;
}

/**
 * Returns the disk writes of all nodes in order. Each contains what its node had accepted before the write
 * began.
 */
function writesOf(events: readonly TraceEvent[]): Written[] {
  const writes: Written[] = [];
  const asked = new Map<string, Run[]>();
  const writing = new Map<string, Run[]>();
  for (const event of events) {
    const { source: node, atNs } = event;
    if (event.kind === 'accept') asked.set(node, [...(asked.get(node) ?? []), event]);
    if (event.kind === 'persist-begun') writing.set(node, asked.get(node) ?? []);
    if (event.kind === 'persist-begun' || event.kind === 'node-started') asked.delete(node);
    if (event.kind === 'persist-completed')
      writes.push({ node, atNs, runs: writing.get(node) ?? [], isFound: false });
    if (event.kind === 'node-started') writes.push({ node, atNs, runs: event.log, isFound: true });
  }
  return writes;
}

interface Choice {
  readonly atNs: number;
  readonly term: number;
}

/** Maps each slot to the time at which a quorum of acceptors had written it in one ballot. */
function choicesOf(writes: readonly Written[], needed: number): Map<number, Choice> {
  const choices = new Map<number, Choice>();
  const votes = new Map<string, Set<string>>();
  for (const { node, atNs, runs } of writes) {
    for (const { first, last, term, ballot } of runs) {
      for (let slot = first; slot <= last; slot++) {
        const name = `${slot} in ${ballot}`;
        const voters = (votes.get(name) ?? new Set()).add(node);
        votes.set(name, voters);
        if (voters.size >= needed && !choices.has(slot)) choices.set(slot, { atNs, term });
      }
    }
  }
  return choices;
}

/** Returns at most `count` evenly spaced items. */
function someOf<T>(all: readonly T[], count: number): T[] {
  const each = Math.ceil(all.length / count);
  return all.filter((_, at) => at % each === 0);
}

describe('a Paxos trace', () => {
  it.each(sized([2, 21, 22], [1, 2, 3, 5, 7, 11, 13, 21, 22, 34]))(
    'reports a slot as chosen once a quorum has written it, and at every later time (seed %i)',
    async (seed) => {
      const events = await record(seed);
      const ballot = events.find((event) => event.kind === 'vote')?.term ?? 0;
      const needed = trace.query('ballot', { ballot, atNs: 0 })?.acceptances.needed ?? 0;
      const choices = choicesOf(writesOf(events), needed);
      expect(choices.size).toBeGreaterThan(10);
      const atChoices = [...choices.values()].flatMap(({ atNs }) => [atNs - 1, atNs]);
      // A chosen slot must stay chosen when a later ballot proposes its value again or a log is compacted.
      const atChanges = events
        .filter((event) => event.kind === 'compact' || (event.kind === 'accept' && event.ballot > event.term))
        .map(({ atNs }) => atNs);
      for (const atNs of [...someOf(atChoices, 100), ...someOf(atChanges, 100)]) {
        const { firstIndex, chosen = [] } = trace.query('logs', { atNs, firstIndex: 1, count: 1_000 });
        const expected = chosen.map((_, at) => {
          const choice = choices.get(firstIndex + at);
          return choice !== undefined && choice.atNs <= atNs ? choice.term : null;
        });
        expect(chosen, `at ${atNs}`).toEqual(expected);
      }
    },
  );

  it.each(sized([11, 34], [2, 11, 13, 34]))(
    'counts a proposer’s own acceptance once it is on disk, even in the middle of its log (seed %i)',
    async (seed) => {
      const writes = writesOf(await record(seed)).filter(({ isFound }) => !isFound);
      const proposed = writes.flatMap(({ node, atNs, runs }) =>
        runs
          .filter(({ ballot = 0 }) => getBallotProposer(ballot) === node)
          .map(({ first, term, ballot = 0 }) => ({ node, atNs, slot: first, term, ballot })),
      );
      const again = proposed.filter(({ term, ballot }) => ballot > term);
      expect(again.length).toBeGreaterThan(0);
      let counted = 0;
      for (const { node, atNs, slot, ballot } of [...someOf(again, 40), ...someOf(proposed, 40)]) {
        const stageAt = (moment: number) =>
          trace
            .query('ballot', { ballot, atNs: moment, slot })
            ?.acceptances.answers.find((answer) => answer.node === node)?.stage;
        expect(stageAt(atNs - 1), `slot ${slot} in ${ballot} at ${atNs}`).not.toBe('counted');
        // A proposer that is preempted during the write stops counting acceptances.
        if (stageAt(atNs) === 'counted') counted++;
      }
      expect(counted).toBeGreaterThan(10);
    },
  );
});
