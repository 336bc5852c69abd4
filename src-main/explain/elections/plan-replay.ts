/** Plans the replay of an election: each round at a speed that suits it, without the waits between rounds. */
import { formatDuration } from '../../text/time-format.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type { ElectionRound } from '../../trace/model/rounds/election-rounds.ts';
import { getElectionEndNs } from '../drawing/spans.ts';
import { pluralize } from '../wording/format.ts';
import { describeRound } from './describe-round.ts';

/** A time range that is played at one speed. */
export interface ReplayPart {
  readonly fromNs: Nanoseconds;
  readonly untilNs: Nanoseconds;
  readonly rate: number;
  /** Says how the latest round ended. */
  readonly caption?: string | undefined;
}

/** Wall-clock times. The rounds share `election`, within the limits for one round. */
const SHOWN_NS = { election: 20e9, roundMin: 4e9, roundMax: 10e9, commit: 3e9, outcome: 2e9 } as const;
/** The fractions of a round's wall-clock time before, during and after its messages. */
const SHARES = { leadIn: 0.05, messages: 0.7, outcome: 0.25 } as const;
const RATE_MIN = 1 / 1_000;
const ROUNDS_MAX = 14;

/** Returns a round speed, such as 1/300, at which `ns` of the run takes at most `shownNs`. */
function chooseRate(ns: Nanoseconds, shownNs: Nanoseconds): number {
  if (ns > shownNs) return Math.ceil(ns / shownNs);
  const timesSlower = Math.min(shownNs / ns, 1 / RATE_MIN);
  const step = 10 ** Math.floor(Math.log10(timesSlower));
  return 1 / (Math.floor(timesSlower / step) * step);
}

/** A long election leaves out its PreVotes, and then the rounds in the middle. The first round is always played. */
function selectRounds(rounds: readonly ElectionRound[]): readonly ElectionRound[] {
  // A round that ran beside another one has no time of its own.
  const timed = rounds.filter(({ fromNs, toNs, outcome }) => toNs > fromNs || outcome === 'won');
  if (timed.length <= ROUNDS_MAX) return timed;
  const kept = timed.filter(({ pre }, at) => !pre || at === 0);
  return kept.toSpliced(ROUNDS_MAX / 2, Math.max(0, kept.length - ROUNDS_MAX));
}

/** Says what lies between a round's last message and `nextNs`, where the replay continues. */
function describeSkip(round: ElectionRound, nextNs: Nanoseconds, rounds: readonly ElectionRound[]): string {
  const time = formatDuration(nextNs - round.settledNs);
  if (nextNs <= round.toNs) return `Skipping a wait of ${time}.`;
  // The list of a very long election ends before its last round.
  if (rounds.every(({ toNs }) => toNs < nextNs)) return `Skipping the remaining rounds (${time}).`;
  const { length } = rounds.filter(({ fromNs }) => round.toNs <= fromNs && fromNs < nextNs);
  return `Skipping ${pluralize(length, 'round')} (${time}).`;
}

/** Returns the parts in time order, or none if no round is recorded. */
export function planElectionReplay(
  election: ElectionRow,
  rounds: readonly ElectionRound[],
  words: ProtocolVocabulary,
): ReplayPart[] {
  const played = selectRounds(rounds);
  if (played.length === 0) return [];
  const shownNs = Math.min(Math.max(SHOWN_NS.election / played.length, SHOWN_NS.roundMin), SHOWN_NS.roundMax);
  const parts: ReplayPart[] = [];
  let caption: string | undefined;
  let rate = RATE_MIN;
  const add = (startNs: Nanoseconds, endNs: Nanoseconds): void => {
    const fromNs = Math.max(Math.round(startNs), parts.at(-1)?.untilNs ?? 0);
    const untilNs = Math.round(endNs);
    if (untilNs > fromNs) parts.push({ fromNs, untilNs, rate, caption });
  };
  for (const [at, round] of played.entries()) {
    const { settledNs, toNs, candidacies } = round;
    // The candidacy that deposed the leader began before the failover.
    const fromNs = Math.min(round.fromNs, ...(at === 0 ? candidacies.map((one) => one.startedNs) : []));
    rate = chooseRate(settledNs - fromNs, shownNs * SHARES.messages);
    add(fromNs - shownNs * SHARES.leadIn * rate, settledNs);
    const untilNs = Math.min(toNs, settledNs + shownNs * SHARES.outcome * rate);
    const nextNs = played[at + 1]?.fromNs ?? election.electedNs;
    caption = describeRound(round, words);
    if (untilNs < nextNs) caption += ` ${describeSkip(round, nextNs, rounds)}`;
    add(settledNs, untilNs);
  }
  const endNs = getElectionEndNs(election);
  rate = Math.max(rate, chooseRate(endNs - election.electedNs, SHOWN_NS.commit));
  add(election.electedNs, endNs + SHOWN_NS.outcome * rate);
  return parts;
}
