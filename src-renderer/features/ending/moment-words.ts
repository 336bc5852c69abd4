/** The key moments of a run as buttons say them. Pure. */
import type {
  KeyMoments,
  LeaderlessRow,
  Nanoseconds,
  NodeId,
  ProtocolWords,
  ScenarioVerdict,
} from '../../../src-main/api/index.ts';
import type { SelectedItem } from '../../stores/selection.ts';
import { elapsed } from '../../wording/figures.ts';
import { ruleName } from '../../wording/verdicts.ts';

export interface ToldMoment {
  readonly atNs: Nanoseconds;
  readonly text: string;
  /** More about it, where the text is short for something. */
  readonly more?: string;
  /** What explains it. */
  readonly item?: SelectedItem;
  /** It went against a rule or an expectation. */
  readonly isWrong?: true;
}

/** Clients always wait for a moment: what is shorter tells nothing. */
const UNANSWERED_NS_MIN = 100e6;
const LATER_LOSSES_MAX = 8;

const lost = (leader: NodeId | null): string => (leader === null ? 'leader lost' : `leader ${leader} lost`);

/** In order of time. @param later stretches without a leader behind the first, where they are to be told too */
export function toldMoments(
  { leaderLost, recovered, unanswered, firstFinding }: KeyMoments,
  verdict: ScenarioVerdict | undefined,
  words: ProtocolWords,
  later: readonly LeaderlessRow[] = [],
): ToldMoment[] {
  const told: ToldMoment[] = [];
  const item = (kind: SelectedItem['kind'], id: string | number | null): Pick<ToldMoment, 'item'> =>
    id === null ? {} : { item: { kind, id: String(id) } };
  if (leaderLost)
    told.push({
      atNs: leaderLost.atNs,
      text: lost(leaderLost.leader),
      more: `From then on nobody could ${words.toCommit}`,
      ...item('election', leaderLost.election),
    });
  if (recovered) {
    const elected = `${recovered.elected ?? 'another'} leads`;
    const commit = recovered.elected === null ? words.nextCommit : `${words.nextCommit}, ${elected}`;
    const ways = { commit, election: elected, quorum: 'quorum again' } as const;
    told.push({
      atNs: recovered.atNs,
      text: ways[recovered.by],
      ...item('election', leaderLost?.election ?? null),
    });
  }
  for (const [at, { fromNs, leader, election }] of later.slice(0, LATER_LOSSES_MAX).entries()) {
    const others = at === LATER_LOSSES_MAX - 1 ? later.length - LATER_LOSSES_MAX : 0;
    told.push({
      atNs: fromNs,
      text: `${lost(leader)}${others > 0 ? `, and ${others} more` : ''}`,
      ...(others > 0 ? { more: 'All stand in Latency, as a table' } : {}),
      ...item('election', election),
    });
  }
  const lastedNs = unanswered === null ? 0 : unanswered.toNs - unanswered.fromNs;
  if (unanswered && lastedNs >= UNANSWERED_NS_MIN) {
    told.push({
      atNs: unanswered.fromNs,
      text: `clients waited ${elapsed(lastedNs)}`,
      more: 'The longest time in which clients waited and none was answered',
      ...item('operation', unanswered.operation),
    });
  }
  if (firstFinding) {
    const { atNs, event, rule, text } = firstFinding;
    told.push({
      ...{ atNs, text: `first finding: “${ruleName(rule)}” is broken`, more: text, isWrong: true },
      ...item('event', event),
    });
  }
  if (verdict?.firstUnmet) {
    const { atNs, text } = verdict.firstUnmet;
    told.push({
      atNs,
      text: `not met: ${text}`,
      more: 'The first expectation that was not met',
      isWrong: true,
    });
  }
  // Who asked just before the leader was lost waited because of that.
  const lostNs = leaderLost?.atNs ?? 0;
  const place = ({ atNs, item: shown }: ToldMoment): number =>
    shown?.kind === 'operation' && atNs <= lostNs && (unanswered?.toNs ?? 0) > lostNs ? lostNs : atNs;
  return told.toSorted((a, b) => place(a) - place(b));
}
