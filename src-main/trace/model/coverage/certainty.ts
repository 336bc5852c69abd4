/**
 * Defines which kinds of information (such as votes or faults) a trace must record for each metric. From
 * that, it determines whether a metric's value is exact, a lower bound or unknown. This module does no I/O.
 */
import { formatMilliseconds, type Rounding } from '../../../text/time-format.ts';
import { hasClientTimes, hasServerClocks, type CoverageAspect, type Coverage } from './coverage.ts';
import type { ConsensusCosts } from '../queries/run-metrics.ts';
import type { ElectionRow } from '../queries/rows.ts';

export type MeasureCertainty = 'exact' | 'at-least' | 'unknown';

export interface MeasureCoverageRequirements {
  /**
   * The metric is unknown if the trace records nothing about one of these aspects of the run (such as votes
   * or faults).
   */
  readonly some?: readonly CoverageAspect[];
  /**
   * The metric is unknown unless the trace fully records all of these aspects of the run (such as votes or
   * faults).
   */
  readonly all?: readonly CoverageAspect[];
  /**
   * The metric is only a lower bound unless the trace fully records all of these aspects of the run (such as
   * votes or faults).
   */
  readonly exact?: readonly CoverageAspect[];
  /** Set if the metric is a duration or a rate, and is therefore unknown in a trace without timestamps. */
  readonly timed?: true;
  /** Set if the metric compares the times of clients or faults with those of the servers. */
  readonly aligned?: true;
}

function countNeeds(aspect: CoverageAspect): MeasureCoverageRequirements {
  return { some: [aspect], exact: [aspect] };
}

/**
 * The aspects that a trace must record for each metric. For example, if faults are not recorded, the loss of
 * a leader is visible only when another node reacts, so some durations become lower bounds.
 */
export const MEASURE_COVERAGE_REQUIREMENTS = {
  duration: { timed: true, aligned: true },
  seed: { some: ['setup'] },
  nodes: { some: ['roles'] },
  highestTerm: countNeeds('terms'),
  faults: countNeeds('faults'),
  elections: countNeeds('roles'),
  splitVotes: { some: ['roles', 'terms'], exact: ['roles', 'terms'] },
  voters: countNeeds('votes'),
  leaderless: { some: ['roles'], exact: ['faults', 'commits'], timed: true },
  detection: { some: ['roles'], exact: ['faults'], timed: true },
  campaign: { some: ['roles'], timed: true },
  firstCommit: { some: ['roles'], all: ['commits'], timed: true },
  downtime: { some: ['roles'], all: ['clients'], timed: true, aligned: true },
  operations: countNeeds('clients'),
  latency: { some: ['clients'], timed: true },
  messages: countNeeds('messages'),
  messageBytes: { all: ['messageSizes'], exact: ['messages'] },
  undelivered: { all: ['messages'] },
  messageCost: { all: ['messages', 'commits'] },
  byteCost: { all: ['messages', 'messageSizes', 'commits'] },
  syncCost: { all: ['syncs', 'commits'] },
  roundTrips: { all: ['messages', 'clients'] },
  recoveredEntries: { all: ['roles', 'logs'] },
} as const satisfies Record<string, MeasureCoverageRequirements>;
export type RunMetricName = keyof typeof MEASURE_COVERAGE_REQUIREMENTS;

/** Maps each cost metric to the entry in `MEASURE_COVERAGE_REQUIREMENTS` that determines whether it is exact. */
export const COST_MEASURES: Readonly<Record<keyof ConsensusCosts, RunMetricName>> = {
  messages: 'messageCost',
  bytes: 'byteCost',
  syncs: 'syncCost',
  roundTrips: 'roundTrips',
  changeMessages: 'messageCost',
  changeBytes: 'byteCost',
  slotsRecovered: 'recoveredEntries',
  noOps: 'recoveredEntries',
};

export function getCertaintyFromTraceCoverage(
  { some = [], all = [], exact = [], timed, aligned }: MeasureCoverageRequirements,
  coverage: Coverage,
): MeasureCertainty {
  const isFull = (aspect: CoverageAspect): boolean => coverage[aspect] === 'full';
  const hasTimes = some.includes('clients') ? hasClientTimes(coverage) : coverage.times !== 'none';
  if (timed === true && !hasTimes) return 'unknown';
  if (aligned === true && coverage.alignment !== undefined) return 'unknown';
  if (some.some((aspect) => coverage[aspect] === 'none') || !all.every(isFull)) return 'unknown';
  return exact.every(isFull) ? 'exact' : 'at-least';
}

/**
 * The smallest lower bound that is worth reporting. Anything less (a count of zero, or under a millisecond)
 * carries no information.
 */
const BOUND_MIN = 1;

/**
 * Returns whether a metric is exact, a lower bound or unknown, given what the trace records.
 *
 * @param value The measured value, if any. A lower bound of zero is reported as unknown.
 */
export function getMeasureCertainty(
  measure: RunMetricName,
  coverage: Coverage,
  value: number | null = null,
): MeasureCertainty {
  // The trace of a user's program does not link client operations to messages.
  if (measure === 'roundTrips' && coverage.subject === 'program') return 'unknown';
  // These metrics need only the commits of leaders. If every message was seen, those follow from the replies.
  const hasLeaderCommits = coverage.commits === 'partial' && coverage.messages === 'full';
  const covered = getCertaintyFromTraceCoverage(
    MEASURE_COVERAGE_REQUIREMENTS[measure],
    hasLeaderCommits ? { ...coverage, commits: 'full' } : coverage,
  );
  // In server logs, a campaign counts only for the time in which there provably was no leader.
  const isCut = measure === 'campaign' && covered === 'exact' && hasServerClocks(coverage);
  const certainty = isCut ? 'at-least' : covered;
  return certainty === 'at-least' && value !== null && value < BOUND_MIN ? 'unknown' : certainty;
}

/** True if the trace shows how long it took to detect the loss of the previous leader. */
export function isDetectionTimeKnown(
  { detectionMs }: Pick<ElectionRow, 'detectionMs'>,
  coverage: Coverage,
): boolean {
  return getMeasureCertainty('detection', coverage, detectionMs) !== 'unknown';
}

/**
 * True if the campaign in server logs is exact, although such a campaign is usually a lower bound. Both of its ends must
 * be lines of the winner's log, whose timestamps have milliseconds. Timestamps in whole seconds give no such duration.
 */
function isLoggedCampaignExact(row: ElectionRow, coverage: Coverage): boolean {
  const { leader, candidates, firstCandidacyNs, electedNs, campaignMs } = row;
  const wholeMs = Math.round(campaignMs);
  // The events of one log line are a few nanoseconds apart.
  const isWhole = (ms: number): boolean => Math.abs(ms - wholeMs) < 0.000_5;
  return (
    coverage.times === 'approximate' &&
    candidates.join() === leader &&
    isWhole(campaignMs) &&
    isWhole((electedNs - firstCandidacyNs) / 1e6) &&
    wholeMs % 1_000 !== 0
  );
}

/** Returns the campaign of an election, and whether it is exact, a lower bound or unknown. */
export function measureCampaign(
  row: ElectionRow,
  coverage: Coverage,
): { readonly ms: number; readonly certainty: MeasureCertainty } {
  return isLoggedCampaignExact(row, coverage)
    ? { ms: Math.round(row.campaignMs), certainty: 'exact' }
    : { ms: row.campaignMs, certainty: getMeasureCertainty('campaign', coverage, row.campaignMs) };
}

/** Formats the campaign of an election, or a part of it. */
export function formatCampaign(
  ms: number,
  row: ElectionRow | null,
  coverage: Coverage,
  format: (ms: number, rounding: Rounding) => string = formatMilliseconds,
): string {
  if (row === null || !isLoggedCampaignExact(row, coverage))
    return formatMeasure('campaign', coverage, ms, format);
  const wholeMs = Math.round(ms);
  return wholeMs === 0 ? 'under 1 ms' : wholeMs < 1_000 ? `${wholeMs} ms` : formatMilliseconds(wholeMs);
}

/** Returns how a value must be rounded so that `at least` stays true. */
export function getRounding(certainty: MeasureCertainty): Rounding {
  return certainty === 'at-least' ? 'down' : 'nearest';
}

/** Qualifies a formatted value: `12 ms`, `at least 12 ms` or `unknown`. */
export function formatWithCertainty(text: string, certainty: MeasureCertainty): string {
  if (certainty === 'unknown') return 'unknown';
  return certainty === 'at-least' ? `at least ${text}` : text;
}

/**
 * Formats a metric's value with `format`. The result is prefixed with `at least` if the value is only a lower
 * bound, and is `unknown` if the trace lacks the data.
 */
export function formatMeasure(
  measure: RunMetricName,
  coverage: Coverage,
  value: number,
  format: (value: number, rounding: Rounding) => string = String,
): string {
  const certainty = getMeasureCertainty(measure, coverage, value);
  return formatWithCertainty(format(value, getRounding(certainty)), certainty);
}
