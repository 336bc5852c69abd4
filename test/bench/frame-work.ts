/**
 * Measures the main-thread work of each frame from a Chromium trace.
 *
 * The work of a frame is the CPU time of all tasks that the thread ran from the start of that frame to the
 * start of the next: script, style, layout, paint, commit, garbage collection, and anything in between, such
 * as query responses. This is thread time (`tdur` in the trace). It includes everything that the page does,
 * but not time spent waiting for the next frame, the GPU process or a busy CPU. Without a GPU, canvases are
 * also rasterized on this thread.
 */
import { readFileSync, rmSync } from 'node:fs';
import { FRAME_DRAWN_MARK } from '../../src-renderer/features/timeline/frame-log.ts';
import type { MainProcess } from '../e2e/harness/main-process.ts';
import { GESTURE_BEGAN, GESTURE_ENDED } from './frames.ts';

const PARTS = ['script', 'style and layout', 'paint', 'commit', 'garbage', 'messages', 'rest'] as const;
type Part = (typeof PARTS)[number];

export interface FrameWork {
  /**
   * The main-thread CPU time of each frame that drew the Timeline. Idle frames are excluded, because they
   * would make the result look better.
   */
  readonly workMs: readonly number[];
  /** The wall-clock time of the tasks counted in `workMs`, including time spent waiting. */
  readonly clockMs: readonly number[];
  /** The mean work per drawn frame, by category. */
  readonly partsMs: ReadonlyMap<Part, number>;
}

/**
 * An event in the Chromium trace. Times are in microseconds: `tdur` is thread time, and the others are
 * wall-clock time.
 */
interface TraceEvent {
  readonly name: string;
  /** The event type. `X` is a span with a duration. */
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
}

interface Span {
  readonly name: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly threadUs: number;
}

const CATEGORIES = ['toplevel', 'devtools.timeline', 'blink.user_timing'];
const FRAME = 'FireAnimationFrame';

/**
 * Maps span names to categories of work. The patterns are tried in order, and a span that matches none gets
 * the category of its enclosing span.
 */
const PART_NAMES: readonly (readonly [Part, RegExp])[] = [
  ['garbage', /GC/],
  ['script', /^(FunctionCall|FireAnimationFrame|EventDispatch|TimerFire|RunMicrotasks|EvaluateScript|v8\.)/],
  ['style and layout', /^(UpdateLayoutTree|Layout|HitTest|RecalculateStyles|InvalidateLayout)$/],
  ['paint', /^(PrePaint|Paint|Layerize|UpdateLayer)$/],
  ['commit', /^Commit$/],
  ['messages', /^Receive mojo/],
];

/** Runs an action while Chromium records a trace. */
export async function recordWork<T>(
  electron: MainProcess,
  act: () => Promise<T>,
): Promise<{ of: T; work: FrameWork }> {
  await electron.evaluate(
    ({ contentTracing }, categories) =>
      contentTracing.startRecording({ included_categories: categories, excluded_categories: ['*'] }),
    CATEGORIES,
  );
  const of = await act();
  const file = await electron.evaluate(({ contentTracing }) => contentTracing.stopRecording());
  try {
    const { traceEvents } = JSON.parse(readFileSync(file, 'utf8')) as { traceEvents: TraceEvent[] };
    return { of, work: frameWork(traceEvents) };
  } finally {
    rmSync(file, { force: true });
  }
}

function frameWork(events: readonly TraceEvent[]): FrameWork {
  const began = events.find(({ name }) => name === GESTURE_BEGAN);
  const ended = events.find(({ name }) => name === GESTURE_ENDED);
  if (!began || !ended) throw new Error('the trace is missing the start or the end of the gesture');
  const spans = events
    .filter(({ ph, name }) => ph === 'X' || name === FRAME_DRAWN_MARK)
    .filter(({ pid, tid, ts }) => pid === began.pid && tid === began.tid && ts >= began.ts)
    .filter(({ ts }) => ts <= ended.ts)
    .map(spanOf)
    .sort((a, b) => a.fromUs - b.fromUs || b.toUs - a.toUs);
  const frames: Span[][][] = [];
  for (const task of tasksOf(spans)) {
    if (task.some(({ name }) => name === FRAME)) frames.push([]);
    frames.at(-1)?.push(task);
  }
  const drawn = frames.filter((frame) =>
    frame.some((task) => task.some(({ name }) => name === FRAME_DRAWN_MARK)),
  );
  const sums = (of: (task: Span) => number) =>
    drawn.map(
      (frame) => frame.flatMap((task) => task.slice(0, 1)).reduce((sum, task) => sum + of(task), 0) / 1000,
    );
  return {
    workMs: sums(({ threadUs }) => threadUs),
    clockMs: sums(({ fromUs, toUs }) => toUs - fromUs),
    partsMs: partsOf(drawn.flat(), drawn.length),
  };
}

function spanOf({ name, ts, dur, tdur }: TraceEvent): Span {
  if (dur !== undefined && tdur === undefined)
    throw new Error(`the trace has no thread time for ${name}; this system cannot measure it`);
  return { name, fromUs: ts, toUs: ts + (dur ?? 0), threadUs: tdur ?? 0 };
}

/** Groups spans into tasks. Each task is a top-level span followed by the spans nested in it. */
function tasksOf(spans: readonly Span[]): Span[][] {
  const tasks: Span[][] = [];
  let toUs = -Infinity;
  for (const span of spans) {
    if (span.fromUs >= toUs) {
      tasks.push([]);
      toUs = span.toUs;
    }
    tasks.at(-1)?.push(span);
  }
  return tasks;
}

function partsOf(tasks: readonly (readonly Span[])[], frames: number): Map<Part, number> {
  const totals = new Map<Part, number>(PARTS.map((part) => [part, 0]));
  const add = (part: Part, us: number) => totals.set(part, (totals.get(part) ?? 0) + us / 1000 / frames);
  for (const task of tasks) {
    const around: { part: Part; toUs: number }[] = [];
    for (const { name, fromUs, toUs, threadUs } of task) {
      while ((around.at(-1)?.toUs ?? Infinity) <= fromUs) around.pop();
      const outer = around.at(-1)?.part;
      const part = PART_NAMES.find(([, names]) => names.test(name))?.[0] ?? outer ?? 'rest';
      add(part, threadUs);
      if (outer) add(outer, -threadUs);
      around.push({ part, toUs });
    }
  }
  return totals;
}
