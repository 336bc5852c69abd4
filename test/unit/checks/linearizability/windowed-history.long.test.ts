import { describe, expect, it } from 'vitest';
import { checkOperationsAgainstModel } from '../../../../src-main/checks/histories/check-history.ts';
import { DEFAULT_SEARCH_LIMITS } from '../../../../src-main/checks/judge/judge.ts';
import type { HistoryFinding } from '../../../../src-main/checks/model/linearizability/history-segment.ts';
import { IncrementalHistoryChecker } from '../../../../src-main/checks/model/linearizability/incremental-history-checker.ts';
import { keyValueModel } from '../../../../src-main/checks/model/linearizability/models/register.ts';
import type { Operation, Value } from '../../../../src-main/checks/model/linearizability/operation.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { CAS_MISMATCH_ERROR, type EventOf } from '../../../../src-main/trace/model/events.ts';
import { sized } from '../../../support/full-size.ts';
import { canBeLinearized } from './brute-force.ts';
import {
  linearizableHistoryWithTimes,
  corruptHistory,
  type HistoryShape,
  type TimedOperation,
} from './generated.ts';

const patient = () => ({ isOver: () => false, cacheBytesMax: 2 ** 28 });
/** How long a client waits for an operation that never returns. */
const TIMEOUT = 10;
const LIMITS = { callsAtOnce: 100, callsMax: 1_000, openMax: 100, budget: patient };

interface Judged {
  readonly history: IncrementalHistoryChecker;
  readonly findings: readonly HistoryFinding[];
}

const CALLS: Readonly<Record<string, 'get' | 'put' | 'cas' | 'delete'>> = {
  read: 'get',
  write: 'put',
  cas: 'cas',
  delete: 'delete',
};

/**
 * Feeds the incremental history checker the events that the clients would record for these operations.
 * @param places The log index at which each operation was applied, if it is known.
 */
function judged(
  operations: readonly Operation[],
  places = new Map<string, number>(),
  limits = LIMITS,
): Judged {
  const findings: HistoryFinding[] = [];
  const history = new IncrementalHistoryChecker(limits, (finding) => findings.push(finding));
  const moments = operations.flatMap((operation) => [
    { at: operation.invoked, operation, isCall: true },
    { at: operation.completed ?? operation.invoked + TIMEOUT, operation, isCall: false },
  ]);
  moments.sort((a, b) => a.at - b.at || Number(b.isCall) - Number(a.isCall));
  for (const [seq, { at, operation, isCall }] of moments.entries()) {
    const head = { source: 'load', incarnation: 1, seq: seq + 1, atNs: at, step: 0, operation: operation.id };
    if (isCall) history.invoke({ ...head, ...invocation(operation) });
    else history.complete({ ...head, ...completion(operation, places.get(operation.id)) });
  }
  history.finish();
  return { history, findings };
}

function invocation({
  process,
  call,
  key = '',
  value,
  expected,
}: Operation): Omit<EventOf<'invoke'>, keyof Head> {
  const written = value === undefined ? {} : { value: text(value) };
  const compared = expected === undefined ? {} : { expected: text(expected) };
  return { kind: 'invoke', client: process, call: CALLS[call] ?? 'get', key, ...written, ...compared };
}

function completion(
  { call, result, completed }: Operation,
  index: number | undefined,
): Omit<EventOf<'complete'>, keyof Head> {
  if (completed === null) return { kind: 'complete', outcome: 'unknown', attempts: 1 };
  const isUnequal = call === 'cas' && result === false;
  const value = call === 'read' && result !== null && result !== undefined ? text(result) : null;
  const outcome = isUnequal
    ? ({ outcome: 'fail', error: CAS_MISMATCH_ERROR } as const)
    : ({ outcome: 'ok' } as const);
  return { kind: 'complete', ...outcome, value, ...(index === undefined ? {} : { index }), attempts: 1 };
}

type Head = Pick<EventOf<'invoke'>, 'source' | 'incarnation' | 'seq' | 'atNs' | 'step' | 'operation'>;

function text(value: Value): string {
  return String(value);
}

/**
 * Returns the log index of each operation. A read has no entry of its own, so it gets the index of the
 * preceding entry.
 */
function placesOf(course: readonly TimedOperation[]): Map<string, number> {
  let index = 0;
  return new Map(
    course
      .toSorted((a, b) => a.takesEffect - b.takesEffect)
      .map(({ operation: { id, call } }) => [id, call === 'read' ? index : ++index]),
  );
}

/** Generates a history with up to three errors, and the order in which its operations were applied. */
function generateFlawed(
  shape: HistoryShape,
  seed: number,
): { operations: Operation[]; places: Map<string, number> } {
  const random = createSeededRandom(seed);
  const course = linearizableHistoryWithTimes(shape, random);
  let operations = course.map(({ operation }) => operation);
  for (let errors = seed % 4; errors > 0; errors--) operations = corruptHistory(operations, random);
  return { operations, places: seed % 3 === 0 ? new Map<string, number>() : placesOf(course) };
}

function findViolatedKeys(operations: readonly Operation[]): string[] {
  const keys = Map.groupBy(operations, ({ key = '' }) => key);
  return [...keys].flatMap(([key, of]) => (canBeLinearized(of) ? [] : [key])).sort();
}

function pick(operations: readonly Operation[], listed: readonly { readonly id: string }[]): Operation[] {
  return operations.filter(({ id }) => listed.some((one) => one.id === id));
}

function listedBy({ calls }: HistoryFinding): Operation[] {
  return calls.map(({ operation }) => operation);
}

function sequential(...operations: readonly Partial<Operation>[]): Operation[] {
  return operations.map((fields, at) => ({
    id: `o${at}`,
    process: 'c1',
    call: 'read',
    key: 'k',
    result: null,
    invoked: 20 * at,
    completed: 20 * at + 1,
    ...fields,
  }));
}

const SHAPE = { operations: 80, clients: 4, keys: 4, values: 1_000, open: 0.05 };

describe('A history checked in windows', () => {
  it('has no findings if it is linearizable, both with the applied order and with a search', () => {
    for (let seed = 1; seed <= sized(60, 200); seed++) {
      const course = linearizableHistoryWithTimes(SHAPE, createSeededRandom(seed));
      const operations = course.map(({ operation }) => operation);
      const places = placesOf(course);
      for (const { history, findings } of [judged(operations, places), judged(operations)])
        expect({ seed, findings, doubt: history.doubt }).toEqual({ seed, findings: [], doubt: undefined });
    }
  });

  it.each<[string, HistoryShape]>([
    ['distinct values', { ...SHAPE, deletes: 0.1 }],
    [
      'repeated values and many unknown outcomes',
      { operations: 40, clients: 2, keys: 2, values: 3, open: 0.15, deletes: 0.2 },
    ],
  ])('violates the same keys as for the full check and for brute force, with %s', async (_name, shape) => {
    let violated = 0;
    for (let seed = 1; seed <= sized(200, 5_000); seed++) {
      const { operations, places } = generateFlawed(shape, seed);
      const keys = findViolatedKeys(operations);
      const { history, findings } = judged(operations, places);
      const { violatedKeys, explanations } = await checkOperationsAgainstModel(keyValueModel, operations, {
        limits: DEFAULT_SEARCH_LIMITS,
        moment: String,
      });
      const lists = [...findings.map(listedBy), ...explanations.map(({ contradiction }) => contradiction)];
      expect({
        seed,
        live: findings.map(({ key }) => key).sort(),
        full: explanations.map(({ key }) => key).sort(),
        counts: [history.violations, violatedKeys],
        linearizableLists: lists.filter((listed) => canBeLinearized(pick(operations, listed))),
      }).toEqual({ seed, live: keys, full: keys, counts: [keys.length, keys.length], linearizableLists: [] });
      violated += keys.length;
    }
    expect(violated).toBeGreaterThan(50);
  });

  it.each([3, 1_000])(
    'never gives a wrong verdict for a key that is never idle, with %i values',
    (values) => {
      const shape = { operations: 120, clients: 4, keys: 1, values, open: 0.03, deletes: 0.1 };
      let violated = 0;
      let reported = 0;
      for (let seed = 1; seed <= sized(60, 3_000); seed++) {
        const { operations, places } = generateFlawed(shape, seed);
        const { history, findings } = judged(operations, places, {
          ...LIMITS,
          callsAtOnce: 30,
          callsMax: 60,
        });
        const isViolated = !canBeLinearized(operations);
        const isUnknown = findings.length === 0 && history.doubt !== undefined;
        expect({
          seed,
          findings: findings.length,
          linearizableLists: findings.filter((one) => canBeLinearized(pick(operations, listedBy(one)))),
        }).toEqual({ seed, findings: isViolated && !isUnknown ? 1 : 0, linearizableLists: [] });
        violated += Number(isViolated);
        reported += findings.length;
      }
      expect(reported / violated).toBeGreaterThan(0.7);
    },
  );

  it('stays within its limits for a key that is never idle, by using the applied order', () => {
    const shape = { operations: 20_000, clients: 12, keys: 1, values: 1e9, open: 0 };
    const course = linearizableHistoryWithTimes(shape, createSeededRandom(5));
    const places = placesOf(course);
    const { history, findings } = judged(
      course.map(({ operation }) => operation),
      places,
    );
    expect({ findings, doubt: history.doubt, checked: history.checked }).toEqual({
      findings: [],
      doubt: undefined,
      checked: 20_000,
    });
  });

  it('names a stale read and the writes that it contradicts, and not the correct reads after it', () => {
    const writes = ['old', 'new'].map((value) => ({ call: 'write', value }));
    const reads = ['old', 'new', 'new', 'old'].map((result) => ({ process: 'c2', result }));
    const { findings, history } = judged(sequential(...writes, ...reads));
    expect(findings.map((finding) => finding.text)).toEqual([
      'No sequential order of these operations on key k explains their results: c1 write old, c1 write new, c2 read old (Herlihy and Wing 1990).',
    ]);
    expect(findings.flatMap(listedBy).map(({ id }) => id)).toEqual(['o0', 'o1', 'o2']);
    expect(history).toMatchObject({ violations: 1, checked: 6 });
  });

  it('lets a write with an unknown outcome take effect only once', () => {
    const deletion = { call: 'delete', result: undefined, completed: null };
    const lostWrite = (value: string) => [{ call: 'write', value }, { result: null }];
    expect(judged(sequential(deletion, ...lostWrite('a'), ...lostWrite('b'))).findings).toHaveLength(1);
    expect(judged(sequential(deletion, deletion, ...lostWrite('a'), ...lostWrite('b'))).findings).toEqual([]);
  });

  it('is no longer checked once client events are missing', () => {
    const history = new IncrementalHistoryChecker(LIMITS, () => expect.unreachable());
    history.miss('7 events from the clients are missing');
    const head = { source: 'load', incarnation: 1, seq: 10, atNs: 5, step: 0, operation: 'c1/1' };
    history.invoke({ ...head, kind: 'invoke', client: 'c1', call: 'get', key: 'k' });
    history.complete({ ...head, seq: 11, kind: 'complete', outcome: 'ok', value: 'x', attempts: 1 });
    history.finish();
    expect(history.doubt).toBe('7 events from the clients are missing');
  });
});
