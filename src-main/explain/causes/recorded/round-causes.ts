/** Explains an outage that no fault held up by its failed election rounds or its competing candidates or proposers. */
import { selectClaims, type ClaimedIncident } from '../../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import { isFailedRound, sumRoundsMs } from '../../elections/describe-failed-rounds.ts';
import { pluralize } from '../../wording/format.ts';
import type { DiagnosedRun } from '../log-evidence.ts';
import { getNextCheck } from '../next-checks.ts';
import type { OutagePhase } from './outage-phases.ts';
import { readRunTimers } from '../run-timers.ts';
import { observe, type Suspect } from '../suspect.ts';
import { createUnknown } from '../unknown-cause.ts';
import { getChangedRuleCheck } from '../changed-rule-check.ts';

const UNEXPLAINED_LENGTH: Suspect = {
  ...createUnknown(
    'Why the elections failed, on the Timeline. No fault kept a quorum from electing a leader for that long.',
  ),
  role: 'prolonged',
};

/** One preemption is ordinary contention. */
const PREEMPTIONS_MIN = 2;
const PREEMPTIONS_MAX = 1_000;

/** The cause is unknown unless rounds that failed for a known reason took most of the phase. */
export async function explainLongElection(
  ask: TraceQueryFunction,
  { fromNs, toNs, isOpen }: OutagePhase,
  { elections, info }: DiagnosedRun,
): Promise<Suspect> {
  // Server logs may lack whole rounds, so theirs do not show where the time went.
  if (hasServerClocks(info.coverage)) return UNEXPLAINED_LENGTH;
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
  const check = getChangedRuleCheck(info);
  const filter = { kinds: ['role' as const], sources: [...first.candidates] };
  const { events } = await ask('events', { fromNs: first.fromNs, toNs: first.toNs + 1, limit: 1, filter });
  return {
    kind: 'failed-rounds',
    node: null,
    certainty: 'logged',
    role: 'prolonged',
    ...(isSplitVote && { isSplitVote, title: 'Split votes' }),
    ...(check !== undefined && { check }),
    observations: [{ nodes: [], atNs: first.fromNs, text, events: events.map(({ event }) => event) }],
  };
}

/** Explains a stall of basic Paxos in which proposers kept preempting each other's ballots. */
export async function explainPreemptions(
  ask: TraceQueryFunction,
  { fromNs, toNs }: OutagePhase,
): Promise<Suspect[]> {
  const range = { fromNs: Math.round(fromNs), toNs: Math.round(toNs), limit: PREEMPTIONS_MAX };
  const { events } = await ask('events', { ...range, filter: { kinds: ['ballot'] } });
  const preempted = events
    .map(({ event }) => event)
    .filter((event) => event.kind === 'ballot' && event.stage === 'outbid');
  const [first] = preempted;
  if (first === undefined || preempted.length < PREEMPTIONS_MIN) return [];
  return [
    {
      kind: 'failed-rounds',
      node: null,
      certainty: 'logged',
      title: 'Competing proposers',
      check: 'Whether the backoff (backOffMs) is longer than the two round trips and the syncs of a ballot.',
      observations: [observe(first, 'Its ballot was preempted, and more ballots were preempted after it.')],
    },
  ];
}

/** Explains the loss of a new leader to a candidate whose timer had expired before it could hear of that leader. */
export async function explainRivalCandidate(
  ask: TraceQueryFunction,
  { claims }: ClaimedIncident,
  { elections, info }: DiagnosedRun,
): Promise<Suspect | undefined> {
  const [elected] = selectClaims(claims, 'leader-elected');
  const index = elections.findIndex(({ electedNs }) => electedNs === elected?.atNs);
  const [lost, next] = [elections[index - 1], elections[index]];
  if (!lost || !next || next.firstCandidacyNs > lost.electedNs + readRunTimers(info).heartbeatNs)
    return undefined;
  const range = { fromNs: next.firstCandidacyNs, toNs: next.firstCandidacyNs + 1, limit: 1 };
  const [rival] = (await ask('events', { ...range, filter: { kinds: ['role'], sources: next.candidates } }))
    .events;
  if (rival === undefined || rival.event.source === lost.leader) return undefined;
  return {
    kind: 'disruptive-member',
    node: rival.event.source,
    certainty: 'likely',
    check: getChangedRuleCheck(info) ?? getNextCheck('failed-rounds', 'other'),
    observations: [
      observe(rival.event, `It started an election before it had heard that ${lost.leader} had won.`),
    ],
  };
}
