/** What the distribution of a run can be of. Pure. */
import type { ElectionRow, LeaderlessRow, ProtocolWords } from '../../../src-main/api/index.ts';
import { capital } from '../../wording/figures.ts';

export const SUBJECTS = [
  { value: 'operation', label: 'Operation latency' },
  { value: 'leaderless', label: 'Leaderless time' },
  { value: 'election', label: 'Detection + campaign' },
  { value: 'detection', label: 'Detection' },
  { value: 'campaign', label: 'Campaign' },
  { value: 'firstCommit', label: 'First commit' },
  { value: 'downtime', label: 'Clients waited' },
] as const;
export type Subject = (typeof SUBJECTS)[number]['value'];
/** Subjects that only an election has. */
export type ElectionPart = Exclude<Subject, 'operation' | 'leaderless'>;

/** The name that a run of this protocol gives it. */
export function subjectLabel(subject: Subject, { firstCommit }: Pick<ProtocolWords, 'firstCommit'>): string {
  if (subject === 'firstCommit') return capital(firstCommit);
  return SUBJECTS.find(({ value }) => value === subject)?.label ?? subject;
}

/** How long the stretches lasted that are over, with or without an election. */
export function leaderlessTimes(stretches: readonly LeaderlessRow[]): number[] {
  return stretches.flatMap(({ fromNs, toNs }) => (toNs === null ? [] : [(toNs - fromNs) / 1e6]));
}

/** A part of an election that replaced a leader; the first of a run replaces nobody, and its detection is the nodes' start. */
export function partOf(row: ElectionRow, subject: ElectionPart): number | null {
  if (row.previousLeader === null) return null;
  if (subject === 'election') return row.detectionMs + row.campaignMs;
  return {
    detection: row.detectionMs,
    campaign: row.campaignMs,
    firstCommit: row.firstCommitMs,
    downtime: row.downtimeMs,
  }[subject];
}
