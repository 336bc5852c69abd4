/** Describes a run whose writes are too few for a typical latency, by their fates. */
import { formatDuration } from '../../text/time-format.ts';
import { capitalize, formatList, spellNumber } from '../../text/words.ts';
import { FATES, type WriteFate, type WriteFates } from '../../trace/model/fates/write-fate.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { nameFate } from './describe-fate.ts';

/** Up to this many writes are listed one by one. */
export const FEW_WRITES_MAX = 12;
const OPERATIONS_MAX = 1_000;

/** Returns the fates of all writes. Returns null if there are none or many, or if the trace shows no fate. */
export async function loadFewWrites(ask: TraceQueryFunction, info: TraceInfo): Promise<WriteFates | null> {
  // With many groups, the trace has only the writes of one.
  if (info.groups || info.coverage.logs === 'none') return null;
  const whole = { fromNs: 0, toNs: info.durationNs + 1 };
  const { operations } = await ask('operations', { ...whole, limit: OPERATIONS_MAX, allOrNone: true });
  const ids = operations.filter(({ call }) => call !== 'get').map(({ id }) => id);
  if (ids.length === 0 || ids.length > FEW_WRITES_MAX) return null;
  const fates = await ask('fates', { operations: ids });
  return fates.writes.every(({ fate }) => fate === 'unknown') ? null : fates;
}

/** Returns a title such as `One of three writes was committed`, and a sentence about the other writes. */
export function describeFewWrites(
  { writes, isFinal }: WriteFates,
  words: ProtocolVocabulary,
): { title: string; text: string } {
  const be = (count: number): string => (count === 1 ? 'is' : 'are');
  const counts = FATES.map((fate) => ({ fate, count: writes.filter((write) => write.fate === fate).length }));
  const [first, ...others] = counts.filter(({ count }) => count > 0);
  if (first === undefined) return { title: '', text: '' };
  const name = (fate: WriteFate['fate']): string =>
    fate === 'unknown' ? 'of unknown fate' : nameFate(fate, words);
  const all =
    ['The only write', 'Both writes'][writes.length - 1] ?? `All ${spellNumber(writes.length)} writes`;
  const subject =
    others.length === 0
      ? all
      : `${capitalize(spellNumber(first.count))} of ${spellNumber(writes.length)} writes`;
  const rest = formatList(
    others.map(({ fate, count }) => `${spellNumber(count)} ${be(count)} ${name(fate)}`),
  );
  const ending = isFinal && others.some(({ fate }) => fate === 'pending') ? ' at the end of the run' : '';
  return {
    title: `${subject} ${be(first.count)} ${name(first.fate)}`,
    text: [rest && `${capitalize(rest)}${ending}.`, describeReplies(writes)].filter(Boolean).join(' '),
  };
}

function describeReplies(writes: readonly WriteFate[]): string {
  const tookNs = writes.flatMap(({ outcome, dueNs, completedNs }) =>
    outcome === 'ok' && completedNs !== null ? completedNs - dueNs : [],
  );
  if (tookNs.length === 0) return 'No write was acknowledged.';
  const slowest = formatDuration(Math.max(...tookNs));
  return `The ${tookNs.length === 1 ? 'only' : 'slowest'} acknowledged write took ${slowest}.`;
}
