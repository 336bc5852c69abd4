/** Turns what the clients experienced in the measured window into the values of a trial. */
import { toMeasuredTime, type WindowMeasures } from '../../trace/model/load/client-meter.ts';
import type { ClientRecord } from '../../trace/model/load/client-record.ts';
import type { Latency } from '../../trace/model/load/latency.ts';
import { LATENCY_MEASURES, UNANSWERED_SHARES, getPartNames } from './latency-measures.ts';
import { toLoadValues } from './load-values.ts';
import { toMeasuredValue, type MeasuredValue } from './measured-value.ts';
import { toWindowValues } from './window-values.ts';

export function toClientValues(
  record: ClientRecord,
  measures: WindowMeasures,
): Record<string, MeasuredValue> {
  const { window, longestWait, throughput } = measures;
  const values: Record<string, MeasuredValue> = {
    downtime: longestWait && toMeasuredValue(longestWait.waitedNs, longestWait.isOpen),
    throughput,
    ...toLoadValues(record, window),
    ...toWindowValues(toMeasuredTime(measures)),
  };
  for (const [id, { kind, share }] of LATENCY_MEASURES) {
    const { count, unanswered, p50, p99 } = measures[`${kind}s`];
    Object.assign(values, toLatencyValues(id, share === 0.5 ? p50 : p99));
    values[UNANSWERED_SHARES[kind]] = count === 0 ? null : unanswered / count;
  }
  return values;
}

/** The parts are stored only if the operation waited for a client. */
function toLatencyValues(id: string, latency: Latency | null): Record<string, MeasuredValue> {
  if (latency === null) return { [id]: null };
  const { ns, isLowerBound, operation: { queuedNs = 0, answerNs = 0 } = {} } = latency;
  const { queued, answer } = getPartNames(id);
  return {
    [id]: toMeasuredValue(ns, isLowerBound),
    ...(queuedNs > 0 && { [queued]: queuedNs / 1e6, [answer]: answerNs / 1e6 }),
  };
}
