/**
 * Generates time ranges at each zoom level, and runs the queries that the Timeline view makes for a range.
 */
import type { TraceReaderProcess } from '../trace-tasks/reader-process.ts';
import type { Nanoseconds } from '../trace/model/events.ts';

export interface ZoomLevelQueryLatency {
  /** The time span of the viewport. */
  spanNs: Nanoseconds;
  samples: number;
  p50Ms: number;
  p95Ms: number;
}

interface Window {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
}

const ZOOMS = 8;
const NARROWEST_NS = 20_000;
const WINDOWS_PER_ZOOM = 20;

/**
 * The viewport width on a large screen. This and the following drawing limits mirror
 * `src-renderer/features/timeline`.
 */
const PLOT_PX = 1_600;
const COLUMN_PX_MIN = 1.5;
const COLUMNS_MAX = 1_990;
const BAR_COLUMNS = 3;
const MESSAGES_MAX = 1_920;
const OPERATIONS_NS_MAX = 1_000_000_000;
const OPERATIONS_MAX = 500;

/**
 * Returns time ranges at random positions for eight geometrically spaced zoom levels, from the whole run down
 * to microseconds.
 */
export function generateTimeRanges(
  durationNs: Nanoseconds,
  random: () => number,
): { spanNs: Nanoseconds; windows: Window[] }[] {
  const step = (NARROWEST_NS / durationNs) ** (1 / (ZOOMS - 1));
  return Array.from({ length: ZOOMS }, (_, zoom) => {
    const spanNs = Math.round(durationNs * step ** zoom);
    const windows = Array.from({ length: WINDOWS_PER_ZOOM }, () => {
      const fromNs = Math.floor(random() * (durationNs - spanNs));
      return { fromNs, toNs: fromNs + spanNs };
    });
    return { spanNs, windows };
  });
}

/**
 * Runs the queries that the Timeline view makes for one time range. As in the app, it fetches three
 * viewports' worth of data and does not parse the responses. Queries about the whole run are excluded,
 * because the app makes them only once.
 */
export async function queryTimelineTimeRange(
  trace: TraceReaderProcess,
  { fromNs, toNs }: Window,
  endNs: Nanoseconds,
): Promise<void> {
  const spanNs = toNs - fromNs;
  const three = { fromNs: Math.max(0, fromNs - spanNs), toNs: Math.min(endNs + 1, toNs + spanNs) };
  const columnNs = roundWidth(Math.max((spanNs / PLOT_PX) * COLUMN_PX_MIN, (spanNs * 3.1) / COLUMNS_MAX, 1));
  const columns = bucketsOf(three, columnNs);
  const window = { fromNs: columns.fromNs, toNs: columns.toNs };
  const bars = bucketsOf(window, columnNs * BAR_COLUMNS);
  await Promise.all([
    trace.queryText('lanes', window),
    trace.queryText('traffic', { ...columns, limit: MESSAGES_MAX, heartbeats: true }),
    trace.queryText('operationBuckets', bars),
    trace.queryText('commits', columns),
    trace.queryText('marks', bars),
    spanNs <= OPERATIONS_NS_MAX
      ? trace.queryText('operations', { ...window, limit: OPERATIONS_MAX, allOrNone: true })
      : undefined,
  ]);
}

/** Rounds up to 1, 2 or 5 times a power of ten. */
function roundWidth(leastNs: number): Nanoseconds {
  const decade = 10 ** Math.floor(Math.log10(leastNs));
  return [1, 2, 5, 10].map((times) => times * decade).find((width) => width >= leastNs) ?? leastNs;
}

function bucketsOf({ fromNs, toNs }: Window, widthNs: Nanoseconds): Window & { buckets: number } {
  const firstNs = Math.floor(fromNs / widthNs) * widthNs;
  const buckets = Math.min(Math.max(Math.ceil((toNs - firstNs) / widthNs), 1), COLUMNS_MAX);
  return { fromNs: firstNs, toNs: firstNs + buckets * widthNs, buckets };
}
