import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { MeasuredValue } from './measured-value.ts';

/** Measures `clusterMessages` for one group. It leaves out the wait for the first leader, in which the nodes are silent. */
export class MessageRateCollector {
  readonly kinds = new Set<EventKind>(['send', 'role', 'operator']);
  #fromNs: Nanoseconds = 0;
  #hasHadLeader = false;
  #messages = 0;

  feed(event: TraceEvent): void {
    if (event.kind === 'send') this.#messages++;
    const isFirstLeader = event.kind === 'role' && event.to === 'leader' && !this.#hasHadLeader;
    // The history that builds given logs is not part of the trial.
    const areLogsBuilt =
      event.kind === 'operator' && parseRecordedCommand(event.command)?.kind === 'logs-built';
    if (isFirstLeader || areLogsBuilt)
      [this.#fromNs, this.#messages, this.#hasHadLeader] = [event.atNs, 0, isFirstLeader];
  }

  read(endNs: Nanoseconds): Record<string, MeasuredValue> {
    return { clusterMessages: endNs > this.#fromNs ? (this.#messages * 1e9) / (endNs - this.#fromNs) : null };
  }
}
