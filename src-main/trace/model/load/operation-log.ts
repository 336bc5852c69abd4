/** Collects the client operations of a run from its events, with the commands and faults that divide it. */
import type { OperationId } from '../../../consensus/replica.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../events.ts';
import { MANUAL_CLIENT } from '../fates/write-fate.ts';
import { isAnswer } from '../state/answers.ts';
import { CommandHistory } from './command-history.ts';
import { OperationTable } from './operation-table.ts';
import { findMeasuredWindow } from './measured-window.ts';
import { ClientMeter, type WindowMeasures } from './client-meter.ts';
import type { ClientRecord } from './client-record.ts';
import type { ElectionRow, OutageRow } from '../queries/rows.ts';

export class OperationLog implements ClientRecord {
  static readonly kinds: ReadonlySet<EventKind> = new Set([
    'invoke',
    'complete',
    'fault-started',
    'operator',
  ]);
  readonly operations = new OperationTable();
  readonly history = new CommandHistory();
  /** The row of each operation in flight. */
  readonly #inFlight = new Map<OperationId, number>();

  feed(event: TraceEvent): void {
    if (event.kind === 'invoke') {
      const { operation, atNs, waitedNs = 0, call, client } = event;
      const row = this.operations.add(atNs - waitedNs, atNs, call === 'get', client !== MANUAL_CLIENT);
      this.#inFlight.set(operation, row);
    } else if (event.kind === 'complete') {
      const row = this.#inFlight.get(event.operation);
      this.#inFlight.delete(event.operation);
      if (row !== undefined) this.operations.end(row, event.atNs, isAnswer(event), event.outcome === 'ok');
    } else this.history.feed(event);
  }

  /** @param latestNs The time of the latest event. */
  measure(
    outages: readonly Pick<OutageRow, 'fromNs' | 'toNs'>[],
    latestNs: Nanoseconds,
    elections: readonly ElectionRow[] = [],
  ): WindowMeasures {
    const window = findMeasuredWindow(this, outages, latestNs, elections);
    return { window, ...new ClientMeter(this, window.endNs).measure([window]) };
  }
}
