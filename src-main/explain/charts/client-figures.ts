/** The key numbers of a run's clients, for the Latency view and the report. */
import { formatDuration } from '../../text/time-format.ts';
import { getMeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import type { WindowMeasures } from '../../trace/model/load/client-meter.ts';
import type { Latency } from '../../trace/model/load/latency.ts';

export interface ClientFigure extends Pick<Latency, 'ns' | 'isLowerBound'> {
  readonly subject: 'write' | 'read' | 'wait';
  /** Such as `write latency, p99`. */
  readonly name: string;
  /** Such as `2.02 s`, `≥ 2.02 s` or `unknown`. */
  readonly value: string;
}

/** Leaves out the numbers that the measured time has no operations for. */
export function listClientFigures(measures: WindowMeasures, coverage: Coverage): ClientFigure[] {
  const { writes, reads, longestWait: wait } = measures;
  const describe = (
    subject: ClientFigure['subject'],
    name: string,
    latency: Latency | null,
  ): ClientFigure[] => {
    if (latency === null) return [];
    const { ns } = latency;
    const certainty = getMeasureCertainty('latency', coverage, ns / 1e6);
    const isLowerBound = latency.isLowerBound || certainty === 'at-least';
    const known = isLowerBound ? `≥ ${formatDuration(ns, 'down')}` : formatDuration(ns);
    return [{ subject, name, ns, isLowerBound, value: certainty === 'unknown' ? 'unknown' : known }];
  };
  return [
    ...describe('write', 'write latency, median', writes.p50),
    ...describe('write', 'write latency, p99', writes.p99),
    ...describe('read', 'read latency, median', reads.p50),
    ...describe('read', 'read latency, p99', reads.p99),
    ...describe('wait', 'longest wait', wait && { ns: wait.waitedNs, isLowerBound: wait.isOpen }),
  ];
}
