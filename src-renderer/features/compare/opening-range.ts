/** Chooses the time range with which a comparison opens. */
import { getImportFormat } from '../../../src-main/api/index.ts';
import type { FaultRow, OutageRow, TraceInfo } from '../../../src-main/api/index.ts';
import { fitViewportToRun, type Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import type { ComparisonSide } from './linked-sides.ts';

interface RunWithOutages {
  readonly info: Pick<TraceInfo, 'durationNs' | 'options'>;
  readonly forkNs?: number | undefined;
  readonly faults: readonly FaultRow[];
  readonly outages: readonly OutageRow[];
}
type Runs = Record<ComparisonSide, RunWithOutages>;
type Alignment = Record<ComparisonSide, number>;
type Period = Pick<OutageRow, 'fromNs' | 'toNs'>;

/** The normal operation that is shown on each side of an incident: a share of its length, and a minimum. */
const MARGIN_SHARE = 0.1;
const MARGIN_NS_MIN = 0.6e9;

/**
 * Returns the range from shortly before the first fault until both runs have recovered from their last outage. If
 * neither has an outage, it covers the faults, or else both runs from their fork point or start. It is in the time of run A, and may exceed that run.
 */
export function getIncidentRange(runs: Runs, alignNs: Alignment): Viewport {
  const faults = coverPeriods(runs, alignNs, (run) => run.faults);
  const incident = coverPeriods(runs, alignNs, listIncidentOutages) ?? faults;
  if (incident === null) {
    const whole = getWholeRange(runs, alignNs);
    const { forkNs } = runs.a;
    return forkNs === undefined ? whole : { ...whole, fromNs: forkNs - MARGIN_NS_MIN };
  }
  const fromNs = Math.min(incident.fromNs, faults?.fromNs ?? Infinity);
  const marginNs = Math.max((incident.toNs - fromNs) * MARGIN_SHARE, MARGIN_NS_MIN);
  return { fromNs: fromNs - marginNs, toNs: incident.toNs + marginNs };
}

/** Returns the range that covers both runs, in the time of run A. */
export function getWholeRange({ a, b }: Runs, alignNs: Alignment): Viewport {
  const shiftNs = alignNs.a - alignNs.b;
  const endNs = Math.max(a.info.durationNs, b.info.durationNs + shiftNs);
  return { fromNs: Math.min(0, shiftNs), toNs: fitViewportToRun(endNs).toNs };
}

/**
 * Leaves out the outages that ended before the first fault, such as a transfer to the scenario's first leader. An
 * imported run, or the time after a fork point, has no setup, and may not show every fault.
 */
function listIncidentOutages({ info, forkNs, faults, outages }: RunWithOutages): readonly Period[] {
  if (forkNs !== undefined || getImportFormat(info.options) !== undefined) return outages;
  return outages.filter(({ toNs }) => toNs === null || toNs > (faults[0]?.fromNs ?? 0));
}

/** Returns the smallest range in the time of run A that contains the periods of both runs, or null if there are none. */
function coverPeriods(
  runs: Runs,
  alignNs: Alignment,
  list: (run: RunWithOutages) => readonly Period[],
): Viewport | null {
  let fromNs = Infinity;
  let toNs = -Infinity;
  for (const side of ['a', 'b'] as const) {
    const shiftNs = alignNs.a - alignNs[side];
    for (const period of list(runs[side])) {
      fromNs = Math.min(fromNs, period.fromNs + shiftNs);
      toNs = Math.max(toNs, (period.toNs ?? runs[side].info.durationNs) + shiftNs);
    }
  }
  return fromNs === Infinity ? null : { fromNs, toNs };
}
