import type { ObservedDelays } from '../../experiments/what-if/incident-model.ts';
import { loadLogEvidence, type DiagnosedRun, type Warning } from '../../explain/causes/log-evidence.ts';
import { WINDOW_NS } from '../../explain/causes/time-windows.ts';
import type { RunIncidents } from '../../explain/summary/load-incidents.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import {
  affectsMessages,
  getFaultEffect,
  haltsNode,
  isIdleFault,
  type FaultEffect,
} from '../../trace/model/faults/effects.ts';
import { ROUND_TRIPS } from '../../trace/model/protocols/round-trips.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';

/** The z-score of the 99th percentile. */
const Z_P99 = 2.33;
/** A disk that is slow for no longer than this many of its syncs has stalled. */
const STALL_SYNCS = 3;
const BREAK_CAUSES = ['network', 'disruptive-member'];

interface Delay {
  readonly ms: number;
  /** How long the delay applied. */
  readonly forMs: number;
}

/** Collects the delays of a whole run from its faults, its zones and the warnings in its logs. */
export async function loadObservedDelays(
  ask: TraceQueryFunction,
  { run, incidents }: RunIncidents,
  heartbeatMs = 0,
): Promise<ObservedDelays> {
  const { faults, info } = run;
  const logs = hasServerClocks(info.coverage) ? await loadLogEvidence(ask, run, 0) : undefined;
  const listLogged = (kind: ServerWarningKind): Delay[] =>
    logs
      ?.warnings([kind], -Infinity, Infinity)
      .map(({ worstNs = 0, fromNs, toNs }) => ({ ms: worstNs / 1e6, forMs: (toNs - fromNs) / 1e6 })) ?? [];
  // Timeouts must allow only for the messages that they wait for.
  const effects = faults
    .filter((fault) => !isIdleFault(fault, run.unsentMessages))
    .map((fault) => ({
      effect: getFaultEffect(fault),
      forMs: ((fault.toNs ?? Infinity) - fault.fromNs) / 1e6,
    }))
    .filter(({ effect }) =>
      affectsMessages(effect, [...ROUND_TRIPS.contact, ...ROUND_TRIPS.election].flat()),
    );
  const listInjected = (part: FaultEffect['part']): Delay[] =>
    effects
      .filter(({ effect }) => effect.part === part)
      .map(({ effect, forMs }) => ({ ms: (effect.delayNs(Z_P99) ?? 0) / 1e6, forMs }));
  const toMs = (delays: readonly Delay[]): number[] => delays.map(({ ms }) => ms).filter((ms) => ms > 0);
  const disks = [...listLogged('slow-disk'), ...listInjected('disk')];
  const stalls = disks.filter(({ ms, forMs }) => forMs <= STALL_SYNCS * ms);
  const getLongest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);
  const zones = info.zones?.all ?? [];
  const betweenMembers = zones.flatMap(({ nodes, roundTripsMs }) =>
    roundTripsMs.filter((_, to) => nodes.length > 0 && zones[to]?.nodes.length),
  );
  const pauses = faults.filter(({ type }) => type === 'pause');
  const breaks = effects.filter(({ effect }) => effect.part === 'link' && effect.blocks);
  const hasLoggedBreak =
    logs !== undefined &&
    (incidents.some(({ causes }) => causes.some(({ kind }) => BREAK_CAUSES.includes(kind))) ||
      logs.warnings(['peer-timeout', 'peer-silent'], -Infinity, Infinity).some((one) => isBreak(one, run)));
  return {
    slowestSyncMs: getLongest(toMs(disks.filter((one) => !stalls.includes(one)))),
    roundTripMs: getLongest(betweenMembers) + 2 * getLongest(toMs(listInjected('link'))),
    stallsMs: [
      ...toMs([...stalls, ...listInjected('process')]),
      // etcd logs only the time by which a heartbeat exceeded two intervals.
      ...toMs(listLogged('slow-heartbeat')).map((ms) => ms + (logs?.family === 'etcd' ? 2 * heartbeatMs : 0)),
      ...pauses.flatMap(({ fromNs, toNs }) => (toNs === null ? [] : (toNs - fromNs) / 1e6)),
    ],
    breaksMs: hasLoggedBreak ? [null] : breaks.map(({ forMs }) => forMs).filter(Number.isFinite),
  };
}

/** A peer that was down or paused says nothing about the network, and neither does a lost gossip probe. */
function isBreak({ about, worstNs, peer, fromNs, toNs }: Warning, { faults }: DiagnosedRun): boolean {
  if (about === 'peer-silent' && worstNs === undefined) return false;
  return !faults.some(
    (fault) =>
      haltsNode(fault) &&
      (peer === undefined || fault.targets.includes(peer)) &&
      fault.fromNs <= toNs + WINDOW_NS.clockError &&
      fromNs <= (fault.toNs ?? Infinity) + WINDOW_NS.connectionTimeout,
  );
}
