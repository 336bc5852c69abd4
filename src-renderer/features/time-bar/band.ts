/** Divides a run into the periods that the band of the time bar shows. */
import { selectClaims } from '../../../src-main/api/index.ts';
import type { LaneSegment, NodeId, ProtocolVocabulary } from '../../../src-main/api/index.ts';
import type { RunIncidents } from '../../../src-main/explain/summary/load-incidents.ts';

/** `leaderless` means that no leader could commit, and `no-leader-seen` only that the trace shows none. */
type BandState =
  | { readonly kind: 'leader'; readonly node: NodeId; readonly term: number }
  | { readonly kind: 'starting' | 'leaderless' | 'no-leader-seen' | 'stall' };

/** `toNs` is Infinity for a period that lasts until the end of the run. */
export type BandPeriod = BandState & { readonly fromNs: number; readonly toNs: number };

/**
 * Returns periods in time order that do not overlap. An outage covers a leader that cannot commit, and a leader
 * covers one of an older term. Time in which the leader is unknown, or the protocol has none, is left out.
 */
export function buildBand(
  segments: readonly LaneSegment[],
  { run, incidents }: Pick<RunIncidents, 'run' | 'incidents'>,
  words: ProtocolVocabulary,
): BandPeriod[] {
  const toPeriod = (state: BandState, span: { fromNs: number; toNs: number | null }): BandPeriod => ({
    ...state,
    fromNs: span.fromNs,
    toNs: span.toNs ?? Infinity,
  });
  const stalls = run.stalls.map((stall) => toPeriod({ kind: 'stall' }, stall));
  if (!words.isLed) return stalls;
  const leaders = segments
    .filter(({ role, status }) => role === 'leader' && status === 'running')
    .map((one) => toPeriod({ kind: 'leader', node: one.node, term: one.term }, one));
  const claims = incidents.flatMap((one) => selectClaims(one.claims, 'leaderless', 'no-leader-seen'));
  const startup = { fromNs: 0, toNs: leaders[0]?.fromNs ?? null };
  return flatten([
    ...(run.info.coverage.roles === 'full' ? [toPeriod({ kind: 'starting' }, startup)] : []),
    ...leaders,
    ...stalls,
    ...claims.map((claim) => toPeriod({ kind: claim.type }, claim)),
    // Not every incident is listed, but every outage is drawn.
    ...run.periods.map((period) => toPeriod({ kind: 'leaderless' }, period)),
  ]);
}

function getRank(period: BandPeriod): number {
  return ['starting', 'leader', 'stall', 'no-leader-seen', 'leaderless'].indexOf(period.kind);
}

/** Keeps the period of the highest rank at each time. */
function flatten(periods: readonly BandPeriod[]): BandPeriod[] {
  const waiting = periods.toSorted((a, b) => b.fromNs - a.fromNs);
  const edges = [...new Set(periods.flatMap(({ fromNs, toNs }) => [fromNs, toNs]))].sort((a, b) => a - b);
  const parts: { period: BandPeriod; fromNs: number; toNs: number }[] = [];
  let active: BandPeriod[] = [];
  for (const [at, fromNs] of edges.slice(0, -1).entries()) {
    while (waiting.at(-1)?.fromNs === fromNs) active.push(...waiting.splice(-1));
    active = active.filter(({ toNs }) => toNs > fromNs);
    const newest = Math.max(...active.map((one) => (one.kind === 'leader' ? one.term : 0)));
    // A leader that has been replaced does not return when its successor goes down.
    active = active.filter((one) => one.kind !== 'leader' || one.term === newest);
    if (active.length === 0) continue;
    const period = active.reduce((best, one) => (getRank(one) >= getRank(best) ? one : best));
    const toNs = edges[at + 1] ?? Infinity;
    const last = parts.at(-1);
    if (last?.period === period) last.toNs = toNs;
    else parts.push({ period, fromNs, toNs });
  }
  return parts.map(({ period, fromNs, toNs }) => ({ ...period, fromNs, toNs }));
}

export function findBandPeriod(band: readonly BandPeriod[], atNs: number): BandPeriod | undefined {
  return band.find(({ fromNs, toNs }) => fromNs <= atNs && atNs < toNs);
}

export function describeBandState(state: BandState, words: ProtocolVocabulary): string {
  if (state.kind === 'leader') return `${state.node} is ${words.roleIn('leader', state.term)}`;
  return {
    stall: 'Writes stalled',
    starting: 'No leader yet',
    leaderless: 'No working leader',
    'no-leader-seen': 'No leader seen',
  }[state.kind];
}
