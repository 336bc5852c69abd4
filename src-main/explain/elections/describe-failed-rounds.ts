/** Sums up the rounds of an election that did not end it. */
import { formatMilliseconds } from '../../text/time-format.ts';
import { spellCount } from '../../text/words.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRound } from '../../trace/model/rounds/election-rounds.ts';
import { describeOutcome } from './describe-round.ts';

/** A part of an election is named after the largest one if it took at least this share of the time. */
export const NOTABLE_SHARE = 0.1;

export function sumRoundsMs(rounds: readonly ElectionRound[]): number {
  return rounds.reduce((sum, { ms }) => sum + ms, 0);
}

export function isFailedRound({ outcome, ms }: ElectionRound): boolean {
  return outcome !== 'won' && outcome !== 'pending' && ms > 0;
}

/** Returns a clause such as `two leaders were elected but could not commit`. */
export function describeUncommittedLeaders(count: number, words: ProtocolVocabulary): string {
  return `${spellCount(count, 'leader')} ${count === 1 ? 'was' : 'were'} elected but could not ${words.toCommit}`;
}

/** Returns a clause with the time that the rounds added, and their main reasons. */
export function describeFailedRounds(rounds: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const totalMs = sumRoundsMs(rounds);
  const start = `${spellCount(rounds.length, 'failed round')} added ${formatMilliseconds(totalMs)}`;
  const leaders = rounds.filter(({ outcome }) => outcome === 'no-commit').length;
  // These are named however short their rounds were, because the user has seen them become leaders.
  if (leaders > 0 && rounds.length > 2)
    return `${start}${leaders < rounds.length ? ', and' : ':'} ${describeUncommittedLeaders(leaders, words)}`;
  const kinds = [...Map.groupBy(rounds, ({ outcome }) => outcome).values()];
  if (kinds.length === 1 || rounds.length === 2)
    return `${start}: ${kinds.map((kind) => describeOutcome(kind, words)).join(', and then ')}`;
  const largest = kinds
    .sort((a, b) => sumRoundsMs(b) - sumRoundsMs(a))
    .filter((kind, at) => at === 0 || (at === 1 && sumRoundsMs(kind) > totalMs * NOTABLE_SHARE));
  if (largest.length === 1) return `${start}, mostly because ${describeOutcome(largest.flat(), words)}`;
  const reasons = largest.map(
    (kind) => `${formatMilliseconds(sumRoundsMs(kind))} because ${describeOutcome(kind, words)}`,
  );
  return `${start}: ${reasons.join(', and ')}`;
}
