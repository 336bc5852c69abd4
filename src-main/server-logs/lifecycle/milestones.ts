/** The few facts of a log that mark the life of its server, and the corrections that follow from them. */
import type { LogFact, WarningFact } from '../facts/facts.ts';
import type { FactLine, ServerLog } from '../reading/server-log.ts';

export interface Milestone {
  readonly fact: LogFact;
  /** The position of the line in its log, starting at 1. */
  readonly line: number;
  readonly atUs: number;
}

/** A change to a log, at the line of a milestone. */
export interface Revision {
  readonly at: Milestone;
  /** A warning that the line amounts to, given the other lines. */
  readonly warning?: WarningFact;
  /** Whether the Raft lines from here on are those of another cluster. */
  readonly isForeign?: boolean;
  /** True if another program wrote the line. */
  readonly isStray?: boolean;
}

const MILESTONES_MAX = 20_000;

/** Adds the fact if it is a milestone. Of consecutive warnings of one kind, only the first is kept. */
export function noteMilestone(milestones: Milestone[], fact: LogFact, line: number, atUs: number): void {
  if (!isMilestone(fact) || milestones.length >= MILESTONES_MAX) return;
  const last = milestones.at(-1)?.fact;
  if (fact.kind !== 'complaint' || last?.kind !== 'complaint' || last.about !== fact.about)
    milestones.push({ fact, line, atUs });
}

/** False if later milestones may have been dropped, so that a missing one proves nothing. */
export function isComplete(milestones: readonly Milestone[]): boolean {
  return milestones.length < MILESTONES_MAX;
}

export function isEmptyStart(milestone: Milestone | undefined): boolean {
  return milestone?.fact.kind === 'start' && milestone.fact.term === 0;
}

/** True if an etcd member rejected a message, because its peers know its address under another id. */
export function isMisaddressed(fact: LogFact): boolean {
  return isMembershipError(fact, 'mismatch member');
}

/** True if a hashicorp/raft server timed out, and started no election because it is not a voter. */
export function lacksVote(fact: LogFact): boolean {
  return isMembershipError(fact, 'stable configuration');
}

function isMembershipError(fact: LogFact, words: string): boolean {
  return fact.kind === 'complaint' && fact.about === 'membership' && fact.error?.includes(words) === true;
}

function isMilestone(fact: LogFact): boolean {
  const { kind } = fact;
  if (isMisaddressed(fact) || lacksVote(fact)) return true;
  if (kind === 'complaint')
    return ['cluster-mismatch', 'fatal', 'failed-start', 'empty-restart'].includes(fact.about);
  if (kind === 'role') return fact.to === 'leader';
  return kind === 'begin' || kind === 'start' || kind === 'stop' || kind === 'identity' || kind === 'members';
}

/** @param isForeign Whether the log begins with the lines of another cluster. */
export function* applyRevisions(
  log: ServerLog,
  revisions: readonly Revision[],
  isForeign: boolean,
): Generator<FactLine> {
  const byLine = Map.groupBy(revisions, ({ at }) => at.line);
  let position = 0;
  for (const line of log.lines()) {
    const own = byLine.get(++position);
    if (own === undefined && !isForeign) {
      yield line;
      continue;
    }
    if (own?.some(({ isStray }) => isStray)) {
      yield { ...line, facts: [], pattern: undefined };
      continue;
    }
    isForeign = endsForeign(own ?? [], isForeign);
    const warnings = own?.flatMap(({ warning }) => warning ?? []) ?? [];
    yield {
      ...line,
      facts: [...(isForeign ? line.facts.flatMap(keepProcessFact) : line.facts), ...warnings],
    };
  }
}

/** Returns whether the lines after these revisions are those of another cluster. */
export function endsForeign(revisions: readonly Revision[], wasForeign: boolean): boolean {
  return revisions.findLast(({ isForeign }) => isForeign !== undefined)?.isForeign ?? wasForeign;
}

/** The terms, votes and leaders of another cluster say nothing about this one. */
function keepProcessFact(fact: LogFact): LogFact[] {
  if (fact.kind === 'start') return [{ ...fact, term: undefined, applied: undefined, last: undefined }];
  return ['self', 'alias', 'version', 'settings', 'begin', 'stop', 'complaint'].includes(fact.kind)
    ? [fact]
    : [];
}
