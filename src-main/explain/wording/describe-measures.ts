/** Puts what the clients experienced in the measured time into words. */
import { formatMeasurement } from '../../text/amounts.ts';
import { formatDuration } from '../../text/time-format.ts';
import {
  toMeasuredTime,
  type OperationMeasures,
  type WindowMeasures,
} from '../../trace/model/load/client-meter.ts';
import type { Latency } from '../../trace/model/load/latency.ts';
import { formatMeasuredTime } from '../../text/measured-time.ts';
import { formatWait } from './client-wait.ts';

/** Returns `2.02 s` or `at least 2.02 s`. */
export function formatLatency({ ns, isLowerBound }: Pick<Latency, 'ns' | 'isLowerBound'>): string {
  return isLowerBound ? `at least ${formatDuration(ns, 'down')}` : formatDuration(ns);
}

/** Returns a sentence such as `Measured: 4.50 s from the first fault, 225 writes.` */
export function describeMeasuredTime(measures: WindowMeasures): string {
  return `Measured: ${formatMeasuredTime(toMeasuredTime(measures))}.`;
}

/** Returns the sentence about the measured time, and one with its numbers if it has any. */
export function describeMeasures(measures: WindowMeasures): string[] {
  const { writes, reads, longestWait, throughput } = measures;
  const measured = describeMeasuredTime(measures);
  if (longestWait === null) return [measured];
  const describe = (noun: string, { p50, p99 }: OperationMeasures): string | null =>
    p50 && p99 && `${noun} latency: median ${formatLatency(p50)}, p99 ${formatLatency(p99)}.`;
  const numbers = [
    describe('Write', writes),
    describe('Read', reads),
    `Longest wait: ${formatWait(longestWait)}.`,
    writes.count > 0 &&
      throughput !== null &&
      `Throughput: ${formatMeasurement(throughput)} writes per second.`,
  ];
  return [measured, numbers.filter(Boolean).join(' ')];
}
