/** Finds the acknowledged writes that a run lost and, if the trace shows them, the faults that destroyed their entries. */
import { countLostWrites, NO_LOST_WRITES } from '../../checks/model/count-lost-writes.ts';
import type { RunVerdict } from '../../checks/model/run-verdict.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { takesNodeDown } from '../../trace/model/faults/effects.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { findExit } from './find-exit.ts';
import type { FindingListItem } from '../findings/check-rows.ts';
import { formatLostWrites } from '../findings/describe-harm.ts';
import { isActiveAt, type RunRows } from './find-incidents.ts';
import { isQuorumAt } from '../causes/voter-history.ts';

export interface DataLoss {
  /** Null until a check has counted them. */
  readonly writes: number | null;
  /** The first finding about a lost write. */
  readonly finding: Pick<FindingListItem, 'atNs' | 'text'>;
  /** The faults by which nodes lost committed entries. Empty if the trace does not show that they explain the loss. */
  readonly faults: readonly FaultRow[];
  /** The lying disks on which those faults struck. */
  readonly lyingDisks: readonly FaultRow[];
}

/** The limit on the faults that are examined. The last ones before the loss are kept. */
const FAULTS_MAX = 24;

export async function findDataLoss(
  ask: TraceQueryFunction,
  run: RunRows,
  verdict: RunVerdict | null,
  findings: readonly FindingListItem[],
): Promise<DataLoss | undefined> {
  const first = findings.find(({ rule }) => rule === NO_LOST_WRITES);
  // The rule is also violated if only some nodes lack a write, which the others still hold.
  const counted = verdict?.rules.find(({ id }) => id === NO_LOST_WRITES)?.lostWrites;
  const writes = verdict && countLostWrites(verdict.rules);
  if (first === undefined || (counted === 0 && writes === null)) return undefined;
  const earlier = run.faults.filter((fault) => takesNodeDown(fault) && fault.fromNs <= first.atNs);
  const destructive: FaultRow[] = [];
  for (const fault of earlier.slice(-FAULTS_MAX))
    if (await hasDestroyedEntries(ask, fault, run)) destructive.push(fault);
  // The lab's own nodes lose nothing in any other way. With a bug, or in another system, less than a quorum proves nothing.
  const isCorrect = run.info.system === undefined && !('bug' in run.info.options);
  const isQuorum = isQuorumAt(
    run,
    destructive.at(-1)?.fromNs ?? 0,
    'commit',
    destructive.flatMap(({ targets }) => targets),
  );
  const faults = (isCorrect || isQuorum) && first.forcedLoss === undefined ? destructive : [];
  return {
    writes,
    finding: first,
    faults,
    lyingDisks: [...new Set(faults.flatMap((fault) => findLyingDisk(fault, run) ?? []))],
  };
}

function findLyingDisk({ type, targets, fromNs }: FaultRow, { faults }: RunRows): FaultRow | undefined {
  if (type !== 'power-loss') return undefined;
  return faults.find(
    (other) => other.type === 'lying-disk' && other.targets[0] === targets[0] && isActiveAt(other, fromNs),
  );
}

/** True if the node had committed entries before the fault that it lacked afterwards. */
async function hasDestroyedEntries(ask: TraceQueryFunction, fault: FaultRow, run: RunRows): Promise<boolean> {
  // Other systems do not report their logs, and the node may have been down already.
  if (fault.type === 'wiped-disk' || (fault.type === 'stale-disk' && run.info.system !== undefined))
    return true;
  const exitNs = (await findExit(ask, fault))?.atNs ?? fault.fromNs;
  const filter = { kinds: ['node-started' as const], sources: fault.targets };
  const { events } = await ask('events', { fromNs: exitNs, toNs: Number.MAX_SAFE_INTEGER, limit: 1, filter });
  const started = events[0]?.event;
  if (started?.kind !== 'node-started')
    return exitNs > fault.fromNs && findLyingDisk(fault, run) !== undefined;
  const { nodes } = await ask('stateAt', { atNs: Math.max(exitNs - 1, 0) });
  const stored = nodes.find(({ id }) => id === started.source)?.durableIndex ?? 0;
  return started.lastIndex < Math.min(stored, Math.max(...nodes.map(({ commit }) => commit)));
}

/** Gives the faults that destroyed entries their effect, and says so in their incident. */
export function addDataLoss(incident: Incident, loss: DataLoss | undefined): Incident {
  const isAmong =
    (faults: readonly FaultRow[] = []) =>
    ({ id }: { id: string }): boolean =>
      faults.some((fault) => fault.id === id);
  const [isDestructive, isLying] = [isAmong(loss?.faults), isAmong(loss?.lyingDisks)];
  if (!incident.faults.some((fault) => isDestructive(fault) || isLying(fault))) return incident;
  const faults = incident.faults.map((fault) =>
    isDestructive(fault) || isLying(fault) ? { ...fault, effect: { kind: 'lost-writes' as const } } : fault,
  );
  const { row, effect } = incident;
  if (!incident.faults.some(isLying) || incident.faults.some(isDestructive)) {
    const isOnlyIncident = loss?.faults.every(({ id }) => faults.some((fault) => fault.id === id));
    const text =
      loss?.writes && isOnlyIncident
        ? `${formatLostWrites(loss.writes)}.`
        : 'Committed entries were destroyed.';
    const kept = incident.outage === null && incident.slowdownRank === null ? '' : row.writes;
    return {
      ...incident,
      faults,
      row: { ...row, writes: `${text} ${kept}`.trim() },
      effect: `${text} ${effect}`,
    };
  }
  const text = 'A later power loss destroyed committed entries.';
  return { ...incident, faults, row: { ...row, writes: text }, effect: `${effect} ${text}` };
}
