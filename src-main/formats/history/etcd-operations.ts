/**
 * Reads the operations that etcd's robustness tests save for the Porcupine checker
 * (`client-1/operations.json`). Each record has a request, its response, and the call and return times. It is
 * converted to a transaction in which each key is a register. Revisions are used only to find the value that
 * a transaction's condition refers to.
 */
import path from 'node:path';
import { EdnKeyword } from './edn.ts';
import type { Edn } from './edn.ts';
import { getReturnedKeyValues, readEtcdRecord } from './etcd-record.ts';
import type { EtcdCondition, EtcdRecord, KeyRange, RangeResponse, TxnStep } from './etcd-record.ts';
import type { HistoryOp } from './history-line.ts';
import { createLineError } from '../files/json-line.ts';
import { splitJsonRecords } from '../files/json-records.ts';
import type { NumberedLine } from '../files/lines.ts';
import { ExchangeError } from '../files/exchange-error.ts';

const RECORDS_MAX = 2_000_000;
const REMEDY =
  'Specify an operations.json from an etcd robustness test report, or the folder that contains those of all clients.';
const READ = new EdnKeyword('r');
const WRITE = new EdnKeyword('w');

interface TimedHistoryOp {
  readonly op: HistoryOp;
  readonly line: NumberedLine;
  /**
   * A unique id for the operation across all input files. It is needed because operations are yielded in time
   * order, not in line order.
   */
  readonly id: string;
}

interface Placed {
  readonly file: string;
  readonly line: NumberedLine;
  readonly record: EtcdRecord;
}

/** The reads and writes that a request certainly or possibly performed, expressed as transaction steps. */
interface RequestEffect {
  readonly asked: readonly Edn[];
  readonly gave: readonly Edn[];
  readonly isCertain: boolean;
}

/**
 * Yields invocations and returns in time order. At equal times, invocations come first.
 *
 * @throws ExchangeError that names the file, line and field of any invalid input.
 */
export function* readEtcdOperations(
  files: readonly string[],
  linesOf: (file: string) => Iterable<NumberedLine>,
): Generator<TimedHistoryOp> {
  const placed: Placed[] = [];
  for (const file of files)
    for (const line of splitJsonRecords(file, linesOf(file), REMEDY)) {
      placed.push({
        file,
        line: { number: line.number, text: '' },
        record: readEtcdRecord(file, line, REMEDY),
      });
      if (placed.length > RECORDS_MAX)
        throw createLineError(
          file,
          line.number,
          `the history has more than ${RECORDS_MAX} operations`,
          'Shorten the history.',
        );
    }
  const store = new KnownStore(placed.map(({ record }) => record));
  if (files.length === 1) requireAllWriters(placed, store);
  const timedOps: (TimedHistoryOp & { readonly atNs: number; readonly ends: boolean })[] = [];
  let others = placed.reduce((most, { record }) => Math.max(most, record.client), 0);
  for (const { file, line, record } of placed) {
    const place = `${files.length === 1 ? '' : `${path.basename(path.dirname(file))}, `}line ${line.number}`;
    const { client, request, callNs, returnNs, answer } = record;
    const op = { f: request.type, key: undefined, seconds: undefined, map: undefined, error: undefined };
    const isStale = (request.range?.revision ?? 0) > 0 ? ({ isStale: true } as const) : {};
    store.effectsOf(record).forEach(({ asked, gave, isCertain }, at) => {
      const process = String(at === 0 ? client : ++others);
      const type = answer.isRefused ? 'fail' : isCertain ? 'ok' : 'info';
      const error = answer.error === '' ? undefined : answer.error;
      const begun: HistoryOp = {
        ...op,
        ...isStale,
        process,
        type: 'invoke',
        value: [...asked],
        timeNs: callNs,
      };
      const ended: HistoryOp = { ...begun, type, value: [...gave], timeNs: returnNs, error };
      const id = at === 0 ? place : `${place} (${at + 1})`;
      timedOps.push(
        { op: begun, line, id, atNs: callNs, ends: false },
        { op: ended, line, id, atNs: returnNs, ends: true },
      );
    });
  }
  timedOps.sort((a, b) => a.atNs - b.atNs || Number(a.ends) - Number(b.ends));
  yield* timedOps;
}

/**
 * Rejects a single input file in which an operation reads a value that no operation in the file wrote. etcd's
 * tests write one file per client, so the files of the other clients are probably missing.
 */
function requireAllWriters(placed: readonly Placed[], store: KnownStore): void {
  for (const { file, line, record } of placed)
    for (const { key, value } of getReturnedKeyValues(record))
      if (!store.isPut(key, value))
        throw new ExchangeError(
          `${file}, line ${line.number}: the operation reads ${value} from ${key}, but no operation in this file wrote that value. Other clients have their own files, so specify the folder that contains client-1, client-2 and so on.`,
        );
}

/** The keys, values and leases that appear in all requests. */
class KnownStore {
  readonly #keys: readonly string[];
  readonly #put = new Set<string>();
  readonly #atRevision = new Map<string, string>();
  /** For each lease, all keys that were ever written with it. */
  readonly #leased = new Map<string, Set<string>>();

  constructor(records: readonly EtcdRecord[]) {
    const keys = new Set<string>();
    for (const record of records) {
      for (const { key } of getReturnedKeyValues(record)) keys.add(key);
      const { txn } = record.request;
      for (const { put, deletes } of [...(txn?.onSuccess ?? []), ...(txn?.onFailure ?? [])]) {
        if (deletes !== undefined) keys.add(deletes);
        if (put === undefined) continue;
        keys.add(put.key);
        this.#put.add(placeOf(put.key, put.value));
        this.#atRevision.set(placeOf(put.key, String(record.answer.revision)), put.value);
        const leased = this.#leased.get(put.lease) ?? new Set();
        if (put.lease !== '0') this.#leased.set(put.lease, leased.add(put.key));
      }
    }
    this.#keys = [...keys].sort();
  }

  isPut(key: string, value: string): boolean {
    return this.#put.has(placeOf(key, value));
  }

  /**
   * Returns the reads and writes that a recorded request performed. The first item describes the request
   * itself. Any further items are side effects that may each have happened independently.
   */
  effectsOf({ request, answer }: EtcdRecord): readonly RequestEffect[] {
    const { range, txn, revokes } = request;
    const isCertain = answer.error === '' && !answer.isRefused && !answer.isLost;
    if (range !== undefined) {
      const asked = this.#readsOf(range, undefined);
      return [{ asked, gave: isCertain ? this.#readsOf(range, answer.range) : asked, isCertain }];
    }
    if (txn !== undefined && isCertain && answer.txn !== undefined) {
      const { failed, results } = answer.txn;
      const steps = failed ? txn.onFailure : txn.onSuccess;
      const found = failed ? [] : txn.conditions.flatMap((condition) => this.#foundBy(condition));
      const did = steps.flatMap((step, at) => this.#stepsOf(step, results[at]));
      const asked = steps.flatMap((step) => this.#stepsOf(step, undefined));
      return [{ asked: [...found, ...asked], gave: [...found, ...did], isCertain }];
    }
    if (txn !== undefined) {
      const [first, second] = [txn.onSuccess, txn.onFailure].map((steps) =>
        steps.flatMap((step) => (step.range === undefined ? this.#stepsOf(step, undefined) : [])),
      );
      const one = { asked: first ?? [], gave: first ?? [], isCertain: false };
      return second === undefined || second.length === 0
        ? [one]
        : [one, { asked: second, gave: second, isCertain: false }];
    }
    const nothing = { asked: [], gave: [], isCertain };
    // The record does not say which keys were still attached to the revoked lease, so each of them may have
    // been deleted.
    const freed = answer.isRefused ? [] : [...(this.#leased.get(revokes ?? '0') ?? [])];
    return [nothing, ...freed.map((key) => uncertainEffect([WRITE, key, null]))];
  }

  #stepsOf({ put, deletes, range }: TxnStep, result: RangeResponse | undefined): readonly Edn[] {
    if (put !== undefined) return [[WRITE, put.key, put.value]];
    if (deletes !== undefined) return [[WRITE, deletes, null]];
    return range === undefined ? [] : this.#readsOf(range, result);
  }

  /**
   * Converts a range read into one read per key, including keys that were absent. If the response was
   * truncated, only the keys up to that point are included.
   */
  #readsOf({ start, end, revision }: KeyRange, answer: RangeResponse | undefined): readonly Edn[] {
    if (revision > 0) return [];
    const found = new Map(answer?.found.map(({ key, value }) => [key, value]));
    const last =
      answer !== undefined && answer.found.length < answer.count ? answer.found.at(-1)?.key : undefined;
    const keys =
      end === ''
        ? [start]
        : this.#keys.filter(
            (key) => key >= start && (end === '\0' || key < end) && (last === undefined || key <= last),
          );
    return keys.map((key) => [READ, key, found.get(key) ?? null]);
  }

  /**
   * Converts a transaction condition that held into a read of its key, if the value written at the
   * condition's revision is known.
   */
  #foundBy({ key, revision, version }: EtcdCondition): readonly Edn[] {
    if (revision === 0) return version === 0 ? [[READ, key, null]] : [];
    const value = this.#atRevision.get(placeOf(key, String(revision)));
    return value === undefined ? [] : [[READ, key, value]];
  }
}

function uncertainEffect(step: Edn): RequestEffect {
  return { asked: [step], gave: [step], isCertain: false };
}

function placeOf(key: string, what: string): string {
  return JSON.stringify([key, what]);
}
