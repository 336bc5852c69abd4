import type { LogIndex, OperationId } from '../../consensus/replica.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import type { AuditedDisk } from '../disks/disk.ts';
import { NO_LOST_WRITES } from '../model/count-lost-writes.ts';
import type { ProtocolSettings } from '../model/rule.ts';
import type { RuleVerdict } from '../model/verdict.ts';
import { IncrementalRunChecker } from './run-checks.ts';

/** Checks a simulation of one Raft group while it runs, so that the check needs neither a trace nor a process. */
export class SimulatedRunChecker {
  readonly #checker: IncrementalRunChecker;
  readonly #openWrites = new Set<OperationId>();
  readonly #acknowledged: { readonly id: OperationId; readonly index: LogIndex }[] = [];

  constructor(facts: ProtocolSettings) {
    this.#checker = new IncrementalRunChecker(facts);
  }

  feed(event: TraceEvent): void {
    if (!this.#checker.wants(event)) return;
    this.#checker.feed(event);
    if (event.kind === 'invoke' && event.call !== 'get') this.#openWrites.add(event.operation);
    if (event.kind !== 'complete' || !this.#openWrites.delete(event.operation)) return;
    const { operation: id, outcome, index = null } = event;
    if (outcome === 'ok' && index !== null) this.#acknowledged.push({ id, index });
  }

  /** @param disks The disks at the end of the run. Only they show a write that was lost after the last election. */
  finish(disks: readonly AuditedDisk[]): Pick<RuleVerdict, 'id' | 'verdict'>[] {
    this.#checker.finish();
    const isWriteLost = this.#acknowledged.some(
      ({ id, index }) => !disks.some((disk) => index <= disk.compacted || disk.operationAt(index) === id),
    );
    return this.#checker.standings.map(({ rule: id, verdict }) => ({
      id,
      verdict: id === NO_LOST_WRITES && isWriteLost ? 'violated' : verdict,
    }));
  }
}
