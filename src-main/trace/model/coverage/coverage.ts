/**
 * Coverage describes which aspects of a run (such as votes, messages or commits) a trace records. It is
 * stored in the run header, so that checks, metrics and views know what data they can rely on. This module
 * does no I/O.
 */
import { formatList } from '../../../text/words.ts';

/** The aspects of a run that a trace can record, each with its display name. */
export const COVERAGE_ASPECT_NAMES = {
  roles: 'roles',
  terms: 'terms',
  votes: 'votes',
  messages: 'messages',
  messageSizes: 'message sizes',
  logs: 'log contents',
  commits: 'commits',
  syncs: 'fsyncs',
  timers: 'timers',
  clients: 'client operations',
  faults: 'faults',
  setup: 'the machine and the seed',
} as const;
export type CoverageAspect = keyof typeof COVERAGE_ASPECT_NAMES;
export const COVERAGE_ASPECTS = Object.keys(COVERAGE_ASPECT_NAMES) as readonly CoverageAspect[];

/**
 * How completely a trace records an aspect of the run.
 *
 * - `full`: every occurrence is recorded, so the absence of an event means that it did not happen.
 * - `partial`: some occurrences or details are missing, so a count is a lower bound.
 * - `none`: nothing is recorded, so a count of zero means nothing.
 */
const COVERAGE_LEVELS = ['full', 'partial', 'none'] as const;
type CoverageLevel = (typeof COVERAGE_LEVELS)[number];

/**
 * How reliable the timestamps of a trace are.
 *
 * - `exact`: all timestamps come from one clock.
 * - `approximate`: they come from several clocks that were aligned afterwards.
 * - `none`: the source has no timestamps. Event times only give the order.
 */
const TIMESTAMP_ACCURACY_LEVELS = ['exact', 'approximate', 'none'] as const;
type TimestampAccuracy = (typeof TIMESTAMP_ACCURACY_LEVELS)[number];

/**
 * Why the client history of a run cannot be related in time to the server logs that were imported with it.
 *
 * - `estimated`: the history is placed by a start time that may be wrong.
 * - `unknown`: the history has only relative times, and is placed after the logs.
 * - `order-only`: the history has no times at all, and is placed after the logs.
 */
const HISTORY_ALIGNMENTS = ['estimated', 'unknown', 'order-only'] as const;
export type HistoryAlignment = (typeof HISTORY_ALIGNMENTS)[number];

const CLUSTER_SIZES = ['at-least', 'unknown'] as const;

export type Coverage = Readonly<Record<CoverageAspect, CoverageLevel>> & {
  readonly times: TimestampAccuracy;
  /** Absent if the times of clients and faults can be compared with those of the nodes. */
  readonly alignment?: HistoryAlignment;
  /**
   * Present if server logs do not show the number of nodes. `at-least`: the cluster may have more nodes than the
   * run. `unknown`: in addition, the run may list one node under two names.
   */
  readonly clusterSize?: (typeof CLUSTER_SIZES)[number];
  /**
   * The rules that the run's system cannot be checked against, by id, each with the reason. Present, even if
   * empty, for every system that the lab observes from outside.
   */
  readonly excludedRules?: Readonly<Record<string, string>>;
  /** Present if the nodes are a user's own program, which is checked against additional rules. */
  readonly subject?: 'program';
};

const RULE_ID = /^[a-z][a-z-]{0,39}$/;
const EXCLUDED_RULES_MAX = 64;
const EXCLUSION_REASON_LENGTH_MAX = 300;

/**
 * Returns a `Coverage` in which the given aspects of a run (such as votes or messages) are recorded. All
 * other aspects are marked as not recorded.
 */
export function createPartialCoverage(observed: Partial<Coverage>): Coverage {
  return { ...everyAspect('none'), times: 'none', ...observed };
}

/** The coverage of traces from Quorum Lab's own nodes, real or simulated, which record everything. */
export const FULL_COVERAGE: Coverage = { ...everyAspect('full'), times: 'exact' };

function everyAspect(extent: CoverageLevel): Record<CoverageAspect, CoverageLevel> {
  return Object.fromEntries(COVERAGE_ASPECTS.map((aspect) => [aspect, extent])) as Record<
    CoverageAspect,
    CoverageLevel
  >;
}

/**
 * Parses the stored description of what a trace records, which may come from an untrusted file. An aspect
 * whose value is missing or invalid counts as not recorded.
 */
export function readCoverage(stored: Readonly<Record<string, unknown>>): Coverage {
  const extents = COVERAGE_ASPECTS.map((aspect) => [
    aspect,
    COVERAGE_LEVELS.find((one) => one === stored[aspect]) ?? 'none',
  ]);
  const times = TIMESTAMP_ACCURACY_LEVELS.find((one) => one === stored['times']) ?? 'none';
  const coverage = {
    ...(Object.fromEntries(extents) as Record<CoverageAspect, CoverageLevel>),
    times,
    ...readExcludedRules(stored['excludedRules']),
    ...(stored['subject'] === 'program' && { subject: 'program' as const }),
    ...(stored['clusterSize'] !== undefined && {
      clusterSize: CLUSTER_SIZES.find((one) => one === stored['clusterSize']) ?? 'unknown',
    }),
  };
  if (stored['alignment'] === undefined) return coverage;
  return {
    ...coverage,
    alignment: HISTORY_ALIGNMENTS.find((one) => one === stored['alignment']) ?? 'unknown',
  };
}

function readExcludedRules(stored: unknown): Pick<Coverage, 'excludedRules'> {
  if (typeof stored !== 'object' || stored === null) return {};
  const valid = Object.entries(stored)
    .filter((entry): entry is [string, string] => RULE_ID.test(entry[0]) && typeof entry[1] === 'string')
    .slice(0, EXCLUDED_RULES_MAX)
    .map(([rule, reason]) => [rule, reason.slice(0, EXCLUSION_REASON_LENGTH_MAX)] as const);
  return { excludedRules: Object.fromEntries(valid) };
}

/** Returns the coverage of a run that is built from two sources. Its times are as reliable as the worse ones. */
export function mergeCoverage(one: Coverage, other: Coverage): Coverage {
  const extents = COVERAGE_ASPECTS.map((aspect) => [
    aspect,
    COVERAGE_LEVELS.find((level) => level === one[aspect] || level === other[aspect]),
  ]);
  const times = TIMESTAMP_ACCURACY_LEVELS.findLast((level) => level === one.times || level === other.times);
  const clusterSize = one.clusterSize ?? other.clusterSize;
  return readCoverage({ ...(Object.fromEntries(extents) as object), times, clusterSize });
}

/** True if the times of client operations and faults are real, and do not only give their order. */
export function hasClientTimes({ times, alignment }: Coverage): boolean {
  return times !== 'none' && alignment !== 'order-only';
}

/** True if the trace's operations come from an imported history, with or without server logs. */
export function hasImportedHistory({ clients, commits, subject }: Coverage): boolean {
  return clients !== 'none' && commits === 'none' && subject === undefined;
}

/** True if the lab ran the cluster and its clients, so that the trace shows when writes waited in vain. */
export function showsStalls(coverage: Coverage): boolean {
  return coverage.clients === 'full' && coverage.times === 'exact' && !hasImportedHistory(coverage);
}

/** Whether the trace is a client history: it records operations, and nothing about the servers. */
export function isClientHistory({ clients, roles, messages }: Coverage): boolean {
  return clients !== 'none' && roles === 'none' && messages === 'none';
}

/** True if the trace records a cluster's messages but not what they mean, as for a program without known Raft. */
export function isOpaqueCluster({ clients, roles, messages }: Coverage): boolean {
  return clients !== 'none' && roles === 'none' && messages !== 'none';
}

/** True if the trace was imported from server logs. Only these record some faults, but no clients or times. */
export function hasServerClocks({ times, clients, faults }: Coverage): boolean {
  return times === 'approximate' || (times === 'none' && clients === 'none' && faults === 'partial');
}

/** True if the timestamps come from server clocks, in which case users look for events by time of day. */
export function hasTimesOfDay({ times }: Coverage): boolean {
  return times === 'approximate';
}

/** True if the trace comes from a Raft library: it records every protocol step, but no clients. */
export function isProtocolTrace({ clients, roles, terms, votes, messages, commits }: Coverage): boolean {
  return clients === 'none' && [roles, terms, votes, messages, commits].every((extent) => extent === 'full');
}

/** Joins the display names of recorded aspects of a run into a phrase, such as `roles, terms or votes`. */
export function formatAspectList(aspects: readonly CoverageAspect[], conjunction: 'and' | 'or'): string {
  const names = aspects.map((aspect) => COVERAGE_ASPECT_NAMES[aspect]);
  return formatList(names, conjunction);
}

export const OUTDATED_ELECTIONS_NOTE =
  'The elections were not recomputed, because the trace is damaged. Elections and outages follow the definitions of an earlier version, and may be missing.';

const TIME_NOTES: Readonly<Record<TimestampAccuracy, readonly string[]>> = {
  exact: [],
  approximate: ['Times are approximate.'],
  none: ['The source has no timestamps, so durations are unknown.'],
};

const NOT_RELATED = 'Operations and faults cannot be related in time to node events.';
const ALIGNMENT_NOTES: Readonly<Record<HistoryAlignment, string>> = {
  estimated: `The alignment of the client history with the server logs is only an estimate. ${NOT_RELATED}`,
  unknown: `The alignment of the client history with the server logs is unknown, so the history is shown after the logs. ${NOT_RELATED}`,
  'order-only': `The alignment of the client history with the server logs is unknown. The history has no timestamps, so its lines are shown 1 ms apart, after the logs. ${NOT_RELATED}`,
};

/** Returns a warning if the client history is not aligned with the server logs. */
export function describeAlignment({ alignment }: Coverage): string | undefined {
  return alignment && ALIGNMENT_NOTES[alignment];
}

/**
 * Returns sentences that describe which information the trace does not record. The list is empty if the trace
 * records everything.
 */
export function describeMissingCoverage(coverage: Coverage): string[] {
  const note = (label: string, extent: CoverageLevel): string[] => {
    const aspects = COVERAGE_ASPECTS.filter((aspect) => coverage[aspect] === extent);
    return aspects.length === 0
      ? []
      : [`${label}: ${aspects.map((one) => COVERAGE_ASPECT_NAMES[one]).join(', ')}.`];
  };
  return [
    ...note('Not recorded', 'none'),
    ...note('Partly recorded', 'partial'),
    ...TIME_NOTES[coverage.times],
    ...(coverage.alignment === undefined ? [] : [ALIGNMENT_NOTES[coverage.alignment]]),
  ];
}
