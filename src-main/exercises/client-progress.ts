/** Observes whether a workload's clients are being served, so that the lesson can say what a fault means. */
import type { OperationId } from '../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../trace/model/events.ts';
import { getActionFromEvent } from './recorded-actions.ts';

/** Clients that get no acknowledgement for this long are stalled. */
const STALL_NS = 1.5e9;
/** A write stops being evidence of service after this long. */
const EVIDENCE_NS = 5e9;
/** An action is recorded before it takes effect, so a write this soon after it proves nothing. */
const EFFECT_NS = 200e6;

export class ClientProgress {
  /** The operations in flight, each with its start time if it is a write. */
  readonly #pending = new Map<OperationId, Nanoseconds | undefined>();
  #waitingSinceNs = Infinity;
  #actedNs = -Infinity;
  /** The start of the latest write that was acknowledged. */
  #writtenNs = -Infinity;

  take(event: TraceEvent): void {
    if (event.kind === 'operator' && getActionFromEvent(event, {})?.act !== undefined)
      this.#actedNs = event.atNs;
    if (event.kind === 'invoke') {
      this.#pending.set(event.operation, event.call === 'get' ? undefined : event.atNs);
      this.#waitingSinceNs = Math.min(this.#waitingSinceNs, event.atNs);
    }
    if (event.kind !== 'complete') return;
    const startNs = this.#pending.get(event.operation) ?? -Infinity;
    this.#pending.delete(event.operation);
    if (event.outcome !== 'ok') return;
    this.#writtenNs = Math.max(this.#writtenNs, startNs);
    this.#waitingSinceNs = this.#pending.size > 0 ? event.atNs : Infinity;
  }

  /** Returns a sentence, or an empty string if there is no evidence either way. */
  describe(atNs: Nanoseconds): string {
    if (atNs - this.#waitingSinceNs >= STALL_NS) return 'Writes have stopped.';
    return this.#writtenNs > Math.max(this.#actedNs + EFFECT_NS, atNs - EVIDENCE_NS) ? 'Writes succeed.' : '';
  }
}
