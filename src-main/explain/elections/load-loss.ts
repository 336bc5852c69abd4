/** Says how the leader was lost at the start of a failover, from the same claim as the summary. */
import type { NodeId } from '../../consensus/replica.ts';
import type { ClaimOf } from '../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { loadEventsAround } from '../causes/log-evidence.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { hedge } from '../summary/fault-sentences.ts';
import { findTriggers, type RunRows } from '../summary/find-incidents.ts';
import { formatLossVerb } from '../summary/incident-title.ts';
import { loadRunRows } from '../summary/load-run-rows.ts';
import { claimLoss, findSuccession, findWonElection } from '../summary/loss-claim.ts';
import { isolatesNode } from '../wording/fault-phrases.ts';

export interface LossDescription {
  /** A clause without a full stop, such as `n2 was killed`. */
  readonly label: string;
  readonly sentence: string;
}

type LossClaim = ClaimOf<'leader-lost'>;

/**
 * Returns a function that describes the loss, or returns null if the failover did not begin with the loss of a known
 * leader. Without `rows`, it reads them once, so create a new loader when a live run has changed.
 */
export function createLossLoader(
  ask: TraceQueryFunction,
  rows?: RunRows,
): (failover: { readonly startedNs: Nanoseconds }) => Promise<LossDescription | null> {
  let loading: Promise<RunRows> | undefined;
  return async ({ startedNs }) => {
    const run = rows ?? (await (loading ??= loadRunRows(ask)));
    const period = run.periods.find(({ fromNs }) => fromNs === startedNs);
    if (period === undefined) return null;
    const triggers = findTriggers(period, run);
    const loss = await claimLoss(ask, period, triggers, run);
    if (loss === undefined) return null;
    const { node, how, successor } = loss;
    const isCutOff =
      how === 'lost-quorum' && triggers.some((fault) => isolatesNode(fault, node, run.info.nodes));
    const label = `${node} ${isCutOff ? hedge('was isolated', loss) : formatLossVerb(loss)}`;
    const sender = await findHigherTermSender(ask, loss, period, run);
    const why =
      loss.reason && hasServerClocks(run.info.coverage) ? `: ${loss.reason.replace(/\.$/, '')}` : '';
    if (sender === undefined)
      return { label, sentence: `${label}${successor ? ` to ${successor}` : ''}${why}.` };
    const { term } = getVocabulary(run.info.protocol, run.info.coverage);
    const effect = how === 'deposed' ? `${hedge('deposed', loss)} ${node}` : label;
    return { label, sentence: `${sender} had a higher ${term}, and ${effect}.` };
  };
}

/** Returns the node whose message made the leader step down before it had a successor, if the trace shows it. */
async function findHigherTermSender(
  ask: TraceQueryFunction,
  { node, how, evidence: [id] }: LossClaim,
  period: LeaderlessPeriodRow,
  run: RunRows,
): Promise<NodeId | undefined> {
  if (id === undefined || (how !== 'deposed' && how !== 'stepped-down')) return undefined;
  const stepDown = (await ask('event', { id }))?.event;
  if (stepDown?.kind !== 'role' || stepDown.from !== 'leader') return undefined;
  const next = findSuccession(period, run);
  if (next && stepDown.atNs > next.electedNs) return undefined;
  if (hasServerClocks(run.info.coverage)) return findLoggedSender(ask, run, node, stepDown.atNs);
  if (stepDown.cause === undefined) return undefined;
  const cause = (await ask('event', { id: stepDown.cause }))?.event;
  const term = findWonElection(period, run)?.term ?? Infinity;
  // A Paxos rejection carries the rejected ballot, and ends a leadership only if its sender promised a higher one.
  return cause?.kind === 'deliver' && (cause.term > term || cause.type === 'Reject') ? cause.from : undefined;
}

async function findLoggedSender(
  ask: TraceQueryFunction,
  run: RunRows,
  leader: NodeId,
  atNs: Nanoseconds,
): Promise<NodeId | undefined> {
  for (const event of await loadEventsAround(ask, run, ['complaint'], atNs, WINDOW_NS.reaction))
    if (event.kind === 'complaint' && event.source === leader && event.about === 'higher-term')
      return event.peer;
  return undefined;
}
