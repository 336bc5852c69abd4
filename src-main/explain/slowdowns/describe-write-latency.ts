/** Puts the latency of a run's writes into words, with the wait for a free client wherever it is material. */
import { formatDuration } from '../../api/index.ts';
import type { OperationMeasures } from '../../trace/model/load/client-meter.ts';
import { isQueueMaterial, type Latency } from '../../trace/model/load/latency.ts';
import { formatLatencyParts } from '../../trace/wording/describe-load.ts';
import { formatLatency } from '../wording/describe-measures.ts';

function hasMaterialQueue(latency: Latency | null): boolean {
  return latency !== null && isQueueMaterial(latency.operation?.queuedNs ?? 0, latency.ns);
}

export function describeAllWrites({ count, unanswered, p50, p99, max }: OperationMeasures): {
  title: string;
  text: string;
} {
  if (count === 0) return { title: 'No client was writing in the measured time', text: '' };
  if (p50 === null || p99 === null || max === null || unanswered === count)
    return { title: 'No write was acknowledged', text: '' };
  if (count === 1) return { title: `The only write took ${formatLatency(p50)}`, text: '' };
  const sentences = [
    hasMaterialQueue(p50) && `That is ${formatParts(p50)}.`,
    hasMaterialQueue(p99) ? `The ${formatTail(p99)}.` : `The slowest write took ${formatWithParts(max)}.`,
  ];
  return { title: `A typical write took ${formatLatency(p50)}`, text: sentences.filter(Boolean).join(' ') };
}

function formatTail(p99: Latency): string {
  return `slowest 1% took ${formatDuration(p99.ns)} or more${hasMaterialQueue(p99) ? `: ${formatParts(p99)}` : ''}`;
}

function formatWithParts(latency: Latency): string {
  return `${formatLatency(latency)}${hasMaterialQueue(latency) ? `: ${formatParts(latency)}` : ''}`;
}

function formatParts({ operation }: Latency): string {
  const { queuedNs = 0, answerNs = 0 } = operation ?? {};
  return formatLatencyParts(queuedNs / 1e6, answerNs / 1e6);
}
