/** The sentences about a load that was not sustained, and about the parts of a latency. Runs and experiments share them. */
import { formatExactNumber, formatInteger, formatReachedRate } from '../../text/amounts.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { capitalize, pluralize } from '../../text/words.ts';
import { isOverload, type Backlog } from '../model/load/backlog.ts';
import { CLIENTS_MAX } from '../model/load/clients-max.ts';

/** Returns `write`, `read` or `operation`. */
export function getOperationNoun({ readShare }: Pick<Backlog, 'readShare'>): string {
  if (readShare === 0) return 'write';
  return readShare === 1 ? 'read' : 'operation';
}

/** Formats a requested rate, such as `50 writes per second`. */
export function formatLoad(load: Pick<Backlog, 'perSecond' | 'readShare'>): string {
  return `${formatExactNumber(load.perSecond)} ${getOperationNoun(load)}${load.perSecond === 1 ? '' : 's'} per second`;
}

/** Returns a clause, such as `465 of 1,000 operations were due but never sent`. */
export function formatUnsent({ due, sent }: Backlog): string {
  return due === sent
    ? `${pluralize(due, 'operation was', 'operations were')} due and sent, but the clients never caught up`
    : `${formatInteger(due - sent)} of ${formatInteger(due)} operations ${due - sent === 1 ? 'was' : 'were'} due but never sent`;
}

/** Returns the title of an overload, without a full stop. */
export function formatOverloadTitle(backlog: Backlog): string {
  return `The load of ${formatLoad(backlog)} was not sustained`;
}

/** Says how many operations were due and sent, and why. It does not begin with a capital letter. */
export function describeQueueAtEnd(backlog: Backlog): string {
  const { trend, due, sent } = backlog;
  if (trend === 'rising')
    return `the latency was still rising when the workload ended. Only a longer run can show whether the cluster sustains ${formatLoad(backlog)}.`;
  const unsent = formatUnsent(backlog);
  if (trend === 'draining') return `${unsent}, because the workload ended before the clients had caught up.`;
  const counts = due === sent ? `${unsent}.` : `${unsent}. Only ${pluralize(sent, 'was', 'were')} sent.`;
  return `${counts} ${describeBusyClients(backlog)}`;
}

export function describeBusyClients({ trend, clients, reachedPerSecond }: Backlog): string {
  const who = ['The only client was', 'Both clients were'][clients - 1] ?? `All ${clients} clients were`;
  return trend === 'saturated'
    ? `${who} busy, and reached ${formatReachedRate(reachedPerSecond)} per second.`
    : `${who} still waiting for the cluster at the end.`;
}

/** Says what to change. The time in the queue does not show whether the clients or the cluster are the limit. */
export function adviseOnOverload(
  { trend, clients, perSecond, reachedPerSecond }: Backlog,
  isSimulated: boolean,
): string {
  if (trend !== 'saturated')
    return 'Let the workload run until the cluster answers again. If the cluster is only slow, raise workload.clients.';
  const needed = Math.ceil((clients * perSecond) / reachedPerSecond);
  if (needed > CLIENTS_MAX || clients === CLIENTS_MAX)
    return `The lab cannot generate this load: at this latency it needs at least ${formatInteger(Math.max(needed, clients + 1))} clients, and the limit is ${CLIENTS_MAX}. The cluster may be at its own limit too. Lower workload.perSecond.`;
  const suggested = Math.min(2 ** Math.ceil(Math.log2(1.5 * needed)), CLIENTS_MAX);
  return `Set workload.clients to ${suggested}. If the rate does not rise, the cluster ${isSimulated ? '' : 'or this machine '}is the limit.`;
}

/** Returns the sentences that follow the title of an overload, or those about a queue that is no overload. */
export function describeBacklog(backlog: Backlog, isSimulated: boolean): string {
  const queue = capitalize(describeQueueAtEnd(backlog));
  return isOverload(backlog) ? `${queue} ${adviseOnOverload(backlog, isSimulated)}` : queue;
}

/** Formats the two parts of a latency, such as `742 ms waiting for a free client, and 101 ms for the cluster's answer`. */
export function formatLatencyParts(queuedMs: number, answerMs: number): string {
  return `${formatMilliseconds(queuedMs)} waiting for a free client, and ${formatMilliseconds(answerMs)} for the cluster's answer`;
}
