/** Gathers the data for a report from the trace of a run. */
import type { WhatIfResult } from '../experiments/model/what-if.ts';
import type { IncidentSummary } from '../formats/model/incidents.ts';
import type { ReportSection } from '../formats/model/report-formats.ts';
import type { UserNote } from '../formats/model/story.ts';
import { toShownInfo } from '../trace/model/coverage/shown-info.ts';
import { computeAlignedTimeBuckets } from '../explain/drawing/ticks.ts';
import { listFailovers, SLOWEST_BARS, sortSlowestFirst } from '../explain/elections/failovers.ts';
import { markTransfers } from '../explain/elections/mark-transfers.ts';
import { loadRunRows } from '../explain/summary/load-run-rows.ts';
import { loadFailovers, type LoadedFailover } from '../explain/elections/load-failovers.ts';
import { sortWorstFirst } from '../explain/summary-layout/sort-worst-first.ts';
import { loadCloseUp, loadSummaryPicture, type LanePicture } from '../explain/summary-layout/lane-picture.ts';
import { isUserNote, loadUserNotes } from '../explain/story/notes.ts';
import type { TimelineImageRange } from '../explain/timeline/timeline-image.ts';
import { toRunVerdict, type RunVerdict } from '../checks/model/run-verdict.ts';
import { formatUtcTime } from '../text/utc-time.ts';
import type { QueryResult, TraceInfo, TraceTotals } from '../trace/model/queries/queries.ts';
import type { BookmarkRow, ElectionRow, EventDetail, FaultRow } from '../trace/model/queries/rows.ts';
import type { RunMetrics } from '../trace/model/queries/run-metrics.ts';
import type { OperationBucket } from '../trace/model/queries/timeline-rows.ts';
import type { ClusterState } from '../trace/model/state/state.ts';
import type { ReportCheckResult, ReportContext } from './report-context.ts';
import { gatherReportFindings, type ReportFinding } from './report-findings.ts';

interface ReportOptions {
  readonly sections: ReadonlySet<ReportSection>;
  /** True if the trace is a redacted copy. The report says so, and has no links, because the copy has a new id. */
  readonly redacted: boolean;
  /** The answers to "What would have helped?" that are saved with the run. */
  readonly whatIfs?: readonly WhatIfResult[];
}

export interface ReportBookmark<Picture> {
  readonly bookmark: BookmarkRow;
  /** The event that was selected when the bookmark was created. */
  readonly event: EventDetail | null;
  readonly state: ClusterState;
  readonly picture: Picture;
}

/** `Picture` is a picture of the Timeline, in the form that the report's format can show. */
export interface ReportData<Picture = unknown> extends ReportOptions {
  readonly info: TraceInfo;
  /** When the report was created, in ISO 8601 format. */
  readonly madeAt: string;
  readonly summary: IncidentSummary;
  readonly picture: LanePicture;
  /** The pictures of the incidents that are too short to read in `picture`, by the number of the incident. */
  readonly closeUps: ReadonlyMap<number, LanePicture>;
  /** Empty if the notes were not requested. */
  readonly notes: readonly UserNote[];
  readonly moments: readonly ReportBookmark<Picture>[];
  readonly elections: readonly ElectionRow[];
  /** The slowest failovers, slowest first. Empty if the Elections section was not requested. */
  readonly failovers: readonly LoadedFailover[];
  readonly faults: readonly FaultRow[];
  /**
   * The events in which a server crashed or stopped. They are loaded only if the trace does not record
   * injected faults.
   */
  readonly exits: readonly EventDetail[];
  readonly figures: RunMetrics;
  readonly clients: QueryResult<'clientMeasures'>;
  readonly totals: TraceTotals;
  readonly checked: ReportCheckResult;
  /** Null if the trace could not be checked. */
  readonly verdict: RunVerdict | null;
  /** The findings in time order. Empty if the Checks section was not requested. */
  readonly findings: readonly ReportFinding<Picture>[];
  /** The run's client operations, aggregated into time buckets for the throughput chart. */
  readonly buckets: readonly OperationBucket[];
  /** The same for the latency chart: the writes or, in a run without any, the reads. */
  readonly latency: { readonly kind: 'write' | 'read'; readonly buckets: readonly OperationBucket[] };
}

const CLOSE_UPS_MAX = 20;
const EXITS_MAX = 1_000;
const BUCKETS = 160;
/** The minimum length of a time bucket. Shorter buckets hold too few operations for a meaningful p99. */
const BUCKET_NS_MIN = 20_000_000;
/** The time to show before and after a bookmark if the time range saved with it is missing or unsuitable. */
const AROUND_NS = 1e9;
/** The longest time range saved with a bookmark that still shows enough detail. */
const CLOSE_NS_MAX = 4e9;

/** Gathers the data for a report. Rejects if a query fails. */
export async function gatherReportData<Picture>(
  context: ReportContext<Picture>,
  options: ReportOptions,
): Promise<ReportData<Picture>> {
  const { ask, summary, checked, madeAt } = context;
  const { sections } = options;
  const info = toShownInfo(await ask('info', {}));
  const all = { fromNs: 0, toNs: Math.max(1, Math.ceil(info.durationNs)) };
  const verdict = checked.check ? toRunVerdict(checked.check) : null;
  const worstFirst = sortWorstFirst(summary.incidents, info);
  const closeUps = new Map<number, LanePicture>();
  for (const incident of worstFirst.slice(0, CLOSE_UPS_MAX)) {
    const closeUp = await loadCloseUp(ask, info, incident);
    if (closeUp) closeUps.set(incident.number, closeUp);
  }
  const exits = {
    ...all,
    toNs: all.toNs + 1,
    limit: EXITS_MAX,
    filter: { kinds: ['process-exited' as const] },
  };
  const buckets = computeAlignedTimeBuckets(all, Math.max(info.durationNs / BUCKETS, BUCKET_NS_MIN));
  const loadBuckets = async (writesOnly: boolean): Promise<OperationBucket[]> =>
    sections.has('latency') ? (await ask('operationBuckets', { ...buckets, writesOnly })).buckets : [];
  const { hasReads, hasWrites } = await ask('operationKinds', {});
  const allBuckets = await loadBuckets(false);
  const run = await loadRunRows(ask);
  const failovers = await markTransfers(
    ask,
    sortSlowestFirst(listFailovers(run)).slice(0, SLOWEST_BARS),
    run,
  );
  return {
    ...options,
    info,
    madeAt,
    summary,
    picture: await loadSummaryPicture(ask, info, summary),
    closeUps,
    notes: sections.has('moments') ? await loadUserNotes(ask, info) : [],
    moments: sections.has('moments') ? await gatherBookmarks(context, info) : [],
    elections: run.elections,
    failovers: sections.has('elections') ? await loadFailovers(ask, failovers, run) : [],
    faults: run.faults,
    exits: info.coverage.faults === 'none' ? (await ask('events', exits)).events : [],
    figures: await ask('figures', {}),
    clients: await ask('clientMeasures', {}),
    totals: await ask('totals', {}),
    checked,
    verdict,
    findings: sections.has('findings') ? await gatherReportFindings(context, info, verdict) : [],
    buckets: allBuckets,
    latency: {
      kind: hasReads && !hasWrites ? 'read' : 'write',
      buckets: hasReads && hasWrites ? await loadBuckets(true) : allBuckets,
    },
  };
}

async function gatherBookmarks<Picture>(
  { ask, paint }: ReportContext<Picture>,
  info: TraceInfo,
): Promise<ReportBookmark<Picture>[]> {
  const moments: ReportBookmark<Picture>[] = [];
  for (const bookmark of (await ask('bookmarks', {})).bookmarks) {
    const { atNs } = bookmark;
    if (!isUserNote(bookmark, info)) continue;
    moments.push({
      bookmark,
      event: bookmark.event === null ? null : await ask('event', { id: bookmark.event }),
      state: await ask('stateAt', { atNs }),
      picture: await paint({ ...getBookmarkRange(bookmark), cursorNs: atNs }, info),
    });
  }
  return moments;
}

/** Returns the range saved with the bookmark if it contains the bookmark's time and is narrow enough. */
function getBookmarkRange({ atNs, fromNs, toNs }: BookmarkRow): TimelineImageRange {
  return fromNs !== null && toNs !== null && fromNs <= atNs && atNs <= toNs && toNs - fromNs <= CLOSE_NS_MAX
    ? { fromNs, toNs }
    : { fromNs: atNs - AROUND_NS, toNs: atNs + AROUND_NS };
}

/** Returns the closing line of a report. */
export function describeReportOrigin({ madeAt, redacted }: ReportData): string {
  const redaction = redacted ? ' Keys, values, hosts, notes and log lines are redacted.' : '';
  return `Generated by Quorum Lab at ${formatUtcTime(madeAt)}.${redaction}`;
}
