/** Gathers the data for a report from the trace of a run. */
import type {
  BookmarkRow,
  ClusterState,
  ElectionRow,
  EventDetail,
  FaultRow,
  OperationBucket,
  QueryResult,
  QueryName,
  QueryParams,
  RunMetrics,
  TraceCheckResult,
  TraceInfo,
  TraceTotals,
} from '../../../src-main/api/index.ts';
import { computeAlignedTimeBuckets } from '../../drawing/ticks.ts';
import { gatherReportFindings } from './report-findings.ts';
import type { ReportFinding } from './report-findings.ts';

export const REPORT_SECTIONS = [
  { name: 'moments', title: 'Bookmarks' },
  { name: 'elections', title: 'Elections' },
  { name: 'figures', title: 'Operations and messages' },
  { name: 'latency', title: 'Latency over time' },
  { name: 'faults', title: 'Faults' },
  { name: 'findings', title: 'Checks' },
  { name: 'settings', title: 'Settings and scenario' },
] as const;
export type ReportSection = (typeof REPORT_SECTIONS)[number]['name'];

export interface ReportOptions {
  readonly sections: ReadonlySet<ReportSection>;
  /**
   * True to hide the keys and values that clients and users wrote. The scenario text is omitted as well,
   * because it may contain them.
   */
  readonly redacted: boolean;
}

/** An image that is embedded in the page as a data URL. */
export interface ReportImage {
  readonly dataUrl: string;
  /** The display size. The image has twice this resolution. */
  readonly widthPx: number;
  readonly heightPx: number;
  /** The alt text and caption. */
  readonly text: string;
}

export interface ReportBookmark {
  readonly bookmark: BookmarkRow;
  /** The event that was selected when the bookmark was created. */
  readonly event: EventDetail | null;
  readonly state: ClusterState;
  readonly picture: ReportImage | null;
}

/** The result of checking the whole trace, or the error that prevented it. */
export type ReportCheckResult =
  | { readonly check: TraceCheckResult; readonly error?: undefined }
  | { readonly check?: undefined; readonly error: string };

export interface ReportData {
  readonly info: TraceInfo;
  /** When the report was created, in ISO 8601 format. */
  readonly madeAt: string;
  readonly moments: readonly ReportBookmark[];
  readonly elections: readonly ElectionRow[];
  readonly faults: readonly FaultRow[];
  /**
   * The events in which a server crashed or stopped. They are loaded only if the trace does not record
   * injected faults.
   */
  readonly exits: readonly EventDetail[];
  readonly figures: RunMetrics;
  readonly totals: TraceTotals;
  /** Null if the Checks section was not requested. */
  readonly checked: ReportCheckResult | null;
  /** The findings in time order. Empty if the Checks section was not requested. */
  readonly findings: readonly ReportFinding[];
  /** The run's client operations, aggregated into time buckets for the latency chart. */
  readonly buckets: readonly OperationBucket[];
}

/** Runs a query on the trace of the run that the report is about. */
export type ReportTraceQueryFunction = <Q extends QueryName>(
  query: Q,
  params: QueryParams<Q>,
) => Promise<QueryResult<Q>>;

export interface TimelineImageRange extends Pick<BookmarkRow, 'atNs' | 'fromNs' | 'toNs'> {
  /** True to show the whole range from `fromNs` to `toNs`, however long it is. */
  readonly isWhole?: boolean;
}

export interface ReportContext {
  readonly ask: ReportTraceQueryFunction;
  /** Renders an image of the Timeline around a given time. */
  paint(moment: TimelineImageRange, info: TraceInfo): Promise<ReportImage | null>;
  /** Checks the whole trace. */
  check(): Promise<ReportCheckResult>;
  readonly madeAt: string;
  /** Reports progress: `done` out of `of` parts are complete. */
  onProgress?(done: number, of: number): void;
}

const EXITS_MAX = 1_000;
const BUCKETS = 160;
/** The minimum length of a time bucket. Shorter buckets hold too few operations for a meaningful p99. */
const BUCKET_NS_MIN = 20_000_000;

/**
 * Gathers the data for a report. The queries run one at a time, so that the trace reader stays responsive to
 * the rest of the UI. Rejects if a query fails.
 */
export async function gatherReportData(
  { ask, paint, check, madeAt, onProgress }: ReportContext,
  { sections }: ReportOptions,
): Promise<ReportData> {
  const info = await ask('info', {});
  const bookmarks = sections.has('moments') ? (await ask('bookmarks', {})).bookmarks : [];
  const parts = bookmarks.length + 1;
  const moments: ReportBookmark[] = [];
  for (const bookmark of bookmarks) {
    onProgress?.(moments.length, parts);
    const event = bookmark.event === null ? null : await ask('event', { id: bookmark.event });
    const state = await ask('stateAt', { atNs: bookmark.atNs });
    moments.push({ bookmark, event, state, picture: await paint(bookmark, info) });
  }
  onProgress?.(moments.length, parts);
  const checked = sections.has('findings') ? await check() : null;
  const { findings: recorded } = await ask('findings', {});
  const all = { fromNs: 0, toNs: Math.max(1, Math.ceil(info.durationNs)) };
  const data: ReportData = {
    info,
    madeAt,
    moments,
    elections: (await ask('elections', {})).elections,
    faults: (await ask('faults', {})).faults,
    exits:
      info.coverage.faults === 'none'
        ? (
            await ask('events', {
              fromNs: 0,
              toNs: all.toNs + 1,
              limit: EXITS_MAX,
              filter: { kinds: ['process-exited'] },
            })
          ).events
        : [],
    figures: await ask('figures', {}),
    totals: await ask('totals', {}),
    checked,
    findings:
      checked === null
        ? []
        : await gatherReportFindings({ ask, paint }, info, checked.check ?? null, recorded),
    buckets: sections.has('latency')
      ? (
          await ask(
            'operationBuckets',
            computeAlignedTimeBuckets(all, Math.max(info.durationNs / BUCKETS, BUCKET_NS_MIN)),
          )
        ).buckets
      : [],
  };
  onProgress?.(parts, parts);
  return data;
}
