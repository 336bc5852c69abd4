import { formatTimestamp } from '../../text/time-format.ts';
import type { Scenario } from '../scenario.ts';

/** Returns an `onSimulated` listener that reports the virtual time, at most once in `everyMs` of real time. */
export function reportSimulatedTime(
  { cluster }: Scenario,
  everyMs: number,
  report: (text: string) => void,
): (atNs: number) => void {
  let [reportedMs, lastNs] = [performance.now(), 0];
  let label = cluster.groups === undefined ? 'Simulating' : 'Simulating all ranges';
  return (atNs) => {
    if (atNs < lastNs) label = 'Repeating the run to record one range';
    lastNs = atNs;
    if (performance.now() - reportedMs < everyMs) return;
    reportedMs = performance.now();
    report(`${label}: at ${formatTimestamp(atNs, 1)}`);
  };
}
