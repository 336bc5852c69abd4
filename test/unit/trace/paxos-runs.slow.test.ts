/** Tests Paxos traces that have gaps in the logs and values that are accepted again in a higher ballot. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { exportTrace } from '../../../src-main/exchange/export.ts';
import type {
  AcceptorReplyStatus,
  BallotPhase,
  PaxosSlotRange,
} from '../../../src-main/trace/model/protocols/ballot-progress.ts';
import type { EntryLifecycle } from '../../../src-main/trace/model/queries/lifecycles.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sampleHeader } from './sample-run.ts';
import { listRaftOnlyWords } from './raft-terms.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'paxos-runs-'));
  file = path.join(folder, 'run.qlab');
});
afterEach(() => rmSync(folder, { recursive: true }));

async function record(seed: number): Promise<void> {
  const schedule = generateMixedSchedule(seed, { protocol: 'paxos' });
  await writeSimulatedTrace(schedule, file, { ...sampleHeader([...schedule.voters]), protocol: 'paxos' });
}

const EXPORT = { table: 'event', redact: false, force: false, freshId: '' } as const;

interface Held {
  first: number;
  last: number;
  term: number;
  ballot: number;
}

function slotsOf(spans: readonly PaxosSlotRange[] = []): number[] {
  return spans.flatMap(({ first, last }) => Array.from({ length: last - first + 1 }, (_, at) => first + at));
}

/**
 * Expands ranges of slots into one item per slot, so that results compare equal however a range is split
 * across rows.
 */
function bySlot(runs: readonly Held[]): string[] {
  return runs
    .flatMap(({ first, last, term, ballot }) =>
      Array.from({ length: last - first + 1 }, (_, at) => `${first + at}: ${term} in ${ballot}`),
    )
    .sort();
}

describe('a Paxos trace', () => {
  it.each([2, 7, 11, 13, 21])(
    'has entry rows that match the state replayed from its events at any time (seed %i)',
    async (seed) => {
      await record(seed);
      const trace = openTrace(file);
      const database = openDatabase(file, { readonly: true });
      const held = database.prepare(
        'SELECT first, last, term, ballot FROM entry WHERE node = ? AND from_ns <= ? AND (to_ns IS NULL OR to_ns > ?)',
      );
      const { durationNs } = trace.query('info', {});
      let slots = 0;
      for (let part = 1; part <= 12; part++) {
        const atNs = Math.floor((durationNs * part) / 12);
        for (const { id, log } of trace.query('stateAt', { atNs }).nodes) {
          const rows = bySlot(held.all(id, atNs, atNs) as Held[]);
          expect(rows, `${id} at ${atNs}`).toEqual(bySlot(log as Held[]));
          slots += rows.length;
        }
      }
      expect(slots).toBeGreaterThan(20);
      database.close();
      trace.close();
    },
  );

  it('follows a value through the ballots in which it was accepted', async () => {
    await record(11);
    const trace = openTrace(file);
    const database = openDatabase(file, { readonly: true });
    const again = database
      .prepare('SELECT first, term FROM entry WHERE ballot > term ORDER BY from_ns LIMIT 1')
      .get() as { first: number; term: number };
    database.close();
    const story = trace.query('entryStory', { index: again.first, term: again.term }) as EntryLifecycle;
    const stages = new Set(story.moments.map(({ stage }) => stage));
    expect([...stages]).toEqual(
      expect.arrayContaining(['created', 'adopted', 'appended', 'durable', 'acknowledged']),
    );
    expect(story.moments.some(({ text }) => text.includes('first proposed in ballot'))).toBe(true);
    // Each ballot has one proposer, and the slot's lifecycle includes that proposer's Accept messages.
    const proposed = story.moments.filter(({ stage }) => stage === 'created' || stage === 'adopted');
    expect(proposed.map(({ where, ballot }) => [where, ballot])).toEqual(
      proposed.map(({ ballot }) => [`n${(ballot ?? 0) % 100}`, ballot]),
    );
    expect(new Set(proposed.map(({ ballot }) => ballot)).size).toBe(proposed.length);
    const sent = new Set(story.messages.filter(({ type }) => type === 'Accept').map(({ term: of }) => of));
    for (const { ballot } of proposed) expect(sent).toContain(ballot);
    expect(story.moments.map(({ text }) => text).join('\n')).not.toMatch(/\b(term|entry|entries|commits)\b/);
    expect(story.replies.every(({ type }) => type === 'Accepted')).toBe(true);
    expect(story.messages.map(({ type }) => type)).toContain('Accept');
    trace.close();
  });

  // These seeds include lease reads, ReadIndex reads, snapshots, wiped disks and crashes.
  it.each([1, 3, 5, 22])(
    'uses ballots and slots, not Raft terms, in all event descriptions (seed %i)',
    async (seed) => {
      await record(seed);
      const trace = openTrace(file);
      const { events } = trace.query('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 50_000 });
      const marks = trace.query('marks', { fromNs: 0, toNs: 1e12, buckets: 1_000 }).marks;
      trace.close();
      const sentences = [...events, ...marks].map(({ text }) => text);
      expect(sentences.length).toBeGreaterThan(1_000);
      expect(new Set(sentences.flatMap(listRaftOnlyWords))).toEqual(new Set());
      expect(sentences.some((text) => /leads ballot \d+\.n\d/.test(text))).toBe(true);
      expect(sentences.filter((text) => /ballot \d{3}/.test(text))).toEqual([]);
    },
  );

  it('uses the same vocabulary in Perfetto and ShiViz exports', async () => {
    await record(3);
    for (const format of ['perfetto', 'shiviz'] as const) {
      const out = path.join(folder, `run.${format}`);
      exportTrace({ ...EXPORT, traceFile: file, out, part: `${out}.part`, format }, () => undefined);
      // Strip the event kind that the ShiViz export puts before each description, because kinds have the same
      // names in all protocols.
      const text = readFileSync(out, 'utf8').replaceAll(/^(\S+ \{.*?\} \d+ \S+) \S+/gm, '$1');
      expect(text).toMatch(/ballot \d+\.n\d/);
      expect(text).toMatch(format === 'shiviz' ? /sends Accept .*, slots \d/ : /Accept to .*"slots":"\d/);
      expect(new Set(listRaftOnlyWords(text))).toEqual(new Set());
    }
  });

  it('shows a slot as chosen once an accept quorum has it on disk, before any node learns that', async () => {
    await record(11);
    const trace = openTrace(file);
    const { durationNs } = trace.query('info', {});
    let unaware = 0;
    for (let part = 1; part <= 60; part++) {
      const { chosen = [], nodes } = trace.query('logs', { atNs: (durationNs * part) / 60, count: 40 });
      for (const [at, term] of chosen.entries()) {
        const knowing = nodes.filter(({ known }) => known?.[at] === true);
        if (term === null) expect(knowing).toEqual([]);
        else if (knowing.length === 0) unaware++;
        // A node that knows the slot is chosen holds the same value, unless a snapshot replaced it.
        if (term !== null) for (const { cells } of knowing) expect([term, null]).toContain(cells[at]);
      }
    }
    expect(unaware).toBeGreaterThan(0);
    trace.close();
  });

  it('shows the replies to a ballot: promises until it leads, then acceptances, and late replies', async () => {
    await record(11);
    const trace = openTrace(file);
    const { elections } = trace.query('elections', {});
    expect(elections.length).toBeGreaterThan(1);
    const stages = new Set<AcceptorReplyStatus>();
    for (const { term, leader, electedNs, firstCommitNs, voters } of elections) {
      const at = (atNs: number) => trace.query('ballot', { ballot: term, atNs, slot: 'first' });
      const counted = (phase?: BallotPhase): string[] =>
        (phase?.answers ?? []).filter(({ stage }) => stage === 'counted').map(({ node }) => node);
      const before = at(electedNs - 1);
      expect(before?.proposer).toBe(leader);
      expect(counted(before?.promises).length).toBeLessThan(before?.promises.needed ?? 0);
      expect(before?.slot).toBeNull();
      expect(counted(at(electedNs)?.promises).sort()).toEqual(voters);
      const first = firstCommitNs === null ? null : at(firstCommitNs);
      if (first?.slot)
        expect(counted(first.acceptances).length).toBeGreaterThanOrEqual(first.acceptances.needed);
      // Sample the time after the election finely, to catch replies that an acceptor has sent but the
      // proposer has not yet received.
      const untilNs = Math.min(firstCommitNs ?? electedNs, electedNs + 20e6);
      for (let atNs = electedNs; atNs < untilNs; atNs += 0.2e6)
        for (const { stage } of at(atNs)?.acceptances.answers ?? []) stages.add(stage);
    }
    expect([...stages].sort()).toEqual(expect.arrayContaining(['awaited', 'counted', 'given']));
    expect(trace.query('ballot', { ballot: 9_901, atNs: 1e9 })).toBeNull();
    trace.close();
  });

  it('lists the slots that a new leader recovered: values from earlier ballots, and gaps', async () => {
    await record(11);
    const trace = openTrace(file);
    const { elections } = trace.query('elections', {});
    const { slotsRecovered, noOps } = trace.query('costs', {});
    const { events } = trace.query('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 50_000 });
    const found = { again: [] as number[], noOps: [] as number[] };
    for (const { term, leader, electedNs } of elections) {
      expect(trace.query('ballot', { ballot: term, atNs: electedNs - 1 })?.takenUp).toBeNull();
      const taken = trace.query('ballot', { ballot: term, atNs: electedNs })?.takenUp;
      const again = slotsOf(taken?.again);
      // The slots that the leader accepted in this ballot but that were first proposed in an earlier one.
      const adopted = events.flatMap(({ event }) =>
        event.kind === 'accept' && event.source === leader && event.ballot === term && event.term < term
          ? slotsOf([event])
          : [],
      );
      expect(again).toEqual(adopted);
      found.again.push(...again);
      found.noOps.push(...slotsOf(taken?.noOps));
    }
    expect(found.again.length).toBeGreaterThan(0);
    expect([found.again.length, found.noOps.length]).toEqual([slotsRecovered, noOps]);
    trace.close();
  });

  it('cannot be exported in the Raft-only etcd format, and the error lists the alternatives', async () => {
    await record(2);
    const out = path.join(folder, 'run.etcd.ndjson');
    const options = { ...EXPORT, traceFile: file, out, part: `${out}.part` };
    expect(() => exportTrace({ ...options, format: 'etcd-ndjson' }, () => undefined)).toThrow(
      /is a Paxos run, but etcd-ndjson supports only Raft\. Export it as ndjson/,
    );
    expect(exportTrace({ ...options, format: 'ndjson' }, () => undefined).events).toBeGreaterThan(100);
  });
});
