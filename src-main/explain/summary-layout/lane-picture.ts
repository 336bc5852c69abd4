/** Loads the data of a summary's picture, which has one lane per member. */
import type { Incident, IncidentSummary } from '../../formats/model/incidents.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { omitHistoryFaults } from '../../trace/model/given-logs-start.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import { loadEach } from '../../trace/model/queries/batch-queries.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import { getWarningInterval } from '../../trace/model/server-warnings.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { getCloseUpRange } from '../summary/close-up.ts';
import type { LaneMark, LanePicture, Span } from '../../formats/model/lane-picture.ts';
import { listCauseEvents } from './cause-list.ts';
import { listFaultMarks, nameDownSegment } from './fault-marks.ts';
import { listOutages, sortWorstFirst } from './sort-worst-first.ts';
import { loadWritesCurve } from './writes-curve.ts';
import { spansTouch } from '../drawing/spans.ts';

export type { LaneMark, LanePicture, Span };

/** Each event of the evidence takes one query. */
const EVENTS_MAX = 300;
/** An incident that is shorter than this fraction of the run is too narrow to read in the picture of the run. */
const READABLE_SHARE = 1 / 50;
/** A close-up that magnifies less than this only repeats the picture of the run. */
const ZOOM_MIN = 10;
/** A shorter segment lies between two events of one step, such as a new term and the change of role. */
const SEGMENT_NS_MIN = 1_000;

/** Loads the picture of the whole run, without the history of given logs and the shutdown with which the lab ends it. */
export async function loadSummaryPicture(
  ask: TraceQueryFunction,
  info: TraceInfo,
  { incidents, effects, slowdowns }: IncidentSummary,
): Promise<LanePicture> {
  const toNs = Math.max(getMeasuredEndNs(info), ...effects.map((one) => one.toNs ?? one.atNs));
  const fromNs = info.givenLogs?.builtNs ?? 0;
  const picture = await loadLanePicture(ask, info, sortWorstFirst(incidents, info), { fromNs, toNs });
  const slowdown = slowdowns[effects.find(({ rank }) => rank === 1)?.slowdown ?? -1];
  const writes = slowdown && (await loadWritesCurve(ask, slowdown, picture.range));
  return {
    ...picture,
    effects: effects.map((one) => ({ fromNs: one.atNs, toNs: one.toNs })),
    ...(writes && { writes }),
  };
}

/**
 * @param incidents The most important first, because not all evidence may fit.
 * @param view By default, the whole run.
 */
export async function loadLanePicture(
  ask: TraceQueryFunction,
  info: TraceInfo,
  incidents: readonly Incident[],
  view: Viewport = { fromNs: 0, toNs: info.durationNs },
): Promise<LanePicture> {
  const { nodes, durationNs } = info;
  const fromNs = Math.floor(Math.max(view.fromNs, 0));
  const range = { fromNs, toNs: Math.ceil(Math.max(Math.min(view.toNs, durationNs), fromNs + 1)) };
  const isVisible = (span: Span): boolean => spansTouch(span, range);
  const shown = incidents.filter(({ atNs, toNs }) => isVisible({ fromNs: atNs, toNs }));
  const { faults } = await ask('faults', {});
  const segments = await loadSegments(ask, info, range, faults);
  const marks = omitHistoryFaults(faults, info.givenLogs)
    .filter(isVisible)
    .flatMap((fault) => listFaultMarks(fault, nodes, segments.length > 0));
  const ids = new Set(
    shown.flatMap((incident) => incident.causes.flatMap((cause) => listCauseEvents(cause, incident))),
  );
  for (const detail of await loadEach([...ids].slice(0, EVENTS_MAX), (id) => ask('event', { id }))) {
    const event = detail?.event;
    if (event?.kind === 'complaint')
      marks.push({
        node: event.source,
        text: event.about.replaceAll('-', ' '),
        ...getWarningInterval(event),
      });
  }
  return {
    range,
    nodes,
    segments: segments.map((one) => nameDownSegment(one, faults)),
    marks: marks.filter(isVisible).sort((a, b) => a.fromNs - b.fromNs),
    effects: [],
    outages: shown.flatMap(listOutages).filter(isVisible),
  };
}

/** Leaves out the shutdown with which the lab ends every run that it records. */
async function loadSegments(
  ask: TraceQueryFunction,
  info: TraceInfo,
  range: Viewport,
  faults: readonly FaultRow[],
): Promise<LaneSegment[]> {
  const stops = faults.filter(({ type }) => type === 'stop');
  const isShutdown = ({ node, status, fromNs, toNs }: LaneSegment): boolean =>
    status === 'stopped' &&
    !hasServerClocks(info.coverage) &&
    (toNs ?? Infinity) >= info.durationNs &&
    !stops.some((stop) => stop.targets.includes(node) && (stop.toNs ?? Infinity) > fromNs);
  const isTransient = ({ status, fromNs, toNs }: LaneSegment): boolean =>
    status === 'running' && (toNs ?? Infinity) - fromNs < SEGMENT_NS_MIN;
  return (await ask('lanes', range)).segments.filter((one) => !isShutdown(one) && !isTransient(one));
}

/** Loads the picture of one incident. Returns null if the picture of the whole run shows it well enough. */
export async function loadCloseUp(
  ask: TraceQueryFunction,
  info: TraceInfo,
  incident: Incident,
): Promise<LanePicture | null> {
  const { durationNs } = info;
  const range = getCloseUpRange(incident, info);
  const isNarrow = (incident.toNs ?? durationNs) - incident.atNs < durationNs * READABLE_SHARE;
  if (!isNarrow || range.toNs - range.fromNs >= durationNs / ZOOM_MIN) return null;
  return loadLanePicture(ask, info, [incident], range);
}
