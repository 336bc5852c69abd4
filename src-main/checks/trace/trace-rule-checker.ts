import type { TraceEvent } from '../../trace/model/events.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { createInvariantChecker, type InvariantChecker } from '../model/checks.ts';
import { readProtocolSettings } from './run-options.ts';

/** Passes the events of one trace to the rules that apply to its run. */
export class TraceRuleChecker {
  readonly checks: InvariantChecker;
  /** The number of events of the kinds that the rules inspect. */
  events = 0;

  /** @param database The trace, of which only the header is read. */
  constructor(database: SqliteDatabase) {
    this.checks = createInvariantChecker({ facts: readProtocolSettings(database) });
  }

  /** Takes the next event in trace order. */
  feed(event: TraceEvent): void {
    if (!this.checks.kinds.has(event.kind)) return;
    this.events++;
    this.checks.feed(event);
  }
}
