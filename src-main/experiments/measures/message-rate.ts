import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { MeasuredValue } from './measured-value.ts';

/** Measures `clusterMessages` for one group. It leaves out the wait for the first leader, in which the nodes are silent. */
export class MessageRateCollector {
  readonly kinds = new Set<EventKind>(['send', 'role']);
  readonly #sentNs: Nanoseconds[] = [];
  #firstLeaderNs: Nanoseconds | undefined;

  feed(event: TraceEvent): void {
    if (event.kind === 'send') this.#sentNs.push(event.atNs);
    else if (event.kind === 'role' && event.to === 'leader') this.#firstLeaderNs ??= event.atNs;
  }

  read(window: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds }): Record<string, MeasuredValue> {
    const [fromNs, toNs] = [Math.max(window.fromNs, this.#firstLeaderNs ?? 0), window.toNs];
    const messages = this.#sentNs.filter((atNs) => fromNs <= atNs && atNs <= toNs).length;
    return { clusterMessages: toNs > fromNs ? (messages * 1e9) / (toNs - fromNs) : null };
  }
}
