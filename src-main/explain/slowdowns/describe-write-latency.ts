/** Puts the latency of a run's writes into words, with the wait for a free client wherever it is material. */
import type { OperationMeasures } from '../../trace/model/load/client-meter.ts';
import { isQueueMaterial, type Latency } from '../../trace/model/load/latency.ts';
import { formatLatencyParts } from '../../trace/wording/describe-load.ts';
import { formatLatency } from '../wording/describe-measures.ts';

function hasMaterialQueue(latency: Latency): boolean {
  return isQueueMaterial(latency.operation?.queuedNs ?? 0, latency.ns);
}

export function describeAllWrites({ count, unanswered, p50, max }: OperationMeasures): {
  title: string;
  text: string;
} {
  if (count === 0) return { title: 'No client was writing in the measured time', text: '' };
  if (p50 === null || max === null || unanswered === count)
    return { title: 'No write was acknowledged', text: '' };
  if (count === 1) return { title: `The only write took ${formatLatency(p50)}`, text: '' };
  const sentences = [
    hasMaterialQueue(p50) && `That is ${formatParts(p50)}.`,
    `The slowest write took ${formatLatency(max)}${hasMaterialQueue(max) ? `: ${formatParts(max)}` : ''}.`,
  ];
  return { title: `A typical write took ${formatLatency(p50)}`, text: sentences.filter(Boolean).join(' ') };
}

function formatParts({ operation }: Latency): string {
  const { queuedNs = 0, answerNs = 0 } = operation ?? {};
  return formatLatencyParts(queuedNs / 1e6, answerNs / 1e6);
}
