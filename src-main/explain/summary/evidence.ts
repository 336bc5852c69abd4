/** Selects the events that support the description of an incident. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident, IncidentEvidence } from '../../formats/model/incidents.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { EventKind, TraceEvent } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { EventDetail } from '../../trace/model/queries/rows.ts';
import { getWarningInterval, type ServerWarning } from '../../trace/model/server-warnings.ts';
import { readSourceLines } from '../../trace/model/source-lines.ts';
import { isRejection, REJECTION_KINDS } from '../causes/rejection-causes.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatRunTime } from '../drawing/ruler.ts';

const PROCESS_KINDS: EventKind[] = ['process-exited', 'process-paused', 'process-resumed', 'node-started'];
const FAULT_KINDS: EventKind[] = ['fault-started', 'fault-ended'];
const LOADED_MAX = 200;
/** The limit on the events of one incident. Those in the middle are left out first. */
const SHOWN_MAX = 16;
/** Repeated candidacies within this time of a listed event leave no gap that needs an explanation. */
const GAP_NS_MIN = 1e9;

/** Returns when the last of an incident's faults and leaderless periods ended. */
export function getAftermathEndNs({ toNs, faults }: Incident, { durationNs }: TraceInfo): number {
  return Math.max(toNs ?? durationNs, ...faults.map((fault) => fault.toNs ?? 0));
}

/**
 * Returns the evidence in time order. Each source line is quoted only once.
 *
 * @param previous The incident before this one, whose warnings are not evidence of this one.
 */
export async function loadEvidence(
  ask: TraceQueryFunction,
  incident: Incident,
  previous: Incident | undefined,
  info: TraceInfo,
): Promise<IncidentEvidence[]> {
  const { atNs, toNs, faults, leaderless } = incident;
  const found = new Map<string, EventDetail>();
  const load = async (
    fromNs: number,
    untilNs: number,
    kinds: EventKind[],
    nodes?: NodeId[],
  ): Promise<void> => {
    const range = { fromNs: Math.max(fromNs, 0), toNs: untilNs + 1, limit: LOADED_MAX };
    const filter = nodes ? { kinds, nodes } : { kinds };
    const { events } = await ask('events', { ...range, filter });
    const last =
      events.length < LOADED_MAX ? [] : (await ask('events', { ...range, filter, newestFirst: true })).events;
    for (const detail of [...events, ...last.toReversed()]) found.set(detail.id, detail);
  };
  const endNs = toNs ?? info.durationNs;
  if (leaderless !== null) await load(atNs, endNs, [...PROCESS_KINDS, 'role', 'transfer']);
  const quietNs = previous ? Math.min(getAftermathEndNs(previous, info) + WINDOW_NS.lastWarnings, atNs) : 0;
  const sinceNs = Math.max(atNs - WINDOW_NS.buildUp, quietNs);
  // A burst that began earlier can last into this incident.
  await load(sinceNs - WINDOW_NS.burst, sinceNs, ['complaint']);
  await load(sinceNs, getAftermathEndNs(incident, info) + WINDOW_NS.lastWarnings, ['complaint']);
  for (const { id, event } of found.values())
    if (
      event.kind === 'complaint' &&
      (getWarningInterval(event).toNs < sinceNs || isUnrelated(event, incident))
    )
      found.delete(id);
  for (const fault of faults.slice(0, SHOWN_MAX)) {
    const nodes = fault.targets.filter((target) => info.nodes.includes(target));
    for (const ns of fault.toNs === null ? [fault.fromNs] : [fault.fromNs, fault.toNs]) {
      // An inferred fault only repeats the process event from which it was inferred.
      if (!fault.inferred) await load(ns, ns, FAULT_KINDS);
      if (nodes.length > 0)
        await load(ns - WINDOW_NS.faultApplied, ns + WINDOW_NS.faultApplied, PROCESS_KINDS, nodes);
    }
  }
  const events = selectEvents([...found.values()].sort((a, b) => a.event.atNs - b.event.atNs));
  const quoted = new Set<string>();
  return events.map(({ id, text, event, omitted }) => ({
    id,
    atNs: event.atNs,
    time: formatEvidenceTime(event, info),
    text,
    sourceLines: readSourceLines(event).filter(({ file, line }) => {
      const key = `${file}:${line}`;
      return !quoted.has(key) && quoted.add(key);
    }),
    ...(omitted && { omitted }),
  }));
}

/** Rejected connections, which may be those of clients, are evidence only where they are claimed. */
function isUnrelated({ about }: ServerWarning, incident: Incident): boolean {
  const isClaimed = selectClaims(incident.claims, 'warnings').some((claim) => claim.about === about);
  return !isClaimed && (REJECTION_KINDS.includes(about) || isRejection(incident));
}

function formatEvidenceTime(event: TraceEvent, info: TraceInfo): string {
  const { times, alignment } = info.coverage;
  const isUnaligned = alignment !== undefined && event.via === undefined && FAULT_KINDS.includes(event.kind);
  if (isUnaligned || (times === 'none' && hasServerClocks(info.coverage))) return 'unknown';
  return `${isDatedLate(event) ? 'before ' : ''}${formatRunTime(info, event.atNs, 3)}`;
}

/** Keeps the first events, the last ones and the last election win, and explains the gaps that this leaves. */
function selectEvents(all: readonly EventDetail[]): (EventDetail & { omitted?: string })[] {
  const informative = dropUninformativeRoles(all);
  const win = informative.findLast(({ event }) => event.kind === 'role' && event.to === 'leader');
  const middle = informative.slice(SHOWN_MAX / 2).filter((one) => one !== win);
  const cut = new Set(middle.slice(0, Math.max(0, informative.length - SHOWN_MAX)));
  const shown = informative.filter((one) => !cut.has(one));
  return shown.map((detail, at) => {
    const next = shown[at + 1];
    const skipped = all.slice(all.indexOf(detail) + 1, next && all.indexOf(next));
    if (skipped.some((one) => cut.has(one)))
      return { ...detail, omitted: 'More events followed, which are not listed here.' };
    const hasRetries = skipped.some(
      ({ event }) => isCandidacy(event) && event.atNs - detail.event.atNs >= GAP_NS_MIN,
    );
    return hasRetries
      ? { ...detail, omitted: 'More election attempts followed, which are not listed here.' }
      : detail;
  });
}

function isCandidacy(event: TraceEvent): boolean {
  return event.kind === 'role' && (event.to === 'candidate' || event.to === 'pre-candidate');
}

/** True for an inferred stall, and for a burst of warnings whose event follows its first line. */
function isDatedLate(event: TraceEvent): boolean {
  if (event.kind === 'complaint') return getWarningInterval(event).toNs - event.forNs < event.atNs;
  return event.kind === 'process-paused' && event.via === 'derived';
}

/** Keeps only the first of a node's consecutive candidacies, of which a long outage has hundreds. */
function dropUninformativeRoles(events: readonly EventDetail[]): EventDetail[] {
  const candidates = new Set<string>();
  return events.filter(({ event }) => {
    if (event.kind !== 'role') return true;
    // The import demotes a silent leader once it is replaced. The server itself did no such thing.
    if (event.via === 'derived' && event.to === 'follower') return false;
    const isCandidate = isCandidacy(event);
    const isRepeated = isCandidate && candidates.has(event.source);
    if (isCandidate) candidates.add(event.source);
    else candidates.delete(event.source);
    return !isRepeated;
  });
}
