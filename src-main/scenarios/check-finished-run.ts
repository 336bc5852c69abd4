/** Reaches the verdict on a run that has just ended, from its trace and its disks. */
import type { LiveVerdict } from '../checks/live/live-check-messages.ts';
import { describeWritesOnNoDisk, NO_LOST_WRITES } from '../checks/model/count-lost-writes.ts';
import {
  addRecordedFindings,
  createDiskFinding,
  toRecordedFinding,
} from '../checks/model/recorded-findings.ts';
import { LINEARIZABILITY_CHECK_ID } from '../checks/model/rule-book.ts';
import { describeMissingEvidence } from '../checks/model/rule-needs.ts';
import {
  combineRuleVerdicts,
  toRuleVerdict,
  toRunVerdict,
  type RunVerdict,
} from '../checks/model/run-verdict.ts';
import type { AckTimesAndElectionTerms, DiskAuditResult } from '../checks/disks/audit-messages.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { checkTraceFile } from '../trace-tasks/check-trace-file.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import type { FindingRow } from '../trace/model/queries/rows.ts';

/** What the audit read from the trace and, if the lab can read the system's disks, from those. */
export type RunAudit = AckTimesAndElectionTerms & Partial<DiskAuditResult>;

type RunFacts = Pick<TraceInfo, 'durationNs' | 'coverage' | 'system' | 'gaps'>;

/**
 * Checks the trace as `quorum-lab check` does. A run that its live checks passed is not checked again, because
 * that takes long for a long run.
 */
export async function checkFinishedRun(
  traceFile: string,
  info: TraceInfo,
  live: LiveVerdict | undefined,
  reaper: ChildProcessReaper,
): Promise<RunVerdict> {
  if (live !== undefined) {
    const rules = live.rules.map((status) => toRuleVerdict(status));
    const verdict = combineRuleVerdicts(rules, info);
    if (verdict.ok && info.gaps === 0) return verdict;
  }
  return toRunVerdict(await checkTraceFile(traceFile, reaper));
}

/** Adds what the comparison of the disks found. Those findings are not in the trace yet. */
export function addDiskFindings({ rules }: RunVerdict, audit: Partial<RunAudit>, info: RunFacts): RunVerdict {
  const { durationNs } = info;
  const rows: FindingRow[] = (audit.disks ?? []).flatMap(({ stateFlaw }) =>
    stateFlaw === null ? [] : [createDiskFinding('state-machine-safety', durationNs, stateFlaw)],
  );
  const gone = listWritesOnNoDisk(audit);
  const isKnown = rules.some(({ id, verdict }) => id === NO_LOST_WRITES && verdict === 'violated');
  if (gone[0] !== undefined && !isKnown) {
    const text = describeWritesOnNoDisk(gone.length, gone[0].operation);
    rows.push({ ...createDiskFinding(NO_LOST_WRITES, durationNs, text), lostWrites: gone.length });
  }
  const findings = rows.map((row) => ({ ...toRecordedFinding(row), isRecorded: false }));
  return combineRuleVerdicts(addRecordedFindings(rules, findings), info);
}

/** The acknowledged writes that the cluster does not hold safely at the end of a run. */
export interface WriteLosses {
  /** The acknowledged writes that were overwritten, or that no disk holds. Null if the number is unknown. */
  readonly lost: number | null;
  /** The writes that still exist, but on fewer disks than a quorum. Null if the number is unknown. */
  readonly underReplicated: number | null;
}

/**
 * Counts the lost writes from the rule _No lost writes_ and, if the lab can read them, from the disks. For a
 * user's program, only the final reads can show that nothing was lost.
 */
export function countWriteLosses(
  audit: Partial<RunAudit>,
  { rules }: RunVerdict,
  info: Pick<RunFacts, 'coverage' | 'gaps'>,
): WriteLosses {
  const rule = rules.find(({ id }) => id === NO_LOST_WRITES);
  if (audit.isWhole === true && audit.lost !== undefined) {
    const lost = rule?.lostWrites || listWritesOnNoDisk(audit).length;
    if (audit.lost.some(({ isUncertain }) => isUncertain))
      return { lost: lost || null, underReplicated: null };
    return { lost, underReplicated: Math.max(0, audit.lost.length - lost) };
  }
  const noneLostIf = (isProven: boolean): WriteLosses => ({
    lost: isProven ? 0 : null,
    underReplicated: null,
  });
  if (audit.areWritesReadBack !== undefined) {
    const history = rules.find(({ id }) => id === LINEARIZABILITY_CHECK_ID);
    return noneLostIf(audit.areWritesReadBack && history?.verdict === 'holds' && info.gaps === 0);
  }
  if (rule?.lostWrites !== undefined) return { lost: rule.lostWrites, underReplicated: null };
  const isObserved = describeMissingEvidence(NO_LOST_WRITES, info.coverage) === undefined;
  const hasNoWrites = isObserved && info.gaps === 0 && rule?.isBeyondCoverage === true;
  return noneLostIf(rule?.verdict === 'holds' || hasNoWrites);
}

function listWritesOnNoDisk({ lost = [] }: Partial<RunAudit>): NonNullable<RunAudit['lost']> {
  return lost.filter(({ holders, isUncertain }) => holders === 0 && isUncertain !== true);
}
