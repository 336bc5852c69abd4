/** Says what a run's violations mean for its clients, for the headline and the sentence below it. */
import { NO_LOST_WRITES } from '../../../checks/model/count-lost-writes.ts';
import { summarizeForcedLosses } from '../../../checks/model/replicated-log/forced-losses.ts';
import { LINEARIZABILITY_CHECK_ID } from '../../../checks/model/rule-book.ts';
import {
  describeHarm,
  findGravestRule,
  formatLostWrites,
  isSeenByClients,
} from '../../findings/describe-harm.ts';
import { describeInjection, mergeAlikeFaults } from '../../wording/fault-phrases.ts';
import { formatList } from '../../wording/format.ts';
import { getRuleName } from '../../wording/verdicts.ts';
import type { DataLoss } from '../find-data-loss.ts';
import type { RunResult } from './run-result.ts';

const CLAUSES_MAX = 2;

/** Returns the gravest harm, or undefined if no rule was violated. */
export function formatViolations({ info, verdict, violated, dataLoss }: RunResult): string | undefined {
  const where = info.groups ? ` in range ${info.groups.selected}` : '';
  // Writes that only the operator's choice lost are not the protocol's failure.
  const forced = verdict?.findings.map(summarizeForcedLosses) ?? [];
  if (forced[0] !== undefined && !forced.includes(undefined)) {
    if (forced.length === 1) return forced[0];
    return dataLoss?.writes
      ? `${formatLostWrites(dataLoss.writes)} by forcing new clusters`
      : 'Forcing new clusters lost acknowledged writes';
  }
  if (dataLoss) return `${formatLostWrites(dataLoss.writes)}${where}${formatLossCause(dataLoss, info.nodes)}`;
  const rule = findGravestRule(violated);
  if (rule === undefined) return undefined;
  return `${describeHarm(rule) ?? 'A rule was violated'} (rule “${getRuleName(rule)}”${where})`;
}

function formatLossCause({ faults }: DataLoss, members: readonly string[]): string {
  const merged = mergeAlikeFaults(faults);
  if (merged.length === 0) return '';
  if (merged.length > CLAUSES_MAX) return ` after ${faults.length} faults had destroyed data on disks`;
  const isAtOnce = merged.every(({ type }) => type === 'power-loss' || type === 'kill');
  return ` ${isAtOnce ? 'when' : 'after'} ${formatList(merged.map((fault) => describeInjection(fault, members)))}`;
}

/** Returns a clause that adds to the headline: why the data was lost, or whether clients were affected. */
export function describeViolationEffect({
  info,
  verdict,
  violated,
  dataLoss,
  fates,
}: RunResult): string | undefined {
  if (dataLoss) return describeLyingDisks(dataLoss);
  const holds = (id: string): boolean =>
    verdict?.rules.some((rule) => rule.id === id && rule.verdict === 'holds' && rule.checked > 0) === true;
  // One faulty node can give a write the fate `lost`, although the checks find that write on the other nodes.
  const mayBeLost = fates.failure !== undefined || Boolean(fates.totals?.counts.lost);
  const isNoneLost = holds(NO_LOST_WRITES) && !mayBeLost;
  if (violated.some((rule) => rule !== NO_LOST_WRITES && isSeenByClients(rule)))
    return isNoneLost ? 'no acknowledged write was lost' : undefined;
  // The check of linearizability leaves out local reads, which may have returned a write that was then lost.
  if (holds(LINEARIZABILITY_CHECK_ID) && !mayBeLost) return 'no client saw a wrong result in this run';
  return info.operations === 0 && info.coverage.clients !== 'none'
    ? 'no client was running, so none was affected'
    : undefined;
}

export function describeLyingDisks({ faults, lyingDisks }: DataLoss): string | undefined {
  const [merged] = mergeAlikeFaults(lyingDisks);
  if (merged === undefined) return undefined;
  const isEach = faults.every(({ targets }) => targets.every((node) => merged.targets.includes(node)));
  if (!isEach) return describeInjection(merged);
  return merged.targets.length === 1 ? 'its disk ignored syncs' : 'their disks ignored syncs';
}
