/** Lays out "Other errors and warnings" for the terminal, the window and the reports. */
import type { IncidentSummary } from '../../formats/model/incidents.ts';
import type { WarningGroup } from '../../formats/model/warning-account.ts';
import { toUtcTimestamp } from '../../text/utc-time.ts';
import { sumCounts, OTHER_MESSAGES, type LineLoss } from '../../trace/model/logged-warnings.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { isError, isUnexplained } from '../summary/unexplained-warnings.ts';
import { formatCount, pluralize } from '../wording/format.ts';
import { dropTimeZone } from './cause-list.ts';

export const OTHER_WARNINGS_TITLE = 'Other errors and warnings';

export interface WarningRow extends Pick<WarningGroup, 'level' | 'message' | 'count' | 'samples'> {
  /** One of the lines, if it says more than the message. */
  readonly example: string | undefined;
  readonly isError: boolean;
  readonly who: string;
  /** When the lines were logged, or why they are harmless. */
  readonly note: string;
  /** What the lines report and what to check, if the lab recognises them. Otherwise empty. */
  readonly explanation: string;
  /** An SVG path in `SPARKLINE_BOX`. Empty without times. */
  readonly sparkline: string;
}

/** A title has no text from the logs. */
export interface WarningFold {
  readonly title: string;
  readonly rows: readonly WarningRow[];
  readonly lines: readonly SourceLine[];
  /** Set for the fold with the rest of the other messages. */
  readonly continuesRows?: true;
}

export interface WarningTable {
  /** True if there is no incident or a cause is unknown, so that the first rows belong on the first screen. */
  readonly isProminent: boolean;
  readonly rows: readonly WarningRow[];
  /** The heading of the sparklines. */
  readonly span: string;
  /** The rows that are not shown at first, then the explained warnings, then the lines that were not read. */
  readonly folds: readonly WarningFold[];
}

export const SPARKLINE_BOX = '0 0 160 20';
const [BAR_STEP, BAR_WIDTH, BAR_HEIGHT] = [5, 4, 20];
const DAY_NS = 86_400e9;
const NAMED_MAX = 3;
const LOSSES: Readonly<Record<LineLoss, string>> = {
  cut: 'cut off, and could not be read in full',
  unformatted: 'in no known log format',
  untimed: 'left out for lack of a time',
  unattributed: 'not attributed to a node',
  repeated: 'at a time that another log of the node covers, and only searched for warnings',
  'over-limit': 'over a limit, and only counted',
};

/** @param shown The number of rows that are not folded. */
export function layoutWarningTable(summary: IncidentSummary, info: TraceInfo, shown?: number): WarningTable {
  const { incidents, otherWarnings, infoFailures, harmlessWarnings, evidenceWarnings, lineCounts } = summary;
  const others = [...otherWarnings, ...infoFailures];
  const length = shown ?? (incidents.length === 0 ? 6 : 3);
  const rest = others.slice(length);
  const restTitle = rest.every(isUnexplained)
    ? `${pluralize(rest.length, 'more message is', 'more messages are')} unexplained`
    : `${pluralize(rest.length, 'more message belongs', 'more messages belong')} to no incident`;
  const toRows = (groups: readonly WarningGroup[]): WarningRow[] =>
    groups.map((group) => toWarningRow(group, info));
  const fold = (title: string, groups: readonly WarningGroup[]): WarningFold[] =>
    groups.length === 0 ? [] : [{ title, rows: toRows(groups), lines: [] }];
  const count = (groups: readonly WarningGroup[]): string =>
    pluralize(sumCounts(groups), 'warning is', 'warnings are');
  return {
    isProminent:
      incidents.length === 0 || incidents.some(({ causes }) => causes.some(({ kind }) => kind === 'unknown')),
    rows: toRows(others.slice(0, length)),
    span: info.coverage.times === 'none' ? '' : `${formatRange(0, info.durationNs, info)} UTC`,
    folds: [
      ...fold(`${restTitle} (${pluralize(sumCounts(rest), 'line')})`, rest).map((one): WarningFold => ({
        ...one,
        continuesRows: true,
      })),
      ...fold(`${count(evidenceWarnings)} evidence of an incident`, evidenceWarnings),
      ...fold(`${count(harmlessWarnings)} known to be harmless`, harmlessWarnings),
      ...summary.unreadLines.map((lost) => ({
        title: `${formatCount(lost.count)} of ${pluralize(lineCounts?.read ?? 0, 'line')} ${lost.count === 1 ? 'was' : 'were'} ${LOSSES[lost.reason]}`,
        rows: [],
        lines: lost.samples,
      })),
    ],
  };
}

export function toWarningRow(group: WarningGroup, info: TraceInfo): WarningRow {
  const { level, example, count, members, samples, histogram, explanation } = group;
  // A single line has nothing to mask.
  const message = count === 1 ? (example ?? group.message) : group.message;
  const most = Math.max(...histogram);
  const bars = histogram.map((lines, bin) => {
    const height = Math.max(2, Math.round((lines / most) * BAR_HEIGHT));
    return lines === 0 ? '' : `M${bin * BAR_STEP} ${BAR_HEIGHT}v-${height}h${BAR_WIDTH}v${height}z`;
  });
  return {
    level,
    message,
    example: example === message ? undefined : example,
    count,
    samples,
    isError: isError(group),
    who: members.length > NAMED_MAX ? `${members.length} nodes` : members.join(', '),
    note: group.reason ?? describeTimes(group, info),
    explanation: explanation
      ? `This reports ${explanation.meaning}. What to check: ${explanation.check}`
      : '',
    sparkline: bars.join(''),
  };
}

function describeTimes(
  { message, members, firstNs, lastNs, onset, continues, histogram }: WarningGroup,
  info: TraceInfo,
): string {
  if (message === OTHER_MESSAGES) return 'too many different messages to list';
  if (members.length === 0) return 'not attributed to a node';
  if (firstNs === null || lastNs === null) return '';
  if (continues && onset === 'start' && !histogram.includes(0)) return 'throughout the logs';
  const range = formatRange(firstNs, lastNs, info);
  return continues ? `${range}, and continues to the end` : range;
}

function formatRange(fromNs: number, toNs: number, info: TraceInfo): string {
  const times = [fromNs, toNs].map((atNs) =>
    info.durationNs >= DAY_NS
      ? toUtcTimestamp(info.startedAt, atNs)?.slice(0, 19).replace('T', ' ')
      : dropTimeZone(formatRunTime(info, atNs)),
  );
  return [...new Set(times)].join(' to ');
}
