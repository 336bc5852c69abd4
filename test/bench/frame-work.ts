/**
 * What the page's main thread works for each frame, from Chromium's own recording of it.
 *
 * The work of a frame is the processor time of every task that the thread ran from the beginning of that frame to the beginning of
 * the next: script, style, layout, painting, commit, collecting garbage, and what came in between, such as answers to queries. It is
 * thread time (`tdur` of the recording): waiting for the next frame, for the GPU process or for a processor that others use is not in
 * it, and nothing that the page does is left out. Where there is no GPU, canvases are rasterised on this thread too.
 */
import { readFileSync, rmSync } from 'node:fs';
import { FRAME_DRAWN_MARK } from '../../src-renderer/features/timeline/frame-log.ts';
import type { MainProcess } from '../e2e/harness/main-process.ts';
import { GESTURE_BEGAN, GESTURE_ENDED } from './frames.ts';

const PARTS = ['script', 'style and layout', 'paint', 'commit', 'garbage', 'messages', 'rest'] as const;
type Part = (typeof PARTS)[number];

export interface FrameWork {
  /** Thread time of each frame that drew the Timeline; a frame in which nothing changed would only flatter. */
  readonly workMs: readonly number[];
  /** The same tasks by the clock, with their waiting. */
  readonly clockMs: readonly number[];
  /** The mean of a frame that drew, by what the thread did. */
  readonly partsMs: ReadonlyMap<Part, number>;
}

/** One event of the recording; times in microseconds: of the clock, and `tdur` of the thread. */
interface TraceEvent {
  readonly name: string;
  /** `X`: a stretch with its length. */
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
}

interface Stretch {
  readonly name: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly threadUs: number;
}

const CATEGORIES = ['toplevel', 'devtools.timeline', 'blink.user_timing'];
const FRAME = 'FireAnimationFrame';

/** In the order in which they are tried; what matches none belongs to the stretch around it. */
const PART_NAMES: readonly (readonly [Part, RegExp])[] = [
  ['garbage', /GC/],
  ['script', /^(FunctionCall|FireAnimationFrame|EventDispatch|TimerFire|RunMicrotasks|EvaluateScript|v8\.)/],
  ['style and layout', /^(UpdateLayoutTree|Layout|HitTest|RecalculateStyles|InvalidateLayout)$/],
  ['paint', /^(PrePaint|Paint|Layerize|UpdateLayer)$/],
  ['commit', /^Commit$/],
  ['messages', /^Receive mojo/],
];

/** Does something while Chromium records. */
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
  if (!began || !ended) throw new Error('the recording lacks the beginning or the end of the gesture');
  const stretches = events
    .filter(({ ph, name }) => ph === 'X' || name === FRAME_DRAWN_MARK)
    .filter(({ pid, tid, ts }) => pid === began.pid && tid === began.tid && ts >= began.ts)
    .filter(({ ts }) => ts <= ended.ts)
    .map(stretchOf)
    .sort((a, b) => a.fromUs - b.fromUs || b.toUs - a.toUs);
  const frames: Stretch[][][] = [];
  for (const task of tasksOf(stretches)) {
    if (task.some(({ name }) => name === FRAME)) frames.push([]);
    frames.at(-1)?.push(task);
  }
  const drawn = frames.filter((frame) =>
    frame.some((task) => task.some(({ name }) => name === FRAME_DRAWN_MARK)),
  );
  const sums = (of: (task: Stretch) => number) =>
    drawn.map(
      (frame) => frame.flatMap((task) => task.slice(0, 1)).reduce((sum, task) => sum + of(task), 0) / 1000,
    );
  return {
    workMs: sums(({ threadUs }) => threadUs),
    clockMs: sums(({ fromUs, toUs }) => toUs - fromUs),
    partsMs: partsOf(drawn.flat(), drawn.length),
  };
}

function stretchOf({ name, ts, dur, tdur }: TraceEvent): Stretch {
  if (dur !== undefined && tdur === undefined)
    throw new Error(`the recording gives no thread time of ${name}; this system cannot measure it`);
  return { name, fromUs: ts, toUs: ts + (dur ?? 0), threadUs: tdur ?? 0 };
}

/** Each outermost stretch, with those inside it behind it. */
function tasksOf(stretches: readonly Stretch[]): Stretch[][] {
  const tasks: Stretch[][] = [];
  let toUs = -Infinity;
  for (const stretch of stretches) {
    if (stretch.fromUs >= toUs) {
      tasks.push([]);
      toUs = stretch.toUs;
    }
    tasks.at(-1)?.push(stretch);
  }
  return tasks;
}

function partsOf(tasks: readonly (readonly Stretch[])[], frames: number): Map<Part, number> {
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
