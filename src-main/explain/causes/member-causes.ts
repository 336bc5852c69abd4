/** Finds in server logs why a member could not start, join or serve. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds, ServerWarningKind } from '../../trace/model/events.ts';
import { formatList } from '../wording/format.ts';
import { describeWarnings } from './describe-warnings.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import { INCONSISTENCY_KINDS, MEMBER_FAILURES, type MemberFailure } from './member-failures.ts';
import { getNextCheck, SPECIFIC_CHECKS } from './next-checks.ts';
import { singleOut, type Suspect } from './suspect.ts';

/** Returns one cause for each member that logged a failure, and one for data that differs between members. */
export function blameMembers(warnings: readonly Warning[]): Suspect[] {
  const inconsistencies = warnings.filter(({ about }) => INCONSISTENCY_KINDS.includes(about));
  const own = warnings.filter(({ about }) => !INCONSISTENCY_KINDS.includes(about));
  return [
    ...[...Map.groupBy(own, ({ source }) => source)].flatMap(
      ([node, logged]) => blameMember(node, logged) ?? [],
    ),
    ...(inconsistencies.length > 0 ? [blameInconsistency(inconsistencies)] : []),
  ];
}

export function findFailureWarnings(
  logs: LogEvidence,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  by?: NodeId,
): Warning[] {
  return logs.warnings([...MEMBER_FAILURES.keys()], fromNs, toNs, by);
}

/** Explains the loss of a leader by its removal, which the leader or its peers logged. */
export function explainRemoval(
  logs: LogEvidence,
  node: NodeId,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): Suspect | undefined {
  const [own] = blameMembers(logs.warnings(['removed-member'], fromNs, toNs, node));
  const applied = logs.warnings(['peer-removed'], fromNs, toNs).filter(({ peer }) => peer === node);
  if (applied.length === 0) return own;
  const observations = [...(own?.observations ?? []), ...describeWarnings(applied)];
  return {
    kind: 'removed-member',
    warning: 'removed-member',
    node,
    certainty: own ? 'logged' : 'likely',
    observations,
  };
}

function blameMember(node: NodeId, warnings: readonly Warning[]): Suspect | undefined {
  for (const [warning, failure] of MEMBER_FAILURES) {
    const found = warnings.filter(({ about }) => about === warning);
    if (found.length > 0)
      return { ...describeFailure(warning, failure), node, observations: describeWarnings(found) };
  }
  return undefined;
}

function describeFailure(
  warning: ServerWarningKind,
  { kind, title, check, remedy, isInferred }: MemberFailure,
): Omit<Suspect, 'node' | 'observations'> {
  return {
    kind,
    warning,
    certainty: isInferred ? 'likely' : 'logged',
    ...(title && { title }),
    ...(check && { check: SPECIFIC_CHECKS[check] }),
    ...(remedy && { remedy }),
  };
}

/** Finds a majority that lacks the data. The cause names the member that may still have it, if there is exactly one. */
export function explainDivergence(logs: LogEvidence, warnings: readonly Warning[]): Suspect | undefined {
  const starts = warnings.filter(({ about }) => about === 'empty-restart');
  const ahead = warnings.filter(({ about }) => about === 'follower-ahead' || about === 'diverged-data');
  const [first] = [...starts, ...ahead];
  if (first === undefined) return undefined;
  const emptied = [...new Set(starts.map(({ source }) => source))].sort();
  const others = logs.run.info.nodes.filter((node) => !emptied.includes(node));
  // A member without a log may have been emptied too.
  const kept =
    ahead.length > 0
      ? [...new Set(ahead.flatMap(({ peer }) => peer ?? []))]
      : others.filter((node) => logs.hasLog(node));
  // A member with data that wins the first election replicates that data to the others.
  const winner = logs.run.elections.find(({ electedNs }) => electedNs > first.fromNs)?.leader ?? '';
  const hasWon = ahead.length === 0 && kept.includes(winner);
  const holders = hasWon ? [] : kept.length > 0 || emptied.length === 0 ? kept : others;
  const state = hasWon
    ? `${winner} kept its data and was elected first, so the others may have caught up.`
    : holders.length > 0 && `${formatList(holders)} may hold the only copy of the data.`;
  const node = holders.length === 1 ? (holders[0] ?? null) : null;
  const title = `Empty data folder${emptied.length > 1 ? 's' : ''} on ${formatList(emptied)}`;
  return {
    kind: 'diverged-data',
    warning: first.about,
    node,
    certainty: 'logged',
    ...(starts.length > 0 && {
      title: holders.length > 0 ? `${title}; keep the data of ${formatList(holders)}` : title,
    }),
    ...(state && { check: `${state} ${getNextCheck('diverged-data', logs.family)}` }),
    observations: describeWarnings(warnings.filter(({ about }) => INCONSISTENCY_KINDS.includes(about))),
  };
}

/** A member compares its data with that of all its peers. If only one differs, that one is probably damaged. */
function blameInconsistency(warnings: readonly Warning[]): Suspect {
  const named = warnings.filter(({ peer }) => peer !== undefined);
  const pairs = named
    .filter(({ about }) => about === 'data-mismatch')
    .map(({ source, peer = '' }) => [source, peer]);
  const node = singleOut(pairs) ?? singleOut(named.map(({ peer = '' }) => [peer]));
  const hasAlarm = warnings.some(({ about }) => about === 'corruption-alarm');
  return {
    kind: 'damaged-data',
    warning: hasAlarm ? 'corruption-alarm' : 'data-mismatch',
    node,
    certainty: node === null ? 'logged' : 'likely',
    observations: describeWarnings(warnings),
  };
}
