/** What one Timeline frame drew and how long it took, for benchmarks and end-to-end tests. */
export interface DrawnFrame {
  /** The value of `performance.now()` when painting started. */
  readonly atMs: number;
  /** The time spent in the painting code. */
  readonly drawMs: number;
  readonly lanes: number;
  readonly primitives: number;
  /**
   * The time range shown in the frame. `isRight` is true if the frame used data loaded for this range and
   * zoom level, rather than older cached data.
   */
  readonly fromNs: number;
  readonly toNs: number;
  readonly isRight: boolean;
}

declare global {
  interface Window {
    /** A test driver sets this to an array to collect frames. Nothing is recorded while it is undefined. */
    timelineFrames?: DrawnFrame[];
  }
}

/** Returns true if a test driver is collecting frames. */
export function isFrameLogEnabled(): boolean {
  return window.timelineFrames !== undefined;
}

/** The name of the performance mark that is set after each paint, which also appears in browser profiles. */
export const FRAME_DRAWN_MARK = 'timeline drawn';

export function recordDrawnFrame(frame: DrawnFrame): void {
  window.timelineFrames?.push(frame);
  performance.mark(FRAME_DRAWN_MARK);
}
