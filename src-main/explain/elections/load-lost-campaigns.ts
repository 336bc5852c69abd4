/** Finds the elections that the steps of a run with given logs started, and that their candidates did not win. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { GivenLogsStart } from '../../trace/model/given-logs-start.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { EventFilter } from '../../trace/model/queries/query-schemas.ts';
import type { EventDetail } from '../../trace/model/queries/rows.ts';
import {
  reduceAnswer,
  startTrialElection,
  type TrialElection,
} from '../../trace/model/state/given-logs-state.ts';
import { describeResult, describeVotes } from './describe-trial-election.ts';

export interface LostCampaign {
  readonly candidate: NodeId;
  readonly term: Term;
  /** The other nodes that voted for the candidate, and those that refused. */
  readonly granted: readonly NodeId[];
  readonly refused: readonly NodeId[];
  /** The sentences of the Cluster view. */
  readonly text: string;
}

export interface LostCampaigns {
  readonly lost: readonly LostCampaign[];
  /** False if the run has more campaigns than were examined. */
  readonly isComplete: boolean;
}

const CAMPAIGNS_MAX = 200;
/** Each query for the events of one campaign returns up to this many. */
const EVENTS_MAX = 1_000;

export async function loadLostCampaigns(ask: TraceQueryFunction): Promise<LostCampaigns> {
  const { givenLogs, nodes, options } = await ask('info', {});
  if (!givenLogs || givenLogs.builtNs === null) return { lost: [], isComplete: true };
  const commands = await listEvents(ask, givenLogs.builtNs, { kinds: ['operator'], sources: [...nodes] });
  const requests = commands.filter(
    ({ event }) => event.kind === 'operator' && parseRecordedCommand(event.command)?.kind === 'campaign',
  );
  const lost: LostCampaign[] = [];
  for (const request of requests.slice(0, CAMPAIGNS_MAX)) {
    const campaign = await loadCampaign(ask, request, givenLogs, options);
    if (campaign) lost.push(campaign);
  }
  return { lost, isComplete: requests.length <= CAMPAIGNS_MAX && commands.length < EVENTS_MAX };
}

/** Campaigns can overlap, so this cannot use the latest election of the cluster's state. */
async function loadCampaign(
  ask: TraceQueryFunction,
  { id, event: { source, atNs } }: EventDetail,
  start: GivenLogsStart,
  options: object,
): Promise<LostCampaign | undefined> {
  const roles = (await listEvents(ask, atNs, { kinds: ['role'], sources: [source] })).map(
    ({ event }) => event,
  );
  const at = roles.findIndex(({ cause }) => cause === id);
  const [first, next] = at < 0 ? [] : roles.slice(at);
  if (first?.kind !== 'role') return undefined;
  const hasPassedPreVote =
    first.to === 'pre-candidate' &&
    next?.kind === 'role' &&
    next.from === first.to &&
    next.to === 'candidate';
  const { nodes } = await ask('stateAt', { atNs });
  const started = startTrialElection(hasPassedPreVote ? next : first, start, nodes);
  if (started === undefined) return undefined;
  const later = roles.slice(at + (hasPassedPreVote ? 2 : 1));
  // After a PreVote that failed, the same term can be won by another campaign.
  if (!started.isPreVote && later.reduce(reduceAnswer, started).isWon) return undefined;
  const election = (await listAnswers(ask, started, later[0]?.atNs ?? Infinity)).reduce(
    reduceAnswer,
    started,
  );
  return {
    candidate: source,
    term: election.term,
    granted: election.granted.toSorted(),
    refused: election.refused.map(({ voter }) => voter).toSorted(),
    text: [
      describeResult(election, nodes, options, true),
      ...describeVotes(election, nodes, options).map(({ text }) => text),
    ].join(' '),
  };
}

/** @param endNs When the candidate's role next changed. It counts no PreVote after that. */
async function listAnswers(
  ask: TraceQueryFunction,
  { candidate, term, isPreVote, startedNs }: TrialElection,
  endNs: Nanoseconds,
): Promise<TraceEvent[]> {
  const grants = isPreVote
    ? await listEvents(ask, startedNs, { kinds: ['tally'], sources: [candidate] })
    : await listEvents(ask, startedNs, { kinds: ['vote'], term });
  const refusals = await listEvents(ask, startedNs, {
    kinds: ['refuse'],
    what: [isPreVote ? 'PreVote' : 'RequestVote'],
  });
  const answers = grants.map(({ event }) => event).filter(({ atNs }) => !isPreVote || atNs <= endNs);
  const done = new Set<NodeId>();
  for (const { event } of refusals) {
    if (event.kind !== 'refuse' || event.peer !== candidate || done.has(event.source)) continue;
    // A refusal records no term, but the delivery of its request does.
    const request = event.cause === undefined ? undefined : (await ask('event', { id: event.cause }))?.event;
    if (request?.kind !== 'deliver' || request.term < term) continue;
    done.add(event.source);
    if (request.term === term) answers.push(event);
  }
  return answers;
}

async function listEvents(
  ask: TraceQueryFunction,
  fromNs: Nanoseconds,
  filter: EventFilter,
): Promise<EventDetail[]> {
  return (await ask('events', { fromNs, toNs: Number.MAX_SAFE_INTEGER, limit: EVENTS_MAX, filter })).events;
}
