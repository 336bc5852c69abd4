/**
 * Maintains the tables whose rows combine several events: messages, operations, log entries, faults and event
 * counts per time interval.
 */
import { formatEventId } from '../model/events.ts';
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { EventDensityWriter } from './density.ts';
import { FaultTableWriter } from './fault-rows.ts';
import { EntryTableWriter } from './log-entries.ts';
import type { TrackedMessage } from './tracked-message.ts';
import { MessageTableWriter } from './messages.ts';
import { OperationTableWriter } from './operations.ts';

export class DerivedTables {
  readonly messages: MessageTableWriter;
  readonly operations: OperationTableWriter;
  readonly #density: EventDensityWriter;
  readonly #entries: EntryTableWriter;
  readonly #faults: FaultTableWriter;

  /**
   * Creates the writers for these tables.
   *
   * @param counted The number of messages and operations already in the trace.
   */
  constructor(database: SqliteDatabase, counted: { messages: number; operations: number }) {
    this.#density = new EventDensityWriter(database);
    this.messages = new MessageTableWriter(database, this.#density);
    this.messages.sent = counted.messages;
    this.operations = new OperationTableWriter(database, this.#density);
    this.operations.invoked = counted.operations;
    this.#entries = new EntryTableWriter(database);
    this.#faults = new FaultTableWriter(database);
  }

  /** Processes an event. For a `send` event, returns the message's row. */
  feed(event: TraceEvent): TrackedMessage | undefined {
    this.#density.feed(event);
    switch (event.kind) {
      case 'send':
        return this.messages.send(formatEventId(event), event);
      case 'arrive':
      case 'deliver':
        this.messages.receipt(event);
        break;
      case 'drop':
        this.messages.drop(event);
        break;
      case 'link':
        if (event.state === 'down') this.messages.linkDown(event.source, event.peer, event.atNs);
        break;
      case 'process-exited':
      case 'process-spawned':
        this.messages.receiverGone(event.node, event.atNs);
        break;
      case 'process-paused':
        this.messages.receiverPaused(event.node);
        break;
      case 'process-resumed':
        this.messages.receiverResumed(event.node, event.atNs);
        break;
      case 'invoke':
        this.operations.invoke(event);
        break;
      case 'complete':
        this.operations.complete(event);
        break;
      case 'snapshot':
      case 'append':
      case 'accept':
      case 'choose':
      case 'truncate':
      case 'compact':
      case 'node-started':
        this.#entries.feed(event);
        break;
      case 'fault-started':
      case 'fault-ended':
      case 'fault-applied':
      case 'fault-lifted':
        this.#faults.feed(event);
        break;
      default:
        break;
    }
    return undefined;
  }

  /**
   * Writes the rows that have changed.
   *
   * @param newestNs The time of the latest recorded event.
   */
  flush(newestNs: Nanoseconds): void {
    this.#entries.flush();
    this.messages.flush(newestNs);
    this.operations.flush();
    this.#density.flush();
  }

  finish(): void {
    this.messages.close();
    this.operations.flush();
    this.#density.flush();
    this.#entries.finish();
  }
}
