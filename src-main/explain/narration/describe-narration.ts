/** Writes the sentence above the cluster from a narration, the current incident and the state of the cluster. */
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { findRunningLeader, type ClusterState } from '../../trace/model/state/state.ts';
import { isOutage } from '../summary/describe-claims.ts';
import { findCompetingProposers } from '../wording/ballots.ts';
import { describeClusterState, describeMissingQuorum } from '../wording/cluster-state.ts';
import { formatList } from '../wording/format.ts';
import { joinSentences, type Happening } from './happening.ts';
import type { Narration } from './load-narration.ts';
import { describeStuckLeader } from './standing.ts';

export interface NarratedTime {
  readonly info: TraceInfo;
  readonly state: ClusterState;
  /** Null if the trace cannot be narrated, or until the narration is loaded. */
  readonly narration: Narration | null;
  /** The latest incident, and its sentence at this time. */
  readonly incident: (Incident & { readonly sentence: string }) | null;
  /** True if a hold fault keeps the leader from committing. */
  readonly isHeld: boolean;
}

/** Earlier happenings are left out if the text would be longer than this. */
const LENGTH_MAX = 190;

export function describeNarration(time: NarratedTime): string {
  const { info, state, narration, incident, isHeld } = time;
  const words = getVocabulary(info.protocol, info.coverage);
  const happenings = narration?.happenings.filter(({ text }) => text !== '') ?? [];
  const latest = happenings.at(-1);
  const held =
    isHeld &&
    describeMissingQuorum(state, info) === null &&
    `Messages are held: the leader can ${words.toCommit} only as you deliver them.`;
  const contest = words.isLed ? null : findCompetingProposers(state.nodes);
  const competing = contest && `${formatList(contest.nodes)} are competing for slot ${contest.slot}`;
  if (narration === null || latest === undefined) {
    if (held) return joinSentences(held, narration?.pending?.text);
    if (contest) return `${competing}; the highest ballot is ${words.number(contest.highest)}.`;
    // An incident that is no outage leaves open whether the cluster works. A pending write matters more.
    const isBrief = (incident !== null && isOutage(incident)) || Boolean(narration?.pending);
    const describeState = isBrief ? describeMissingQuorum : describeClusterState;
    return joinSentences(
      incident?.sentence,
      narration?.catchUp?.text,
      describeState(state, info),
      narration?.pending?.text,
    );
  }

  // A fault or a candidacy leaves open who leads.
  const isLeaderOpen =
    latest.topic === 'fault' ||
    latest.topic === 'recovery' ||
    (latest.topic === 'candidacy' && findRunningLeader(state.nodes) !== undefined);
  const standing =
    describeMissingQuorum(state, info) ??
    (narration.pending?.text ||
      held ||
      describeStuckLeader(state, info, words) ||
      (isLeaderOpen && describeClusterState(state, info)));
  const opening = latest.topic === 'ballot' && competing && `${competing}.`;
  const texts = opening ? [latest.text] : listTexts(happenings, narration.catchUp?.text ?? '', incident);
  const write = (): string => joinSentences(opening, ...texts, standing);
  while (texts.length > 1 && write().length > LENGTH_MAX) texts.shift();
  return write();
}

function listTexts(
  happenings: readonly Happening[],
  catchUp: string,
  incident: NarratedTime['incident'],
): string[] {
  const texts = happenings.map(({ text, brief = text }, at) => (at === happenings.length - 1 ? text : brief));
  // An election that ended a failover begins with the incident, which says how long the failover took.
  const claims = incident?.claims ?? [];
  const wins = selectClaims(claims, 'leader-lost').length > 0 ? selectClaims(claims, 'leader-elected') : [];
  const wonAt = happenings.findIndex(
    ({ topic, atNs }) => topic === 'elected' && wins.some((win) => win.atNs === atNs),
  );
  if (wonAt >= 0) {
    texts.fill('', 0, wonAt);
    texts[wonAt] = joinSentences(incident?.sentence, wonAt === texts.length - 1 && happenings[wonAt]?.sequel);
  }
  // Nodes catch up after they have removed their conflicting entries.
  const at = Math.max(
    0,
    happenings.findLastIndex(({ topic }) => topic === 'step-down' || topic === 'removed'),
  );
  return texts.with(at, joinSentences(texts[at], catchUp));
}
