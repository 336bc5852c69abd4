/** Maps pointer gestures on the plot to changes of the viewport, the cursor and the selection. */
import { getElectionEndNs } from '../../../src-main/explain/drawing/spans.ts';
import { getViewportDurationNs } from '../../../src-main/explain/drawing/viewport.ts';
import { getMessageEndNs } from '../../../src-main/explain/timeline/arrows.ts';
import type { TimelineHitTestResult } from '../../../src-main/explain/timeline/hit-test.ts';
import { hitTest } from '../../../src-main/explain/timeline/hit-test.ts';
import type { TimelineDrawing } from '../../../src-main/explain/timeline/paint.ts';
import type { PlotGestures } from './pointer.ts';
import type { TimelineDependencies } from './scope.ts';

const ZOOM_IN = 0.25;

/**
 * Creates the gesture handlers. The `picture` callback returns the layout and data that are currently on
 * screen.
 */
export function createPlotGestures(
  scope: TimelineDependencies,
  picture: () => TimelineDrawing,
): PlotGestures {
  const { run, cursor, selection, timeline } = scope;

  /** Sets the viewport to the range between two x positions. */
  function showBetween(fromX: number, toX: number): void {
    const { axis } = picture();
    timeline.look({ fromNs: axis.timeAt(fromX), toNs: axis.timeAt(toX) });
  }
  function zoomAround(x: number, factor: number): void {
    const { widthPx } = picture().axis;
    showBetween(x - x * factor, x + (widthPx - x) * factor);
  }
  function panBy(deltaX: number): void {
    const { widthPx } = picture().axis;
    showBetween(deltaX, widthPx + deltaX);
  }

  function zoomTo(hit: TimelineHitTestResult | undefined, x: number): void {
    const range = hit && timeRangeOf(hit, run.endNs);
    if (range) timeline.show(range.fromNs, range.toNs, range.margin);
    else zoomAround(x, ZOOM_IN);
  }
  let clicked: TimelineHitTestResult | undefined;

  return {
    click(x, y) {
      const hit = hitTest(picture(), x, y);
      clicked = hit;
      cursor.pauseAt(hit ? cursorTimeForHit(hit, x, picture()) : picture().axis.timeAt(x));
      if (hit?.kind === 'clients') void chooseOperation(hit.atNs);
      else if (hit) choose(hit);
      else selection.clear();
    },
    doubleClick: (x, y) => zoomTo(hitTest(picture(), x, y), x),
    doubleClickCovered: () => zoomTo(clicked, picture().axis.x(cursor.atNs)),
    drag: (deltaX) => panBy(-deltaX),
    selectRange(fromX, toX) {
      const { axis } = picture();
      const [left, right] = [axis.timeAt(Math.min(fromX, toX)), axis.timeAt(Math.max(fromX, toX))];
      timeline.show(left, right, 0);
    },
    wheelZoom: zoomAround,
    wheelPan: panBy,
  };

  /**
   * Selects the client operation that was in flight at `atNs`. If there are several, it selects the one
   * invoked last; if there is none, the next one.
   */
  async function chooseOperation(atNs: number): Promise<void> {
    const fromNs = Math.floor(Math.max(atNs, 0));
    const reach = Math.ceil(getViewportDurationNs(timeline.view) / 50);
    const answer = await run
      .query('operations', { fromNs, toNs: fromNs + reach, limit: 200 })
      .catch(() => null);
    const found = answer?.operations ?? [];
    const operation = found.findLast(({ invokedNs }) => invokedNs <= fromNs) ?? found[0];
    if (operation) selection.select('operation', operation.id);
    else selection.clear();
  }

  function choose(hit: TimelineHitTestResult): void {
    if (hit.kind === 'message') selection.select('message', hit.message.id);
    else if (hit.kind === 'election') selection.select('election', String(hit.election.number));
    else if (hit.kind === 'ballot') selection.select('ballot', String(hit.ballot.ballot));
    else if (hit.kind === 'contest') {
      if (hit.contest.chosen) selection.select('ballot', String(hit.contest.chosen.ballot));
    } else if (hit.kind === 'fault') selection.select('fault', hit.fault.id);
    else if (hit.kind === 'cause') {
      const [evidence] = hit.cause.events;
      if (evidence !== undefined) selection.select('event', evidence);
    } else if (hit.kind === 'sync') selection.select('event', hit.span.sync.id);
    else if (hit.kind === 'refused') selection.select('event', hit.detail.id);
    else if (hit.kind === 'mark') selection.select('event', hit.placed.mark.id);
    else if (hit.kind === 'finding' && hit.finding.event !== null)
      selection.select('event', hit.finding.event);
    else if (hit.kind === 'operation') selection.select('operation', hit.operation.id);
    else if (hit.kind === 'segment') selection.select('node', hit.segment.node);
  }
}

/** Returns the time to move the cursor to when an item is clicked at `x`. */
function cursorTimeForHit(hit: TimelineHitTestResult, x: number, { axis }: TimelineDrawing): number {
  // A label may extend beyond its item. A click there goes to the start of the item.
  const momentIn = (fromNs: number, toNs: number | null): number => {
    const atNs = axis.timeAt(x);
    return atNs >= fromNs && atNs <= (toNs ?? Infinity) ? atNs : fromNs;
  };
  switch (hit.kind) {
    case 'message': {
      // A click near the arrowhead goes to the arrival time, and one near the tail goes to the send time.
      const { arrow, message } = hit;
      const endNs = getMessageEndNs(message);
      return endNs !== null && Math.abs(x - arrow.x2) <= Math.abs(x - arrow.x1) ? endNs : message.sentNs;
    }
    case 'refused':
      return hit.detail.event.atNs;
    case 'mark':
      return hit.placed.mark.atNs;
    case 'finding':
      return hit.finding.atNs;
    case 'segment':
      return axis.timeAt(x, hit.segment.node);
    case 'election':
      return momentIn(hit.election.startedNs, getElectionEndNs(hit.election));
    case 'interruption':
      return momentIn(hit.period.fromNs, hit.period.toNs);
    case 'contest':
      return momentIn(hit.contest.fromNs, hit.contest.toNs);
    case 'ballot':
      return axis.timeAt(x, hit.ballot.proposer);
    case 'fault':
      return momentIn(hit.fault.fromNs, hit.fault.toNs);
    case 'cause':
      return momentIn(hit.cause.fromNs, hit.cause.toNs);
    case 'sync':
      return axis.timeAt(x, hit.span.sync.node);
    default:
      return axis.timeAt(x);
  }
}

/** Returns the time range of an item and the margin to show around it, or undefined if it has no duration. */
function timeRangeOf(
  hit: TimelineHitTestResult,
  endNs: number,
): { fromNs: number; toNs: number; margin: number } | undefined {
  switch (hit.kind) {
    case 'message':
      return {
        fromNs: hit.message.sentNs,
        toNs: getMessageEndNs(hit.message) ?? hit.message.sentNs + 1_000,
        margin: 1,
      };
    case 'election':
      return { fromNs: hit.election.startedNs, toNs: getElectionEndNs(hit.election), margin: 0.3 };
    case 'interruption':
      return { fromNs: hit.period.fromNs, toNs: hit.period.toNs ?? endNs, margin: 0.3 };
    case 'fault':
      return { fromNs: hit.fault.fromNs, toNs: hit.fault.toNs ?? endNs, margin: 0.3 };
    case 'cause': {
      const { fromNs, toNs } = hit.cause;
      return toNs > fromNs ? { fromNs, toNs, margin: 0.3 } : undefined;
    }
    case 'sync':
      return { fromNs: hit.span.sync.fromNs, toNs: hit.span.sync.toNs, margin: 0.3 };
    case 'contest':
      return { fromNs: hit.contest.fromNs, toNs: hit.contest.toNs ?? endNs, margin: 0.1 };
    case 'ballot':
      return { fromNs: hit.ballot.begunNs, toNs: hit.ballot.endedNs ?? endNs, margin: 0.5 };
    case 'ballots':
      return { fromNs: hit.run.fromNs, toNs: hit.run.toNs, margin: 0.05 };
    case 'segment':
      return { fromNs: hit.segment.fromNs, toNs: hit.segment.toNs ?? endNs, margin: 0.1 };
    case 'operation':
      return { fromNs: hit.operation.invokedNs, toNs: hit.operation.completedNs ?? endNs, margin: 0.5 };
    case 'refused':
    case 'mark':
    case 'finding':
    case 'clients':
    case 'ruler':
      return undefined;
  }
}
