/** Implements the `fates` query. */
import type { Nanoseconds } from '../../../model/events.ts';
import type { ClientWrite } from '../../../model/fates/judge-fate.ts';
import {
  findMissedWrite,
  replayKey,
  selectRecentWrites,
  type KeyChange,
} from '../../../model/fates/key-history.ts';
import { LISTED_FATES_MAX } from '../../../model/fates/write-fate.ts';
import type { StaleRead, WriteFate, WriteFates } from '../../../model/fates/write-fate.ts';
import type { QueryParams } from '../../../model/queries/queries.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { AND_IS_WRITE, IS_MANUAL } from '../clients/operations.ts';
import { getTraceEndNs } from '../state-at.ts';
import { judgeWrites, SELECT_OPERATIONS } from './judge-writes.ts';

type Read = Omit<StaleRead, 'missed'> & { completedNs: Nanoseconds };

const IS_LISTED = 'id IN (SELECT value FROM json_each(@ids))';
const FIRST = `ORDER BY +invoked_ns, operation.key LIMIT ${LISTED_FATES_MAX}`;

export function queryFates(trace: QueryableTrace, params: QueryParams<'fates'>): WriteFates {
  const { atNs, isFinal } = resolveTime(trace, params.atNs);
  const which = params.operations === undefined ? IS_MANUAL : IS_LISTED;
  const values = { atNs, ...(params.operations && { ids: JSON.stringify(params.operations) }) };
  const rows = trace.statement(`${SELECT_OPERATIONS} ${AND_IS_WRITE} AND ${which} ${FIRST}`).all(values);
  const reads = trace
    .statement(
      `SELECT id AS operation, op_key AS key, result, node, invoked_ns AS invokedNs, completed_ns AS completedNs
      FROM operation WHERE call = 'get' AND outcome = 'ok' AND +completed_ns <= @atNs AND ${which} ${FIRST}`,
    )
    .all(values) as Read[];
  const writes = judgeWrites(trace, rows as ClientWrite[], atNs).map(({ write }) => write);
  const undecided = writes.filter(
    ({ call, fate, tookEffect }) => call === 'cas' && fate === 'committed' && tookEffect === null,
  );
  const keys = new KeyHistories(trace, [...undecided, ...reads], atNs);
  for (const write of undecided) write.tookEffect = keys.findEffect(write);
  return { isFinal, writes, staleReads: reads.flatMap((read) => keys.findStaleRead(read) ?? []) };
}

/** Limits a time to the end of the trace, which is also the default. */
export function resolveTime(
  trace: QueryableTrace,
  wantedNs = Infinity,
): { atNs: Nanoseconds; isFinal: boolean } {
  const endNs = getTraceEndNs(trace);
  const hasEnded = trace.statement('SELECT status FROM run').pluck().get() === 'complete';
  return { atNs: Math.min(wantedNs, endNs), isFinal: hasEnded && wantedNs >= endNs };
}

/** The writes to some keys, read in one pass over the operations. */
class KeyHistories {
  readonly #trace: QueryableTrace;
  readonly #atNs: Nanoseconds;
  readonly #writes: Map<string, ClientWrite[]>;

  constructor(trace: QueryableTrace, operations: readonly { readonly key: string }[], atNs: Nanoseconds) {
    this.#trace = trace;
    this.#atNs = atNs;
    const keys = JSON.stringify(operations.map(({ key }) => key));
    const sql = `${SELECT_OPERATIONS} ${AND_IS_WRITE} AND op_key IN (SELECT value FROM json_each(@keys)) ORDER BY +invoked_ns`;
    const rows = operations.length === 0 ? [] : (trace.statement(sql).all({ atNs, keys }) as ClientWrite[]);
    this.#writes = Map.groupBy(rows, ({ key }) => key);
  }

  findEffect({ key, operation, invokedNs, committedNs }: WriteFate): boolean | null {
    const { changes, unknown } = this.#replay(key, invokedNs, committedNs ?? this.#atNs);
    const own = changes.filter(
      ({ write, appliedNs }) => write.operation === operation && appliedNs !== Infinity,
    );
    if (own.length === 0 || unknown.length > 0) return null;
    if (own.some(({ tookEffect }) => tookEffect === true)) return true;
    return own.every(({ tookEffect }) => tookEffect === false) ? false : null;
  }

  findStaleRead({ completedNs, ...read }: Read): StaleRead | undefined {
    const { changes, unknown } = this.#replay(read.key, read.invokedNs, completedNs);
    if (unknown.some(({ value }) => value === read.result)) return undefined;
    const missed = findMissedWrite(changes, read);
    return missed && { ...read, missed };
  }

  /** Returns the changes of a key around a time range, and the writes that may have changed it unseen. */
  #replay(
    key: string,
    fromNs: Nanoseconds,
    toNs: Nanoseconds,
  ): { changes: KeyChange[]; unknown: WriteFate[] } {
    const { recent, isWhole } = selectRecentWrites(this.#writes.get(key) ?? [], fromNs, toNs);
    const judged = judgeWrites(this.#trace, recent, this.#atNs);
    return {
      changes: replayKey(judged, isWhole && !this.#hasUnlistedWrites()),
      unknown: judged.map(({ write }) => write).filter(({ fate }) => fate === 'unknown'),
    };
  }

  /** True for a fork, and for a trace whose older operations were discarded. */
  #hasUnlistedWrites(): boolean {
    const sql =
      "SELECT 1 FROM event INDEXED BY event_by_kind WHERE kind IN ('inherited', 'forgotten') LIMIT 1";
    return this.#trace.statement(sql).get() !== undefined;
  }
}
