import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { listAttemptScripts } from '../../../src-main/exercises/scripted-attempt.ts';
import { runAndRecordAttempt } from '../../../src-main/exercises/recorded-attempt.ts';
import { EventJournal } from '../../../src-main/simulation/engine/journal.ts';
import { convertEvent, convertStoredEvents } from '../../../src-main/trace/migrate/convert-events.ts';
import type { EventPayload } from '../../../src-main/trace/model/events.ts';
import { formatBallot } from '../../../src-main/consensus/paxos/ballots.ts';
import { PAXOS_VOCABULARY } from '../../../src-main/trace/model/protocols/protocol-vocabulary.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { MEASURE_QUERIES } from '../../../src-main/experiments/measures/sql.ts';

afterEach(() => vi.restoreAllMocks());

const EXERCISE = parseExercise(
  'reasons.yaml',
  `format: quorum-lab/exercise
version: 1
title: Reasons
minutes: 1
goal: To test
misconception: None
source: None
setup:
  cluster: { nodes: 3, profile: raft-paper, awaitLeader: false }
  steps: [{ campaign: n1 }, { wait: n1 is leader }, { partition: { isolate: n3 }, as: cut }, { put: { key: x, value: 1, node: n2 } }]
tools: [pause, campaign]
objectives:
  - { id: refused, text: Refused, moments: [{ when: n3 is refused for its log }] }
  - { id: elected, text: Elected, moments: [{ when: leader elected by timeout }] }
explain: None
solution: [{ pause: n1 }, { heal: cut }, { campaign: n3 }, { wait: n2 is leader }]
`,
);

/** Plays the exercise with every recorded reason passed through `reword`. */
async function play(reword: (text: string) => string) {
  const take = EventJournal.prototype.take;
  let hash = '';
  const spy = vi.spyOn(EventJournal.prototype, 'take').mockImplementation(function (
    this: EventJournal,
    head,
    payload,
    ...rest
  ) {
    const json = JSON.stringify(payload, (name, value: unknown) =>
      name === 'reason' && payload.kind !== 'process-exited' ? reword(String(value)) : value,
    );
    take.call(this, head, JSON.parse(json) as EventPayload, ...rest);
    ({ hash } = this);
  });
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const traceFile = path.join(folder, 'run.qlab');
  const place = () => ({ folder, traceFile, started: () => undefined, cleanUp: () => undefined });
  const [solution] = listAttemptScripts(EXERCISE, 'simulation');
  const {
    runId: _id,
    trace: _trace,
    ...grade
  } = await runAndRecordAttempt(EXERCISE, solution, { engine: 'simulation', seed: 1, place });
  spy.mockRestore();
  const trace = openDatabase(traceFile, { readonly: true });
  const codes = trace
    .prepare("SELECT DISTINCT body ->> '$.reasonCode' AS code FROM event WHERE code NOT NULL ORDER BY 1")
    .pluck()
    .all();
  trace.close();
  return { grade, hash, codes };
}

describe('rewording every reason', () => {
  it('changes neither the grade nor the hash of a run', async () => {
    const asWorded = await play((text) => text);
    expect(asWorded.grade).toMatchObject({ solved: true, failure: null });
    expect(asWorded.codes).toEqual(['election-timeout', 'log-behind', 'other-leader']);
    expect(await play(() => 'reworded')).toEqual(asWorded);
  });

  it('cannot change a measure, because no query searches a reason', () => {
    expect(MEASURE_QUERIES.filter((sql) => /reason'?\)? +(NOT +)?(LIKE|GLOB)/i.test(sql))).toEqual([]);
  });
});

describe('a reason that was stored without a code', () => {
  const codeOf = (kind: string, reason: string): unknown =>
    Reflect.get(convertEvent({ kind, reason } as EventPayload, 'n1', 'paxos'), 'reasonCode');

  it('gets the code of its released text', () => {
    expect([
      codeOf('role', 'election timeout 212 ms'),
      codeOf('refuse', 'log 11@3 behind 9@6'),
      codeOf('answer', 'n2 leads ballot 502'),
      codeOf('ballot', 'its own: nobody of n1, n2 has accepted any'),
    ]).toEqual(['election-timeout', 'log-behind', 'other-leader', 'own-value']);
  });

  it.each([
    ['role', 'an operator asked for an election'],
    ['refuse', 'term 1 is behind 2'],
    ['answer', 'n1 leads ballot 501'],
    ['answer', 'nobody leads who could confirm a read: read through the log'],
  ])('gets none for the %s "%s"', (kind, reason) => {
    expect(codeOf(kind, reason)).toBeUndefined();
  });

  it('is migrated, and damaged rows are left alone', () => {
    const database = openDatabase(':memory:');
    const damaged = ['{"reason"', 'null', '{"kind":"verdict","rules":[null]}', '{"kind":"verdict"}'];
    database.exec(`CREATE TABLE event (source, kind, body); CREATE TABLE run AS SELECT 'raft' AS protocol`);
    for (const body of ['{"kind":"refuse","reason":"log 11@3 behind 9@6"}', ...damaged])
      database.prepare("INSERT INTO event VALUES ('n1', 'refuse', ?)").run(body);
    convertStoredEvents(database);
    const [event, ...others] = database.prepare('SELECT body FROM event').pluck().all() as string[];
    database.close();
    const logs = { candidate: { index: 11, term: 3 }, voter: { index: 9, term: 6 } };
    expect(JSON.parse(event ?? '')).toMatchObject({ reasonCode: 'log-behind', logs });
    expect(others).toEqual(damaged);
  });
});

describe('a Paxos reason', () => {
  const convert = (reason: string, protocol = 'paxos'): unknown =>
    Reflect.get(convertEvent({ kind: 'refuse', reason } as EventPayload, 'n1', protocol), 'reason');

  it.each([0, 101, 502, 10_599])('uses the same notation for ballot %i as the window', (ballot) => {
    expect(formatBallot(ballot)).toBe(PAXOS_VOCABULARY.number(ballot));
  });

  it('is left unchanged if its ballots are already formatted, even with a three-digit round', () => {
    for (const reason of ['n2 is the leader of ballot 105.n2', 'ballot 5.n2 is below 1005.n3'])
      expect(convert(reason)).toBe(reason);
  });

  it('has the encoded ballots of an older trace formatted', () => {
    expect(convert('ballot 502 is below 10502')).toBe('ballot 5.n2 is below 105.n2');
    expect(convert('term 502 is below 503', 'raft')).toBe('term 502 is below 503');
  });
});
