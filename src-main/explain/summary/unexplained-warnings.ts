/** Words the warnings that no incident explains, so that neither the headline nor the outcome is an all-clear. */
import type { Incident } from '../../formats/model/incidents.ts';
import type { WarningAccount, WarningGroup } from '../../formats/model/warning-account.ts';
import { OTHER_MESSAGES, sumCounts } from '../../trace/model/logged-warnings.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { formatList, pluralize } from '../wording/format.ts';

const UNEXPLAINED = 'that the lab cannot explain';

export function isError({ level }: WarningGroup): boolean {
  return level === 'error' || level === 'fatal';
}

export function isUnexplained({ explanation }: WarningGroup): boolean {
  return explanation === undefined;
}

/** Returns `3 errors and 1 warning`, or an empty string. */
export function formatLevelCounts(groups: readonly WarningGroup[]): string {
  const errors = sumCounts(groups.filter(isError));
  const warnings = sumCounts(groups) - errors;
  return formatList([
    ...(errors > 0 ? [pluralize(errors, 'error')] : []),
    ...(warnings > 0 ? [pluralize(warnings, 'warning')] : []),
  ]);
}

/**
 * Returns a clause such as `etcd member elm logged 3 errors that the lab cannot explain`, if members logged any. etcd
 * logs most failures as warnings, so those count too if they begin in the middle of a log and never end.
 */
export function formatMemberErrors(
  { otherWarnings }: WarningAccount,
  info: TraceInfo,
  product?: string,
): string | undefined {
  const unexplained = otherWarnings.filter(isUnexplained);
  const errors = unexplained.filter((group) => isError(group) && group.members.length > 0);
  const groups = errors.length > 0 ? errors : unexplained.filter(isNewAndLasting);
  const members = [...new Set(groups.flatMap((group) => group.members))];
  if (members.length === 0) return undefined;
  const words =
    members.length === 1 ? [product && `${product} node`, members[0]] : [members.length, product, 'nodes'];
  const who = words.filter(Boolean).join(' ');
  if (groups.some(({ onset }) => onset !== 'middle') || !groups.some(isNewAndLasting))
    return `${who} logged ${formatLevelCounts(groups)} ${UNEXPLAINED}`;
  const since = formatRunTime(info, Math.min(...groups.map(({ firstNs }) => firstNs ?? 0)));
  return `${who} began to log ${errors.length > 0 ? 'errors' : 'warnings'} at ${since} ${UNEXPLAINED}`;
}

function isUnattributed({ members, message }: WarningGroup): boolean {
  return members.length === 0 && message !== OTHER_MESSAGES;
}

function isNewAndLasting({ onset, continues }: WarningGroup): boolean {
  return continues && onset !== 'start';
}

/** Returns the clause that must follow good news about logs, or an empty string if every line is accounted for. */
export function formatReservation({ otherWarnings, infoFailures, unreadLines }: WarningAccount): string {
  if (otherWarnings.length > 0 && otherWarnings.every(isUnattributed))
    return `, but the lab cannot attribute ${formatLevelCounts(otherWarnings)} to a node`;
  const unexplained = formatLevelCounts(otherWarnings.filter(isUnexplained));
  const clauses = [formatReported(otherWarnings), unexplained && `the lab cannot explain ${unexplained}`];
  if (otherWarnings.length > 0) return `, but ${clauses.filter(Boolean).join(', and ')}`;
  if (infoFailures.length > 0)
    return `, but ${pluralize(sumCounts(infoFailures), 'line mentions', 'lines mention')} a failure`;
  const unread = sumCounts(
    unreadLines.filter(({ reason }) => reason !== 'unformatted' && reason !== 'repeated'),
  );
  return unread > 0 ? `, but ${pluralize(unread, 'line')} could not be used in full` : '';
}

/** Returns a clause such as `4 warnings report a clock difference`, or an empty string if none is recognised. */
function formatReported(groups: readonly WarningGroup[]): string {
  const known = groups.filter((group) => !isUnexplained(group));
  const [first, second] = new Set(known.map(({ explanation }) => explanation?.meaning));
  if (first === undefined) return '';
  const verb = sumCounts(known) === 1 ? 'reports' : 'report';
  return `${formatLevelCounts(known)} ${verb} ${first}${second === undefined ? '' : ' and other problems'}`;
}

/** Returns a sentence if members logged errors after the last incident had ended. */
export function describeLaterErrors(
  { otherWarnings }: WarningAccount,
  incidents: readonly Incident[],
): string[] {
  const afterNs = (incidents.at(-1)?.toNs ?? Infinity) + WINDOW_NS.settles;
  const later = otherWarnings.filter(
    (group) => (group.lastNs ?? 0) > afterNs && (isError(group) || isNewAndLasting(group)),
  );
  const unexplained = later.filter(isUnexplained);
  if (unexplained.length > 0)
    return [
      `The last incident is followed by ${unexplained.some(isError) ? 'errors' : 'warnings'} ${UNEXPLAINED}.`,
    ];
  return later.length > 0 ? [`After the last incident, ${formatReported(later)}.`] : [];
}
