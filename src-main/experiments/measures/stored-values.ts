/** Selects the values that a trial stores: its measures, and the values that qualify them. */
import {
  ENDS_IN_OUTAGE,
  ENDS_PARTITIONED,
  ENDS_WITH_OMITTED_NODE,
  ENDS_WITHOUT_QUORUM,
} from '../model/results.ts';
import { DEPOSED_LEADERS, FAILED_NODES, FAILOVER_TIMES } from './elections.ts';
import {
  getOperationKind,
  getPartNames,
  isOfWindow,
  LATENCY_MEASURES,
  UNANSWERED_SHARES,
} from './latency-measures.ts';
import { LOAD_VALUES, readBacklog } from './load-values.ts';
import type { MeasuredValue } from './measured-value.ts';
import { WINDOW_VALUES } from './window-values.ts';

/**
 * True if any outage at the end of a trial can explain the value of a measure. A trial about a failover may well end
 * before the new leader commits, so only a lost quorum explains its value.
 */
export function isExplainedByOutage(id: string): boolean {
  return id === 'unavailable' || id === 'downtime' || getOperationKind(id) !== undefined;
}

/** @param all Everything that the trial has measured. */
export function selectStoredValues(
  ids: readonly string[],
  all: Readonly<Record<string, MeasuredValue>>,
): Record<string, MeasuredValue> {
  const latencies = [...LATENCY_MEASURES].filter(([id]) => ids.includes(id));
  const kinds = ids.flatMap((id) => getOperationKind(id) ?? []);
  // Clients always fall behind during an outage, which is no news in an experiment about something else.
  const needsLoad = kinds.length > 0 || readBacklog(all)?.trend === 'saturated';
  const isNews = ids.some(
    (id) => isExplainedByOutage(id) || (FAILOVER_TIMES.has(id) && all[ENDS_WITHOUT_QUORUM]),
  );
  const endsInOutage = isNews && all['unavailable'] && all[ENDS_IN_OUTAGE];
  const always = [...ids, ...latencies.map(([, { kind }]) => UNANSWERED_SHARES[kind])];
  const ifPresent = [
    ...latencies.flatMap(([id]) => Object.values(getPartNames(id))),
    ...(ids.some(isOfWindow) ? Object.values(WINDOW_VALUES) : []),
    ...(needsLoad ? Object.values(LOAD_VALUES) : []),
    ...(endsInOutage
      ? [ENDS_IN_OUTAGE, ENDS_WITHOUT_QUORUM, ENDS_PARTITIONED, ENDS_WITH_OMITTED_NODE].filter(
          (name) => all[name],
        )
      : []),
    ...(ids.some((id) => FAILOVER_TIMES.has(id)) && all[DEPOSED_LEADERS] ? [DEPOSED_LEADERS] : []),
    ...(all[FAILED_NODES] ? [FAILED_NODES] : []),
  ];
  return Object.fromEntries(
    [...always, ...ifPresent.filter((name) => name in all)].map((name) => [name, all[name] ?? null]),
  );
}
