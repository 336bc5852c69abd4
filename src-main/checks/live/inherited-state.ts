/** Reconstructs the initial key-value state of a forked run from the events that it inherited. */
import type { TraceEvent } from '../../trace/model/events.ts';
import { InheritedEntries } from '../../trace/inherited-entries.ts';
import type { Operation } from '../model/linearizability/operation.ts';
import { inheritedEntriesToOperations } from '../trace/inherited-operations.ts';

export class ForkInheritedStateTracker {
  readonly #clientSessions: boolean;
  #entries: InheritedEntries | undefined = new InheritedEntries();

  constructor(clientSessions: boolean) {
    this.#clientSessions = clientSessions;
  }

  feed(event: TraceEvent): void {
    this.#entries?.feed(event);
  }

  /**
   * Returns operations that produce the inherited state. Call this when the first client operation starts;
   * later calls return nothing.
   */
  take(): Operation[] {
    const entries = this.#entries;
    this.#entries = undefined;
    if (entries?.committed === undefined) return [];
    return inheritedEntriesToOperations(entries, entries.committed, this.#clientSessions);
  }
}
