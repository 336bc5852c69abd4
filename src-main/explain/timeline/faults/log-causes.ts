/** Places the causes that were diagnosed from server logs in time, for the Timeline and the Cluster view. */
import type { Cause } from '../../../formats/model/diagnosis.ts';
import type { Incident } from '../../../formats/model/incidents.ts';
import type { Span } from '../../../formats/model/lane-picture.ts';
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import type { EventId } from '../../../trace/model/events.ts';
import { getFaultEffect } from '../../../trace/model/faults/effects.ts';
import type { TraceInfo } from '../../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import { getWarningInterval } from '../../../trace/model/server-warnings.ts';
import { listCauseEvents } from '../../summary-layout/cause-list.ts';
import { spansTouch } from '../../drawing/spans.ts';

/** A cause that no recorded fault stands for. It lasts as long as its evidence in the logs. */
export interface LogCause extends Pick<Cause, 'node' | 'title' | 'certainty' | 'role'> {
  readonly fromNs: number;
  readonly toNs: number;
  /** The sentences of the evidence, each with the members that logged it. */
  readonly evidence: readonly string[];
  readonly events: readonly EventId[];
  /** The times of the incidents that it explains. */
  readonly incidents: readonly Span[];
}

/** Returns the causes in time order. A run that is not from server logs has none. */
export async function loadLogCauses(
  ask: TraceQueryFunction,
  { coverage }: Pick<TraceInfo, 'coverage'>,
  incidents: readonly Incident[],
): Promise<LogCause[]> {
  if (!hasServerClocks(coverage)) return [];
  const { faults } = await ask('faults', {});
  const causes: LogCause[] = [];
  for (const incident of incidents) {
    for (const cause of incident.causes) {
      if (cause.kind === 'unknown' || cause.injected.length > 0) continue;
      const placed = await placeCause(ask, cause, incident);
      const isFault = faults.some(
        (fault) =>
          fault.targets.some((target) => target === cause.node) &&
          getFaultEffect(fault).cause === cause.kind &&
          spansTouch(fault, placed),
      );
      if (!isFault) causes.push(placed);
    }
  }
  return mergeRepeatedCauses(causes);
}

async function placeCause(ask: TraceQueryFunction, cause: Cause, incident: Incident): Promise<LogCause> {
  const { node, title, certainty, role, evidence } = cause;
  const events = listCauseEvents(cause, incident);
  const timesNs = evidence.map(({ atNs }) => atNs);
  for (const detail of await Promise.all(events.map((id) => ask('event', { id })))) {
    if (detail?.event.kind !== 'complaint') continue;
    const { fromNs, toNs } = getWarningInterval(detail.event);
    timesNs.push(fromNs, toNs);
  }
  // Timeouts are logged seconds after the incident that their cause began.
  const beganNs = role === 'prolonged' && timesNs.length > 0 ? Infinity : incident.atNs;
  const fromNs = Math.max(Math.min(beganNs, ...timesNs), 0);
  return {
    node,
    title,
    certainty,
    role,
    fromNs,
    toNs: Math.max(fromNs, ...timesNs),
    evidence: evidence.map(({ nodes, text }) => (nodes.length > 0 ? `${nodes.join(', ')}: ${text}` : text)),
    events,
    incidents: [{ fromNs: incident.atNs, toNs: incident.toNs }],
  };
}

/** One long fault can explain several incidents. It is still one cause. */
function mergeRepeatedCauses(causes: readonly LogCause[]): LogCause[] {
  const merged: LogCause[] = [];
  for (const cause of causes.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const at = merged.findLastIndex((one) => formatLogCause(one) === formatLogCause(cause));
    const earlier = merged[at];
    if (earlier === undefined || !spansTouch(earlier, cause)) merged.push(cause);
    else
      merged[at] = {
        ...earlier,
        toNs: Math.max(earlier.toNs, cause.toNs),
        evidence: [...new Set([...earlier.evidence, ...cause.evidence])],
        events: [...new Set([...earlier.events, ...cause.events])],
        incidents: [...earlier.incidents, ...cause.incidents],
      };
  }
  return merged;
}

/** Returns the causes whose evidence, or an incident that they explain, covers a time. */
export function selectCausesAt(causes: readonly LogCause[], atNs: number): LogCause[] {
  const now = { fromNs: atNs, toNs: atNs };
  return causes.filter((cause) => [cause, ...cause.incidents].some((span) => spansTouch(span, now)));
}

/** Returns a title with its certainty, such as `Slow disk on alpha (inferred, likely)`. */
export function formatLogCause(cause: LogCause): string {
  return `${cause.title} (${formatCertainty(cause)})`;
}

/** Returns the title for a label beside the cause's node, such as `Slow disk (inferred, likely)`. */
export function formatLogCauseAtNode(cause: LogCause): string {
  const { title, node } = cause;
  const suffix = ['on', 'of', 'at', 'by']
    .map((word) => ` ${word} ${node}`)
    .find((end) => title.endsWith(end));
  return formatLogCause({ ...cause, title: suffix ? title.slice(0, -suffix.length) : title });
}

/** Returns the titles of the causes whose evidence singles out no node. */
export function listCausesWithoutNode(causes: readonly LogCause[]): string[] {
  return [...new Set(causes.filter(({ node }) => node === null).map(formatLogCause))];
}

function formatCertainty({ role, certainty }: LogCause): string {
  if (role === 'alternative') return 'inferred, also possible';
  return certainty === 'logged' ? 'logged' : `inferred, ${certainty}`;
}
