/** Explains a long election that no fault held up by what its rounds show. */
import type { TraceQueryFunction } from '../../api/index.ts';
import { isFailedRound, sumRoundsMs } from '../elections/describe-failed-rounds.ts';
import { pluralize } from '../wording/format.ts';
import type { DiagnosedRun } from './log-evidence.ts';
import type { OutagePhase } from './outage-phases.ts';
import type { Suspect } from './suspect.ts';
import { createUnknown } from './unknown-cause.ts';

const UNEXPLAINED_LENGTH: Suspect = {
  ...createUnknown(
    'Why the elections failed, on the Timeline. No fault kept a quorum from electing a leader for that long.',
  ),
  role: 'prolonged',
};

/** The cause is unknown unless rounds that failed for a known reason took most of the phase. */
export async function explainLongElection(
  ask: TraceQueryFunction,
  { fromNs, toNs, isOpen }: OutagePhase,
  { elections }: DiagnosedRun,
): Promise<Suspect> {
  const election = isOpen
    ? 'open'
    : elections.findLast(({ electedNs }) => fromNs < electedNs && electedNs <= toNs)?.number;
  const rounds = (election && (await ask('electionRounds', { election }))?.rounds) || [];
  const failed = rounds.filter(
    (round) =>
      isFailedRound(round) && round.outcome !== 'unknown' && fromNs <= round.fromNs && round.fromNs < toNs,
  );
  const [first] = failed;
  if (first === undefined || sumRoundsMs(failed) * 1e6 <= (toNs - fromNs) / 2) return UNEXPLAINED_LENGTH;
  const isSplitVote =
    sumRoundsMs(failed.filter(({ outcome }) => outcome === 'split')) > sumRoundsMs(failed) / 2;
  const text = `The first of ${pluralize(failed.length, 'failed round')} began.`;
  const filter = { kinds: ['role' as const], sources: [...first.candidates] };
  const { events } = await ask('events', { fromNs: first.fromNs, toNs: first.toNs + 1, limit: 1, filter });
  return {
    kind: 'failed-rounds',
    node: null,
    certainty: 'logged',
    role: 'prolonged',
    ...(isSplitVote && { isSplitVote, title: 'Split votes' }),
    observations: [{ nodes: [], atNs: first.fromNs, text, events: events.map(({ event }) => event) }],
  };
}
