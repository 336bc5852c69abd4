/** Puts the latency of a run's writes into words, with the wait for a free client wherever it is material. */
import { formatDuration, type QueryResult, type WriteLatency } from '../../api/index.ts';
import { isQueueMaterial, type Latency } from '../../trace/model/load/latency-sample.ts';
import { formatLatencyParts } from '../../trace/wording/describe-load.ts';

/** Two latencies that are this close tell the same story. */
const SIMILAR_RATIO_MAX = 1.05;

export function hasMaterialQueue(latency: Latency | null): boolean {
  return latency !== null && isQueueMaterial(latency.operation?.queuedNs ?? 0, latency.ns);
}

export function describeAllWrites({ count, isSampled, p50, p99, slowest }: WriteLatency): {
  title: string;
  text: string;
} {
  if (count === 0) return { title: 'No client was writing', text: '' };
  if (p50 === null || p99 === null || slowest === null)
    return { title: 'No write was acknowledged', text: '' };
  if (count === 1) return { title: `The only write took ${formatTime(p50)}`, text: '' };
  const sentences = [
    hasMaterialQueue(p50) && `That is ${formatParts(p50)}.`,
    isSampled || hasMaterialQueue(p99)
      ? `The ${formatTail(p99)}.`
      : `The slowest acknowledged write took ${formatWithParts(slowest)}.`,
  ];
  return { title: `A typical write took ${formatTime(p50)}`, text: sentences.filter(Boolean).join(' ') };
}

/**
 * Gives the latency in the window that an experiment measures. Empty if that adds nothing.
 *
 * @param shownNs The typical latency that the view already states.
 * @param showsWhole True if the view has described all writes of the run.
 */
export function describeSinceLastFault(
  { whole, sinceLastFault }: QueryResult<'writeLatency'>,
  shownNs: number,
  showsWhole: boolean,
): string {
  const { p50 = null, p99 = null } = sinceLastFault ?? {};
  if (p50 === null || p99 === null) return '';
  const differs = (ns: number, otherNs = 0): boolean =>
    Math.max(ns, otherNs) > SIMILAR_RATIO_MAX * Math.min(ns, otherNs);
  const addsTail = hasMaterialQueue(p99) && (!showsWhole || differs(p99.ns, whole.p99?.ns));
  if (!differs(p50.ns, shownNs) && !addsTail) return '';
  return `Since the last fault began, a typical write took ${formatWithParts(p50)}.${addsTail ? ` The ${formatTail(p99)}.` : ''}`;
}

function formatTail(p99: Latency): string {
  return `slowest 1% took ${formatDuration(p99.ns)} or more${hasMaterialQueue(p99) ? `: ${formatParts(p99)}` : ''}`;
}

function formatTime({ ns, isLowerBound }: Latency): string {
  return `${isLowerBound ? 'at least ' : ''}${formatDuration(ns)}`;
}

function formatWithParts(latency: Latency): string {
  return `${formatTime(latency)}${hasMaterialQueue(latency) ? `: ${formatParts(latency)}` : ''}`;
}

function formatParts({ ns, operation }: Latency): string {
  const queuedNs = operation?.queuedNs ?? 0;
  return formatLatencyParts(queuedNs / 1e6, (ns - queuedNs) / 1e6);
}
