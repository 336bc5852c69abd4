/** Names a recorded fault as a cause. */
import type { NodeId } from '../../consensus/replica.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import { parseLinkName } from '../../trace/model/faults/links.ts';
import { getCrashError } from '../../trace/model/faults/recorded-fault.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { capitalizeClause, describeInjection, describePendingFault } from '../wording/fault-phrases.ts';
import { quoteError } from '../wording/format.ts';
import { SPECIFIC_CHECKS } from './next-checks.ts';
import { singleOut, type Suspect } from './suspect.ts';

/** A fault with the event that started it. */
export type RecordedFault = FaultRow & { readonly started: TraceEvent };

/** Returns the one node that is the target of a fault, or an end of all its links. */
export function findFaultyNode({ targets }: FaultRow): NodeId | null {
  return singleOut(
    targets.map((target) => (target.includes('>') ? Object.values(parseLinkName(target)) : [target])),
  );
}

export function blameFault(fault: RecordedFault, certainty: 'logged' | 'likely'): Suspect {
  const { cause: kind, title, exits } = getFaultEffect(fault);
  const node = kind === 'unknown' ? null : findFaultyNode(fault);
  const isCrash = fault.type === 'crash';
  const error = getCrashError(fault);
  const clause = exits === 'at-write' ? describePendingFault(fault) : describeInjection(fault);
  return {
    kind,
    node,
    certainty: kind === 'unknown' ? 'unknown' : certainty,
    injected: isCrash ? [] : [fault.id],
    // A member that was stopped and has started again was restarted.
    ...(title && !(fault.type === 'stop' && fault.toNs !== null) && { title }),
    check: isCrash
      ? SPECIFIC_CHECKS[error ? 'fatal' : 'crash']
      : 'This fault was injected. Compare with a run without it, or with other options.',
    observations: [
      {
        nodes: node === null ? [] : [node],
        atNs: fault.fromNs,
        text: isCrash
          ? `Its process ended unexpectedly${quoteError(error)}.`
          : `${capitalizeClause(clause, [fault])}.`,
        ...(!isCrash && { isInjection: true }),
        events: [fault.started],
      },
    ],
  };
}

/** Returns undefined for a node outage that an import read or inferred from server logs. */
export async function loadRecordedFault(
  ask: TraceQueryFunction,
  row: FaultRow,
): Promise<RecordedFault | undefined> {
  const started = isInferredFault(row) ? undefined : (await ask('event', { id: row.event }))?.event;
  return started !== undefined && started.via === undefined ? { ...row, started } : undefined;
}
