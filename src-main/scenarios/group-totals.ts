/** What a run with many Raft groups adds to the result of a scenario, in place of the totals of its one trace. */
import type { MultiGroupSimulation } from '../simulation/groups/multi-group-simulation.ts';
import {
  measureGroupClients,
  summarizeGroups,
  type GroupMeasures,
} from '../simulation/groups/summarize-groups.ts';
import type { GroupOverview } from '../trace/model/groups.ts';
import type { TraceTotals } from '../trace/model/queries/queries.ts';
import type { FaultRow } from '../trace/model/queries/rows.ts';
import type { RunAudit } from './check-finished-run.ts';
import type { GroupCheck } from './combine-group-checks.ts';
import { ClientMeter, type WindowMeasures } from '../trace/model/load/client-meter.ts';

export interface GroupsResult extends GroupMeasures {
  /** The number of groups for which the checks reached a verdict. */
  checked: number;
  /** The group whose events the trace holds. */
  selected: number;
}

/** The totals of the whole cluster. */
export interface GroupTotals extends Pick<TraceTotals, 'operations' | 'messages'> {
  readonly groups: GroupsResult;
  readonly nodes: number;
  readonly checks: readonly GroupCheck[];
  /** All faults, including those that do not affect the selected group. */
  readonly faults: readonly Pick<FaultRow, 'id' | 'fromNs' | 'toNs' | 'appliedNs' | 'liftedNs'>[];
  readonly times: Pick<RunAudit, 'acknowledgedNs' | 'snapshotsInstalledNs'>;
  readonly clients: WindowMeasures;
  /** Measures another time than the window. */
  readonly meter: ClientMeter;
}

export function sumGroupTotals(
  simulation: MultiGroupSimulation,
  { selected, groups, nodes }: GroupOverview,
  checks: readonly GroupCheck[],
): GroupTotals {
  const observers = simulation.groups.map(({ observer }) => observer);
  const calls = observers.flatMap((observer) => observer.calls);
  const writes = calls.filter(({ isWrite }) => isWrite);
  const countCalls = (wanted: string): number => calls.filter(({ outcome }) => outcome === wanted).length;
  const sent = observers.reduce((sum, observer) => sum + observer.sent, 0);
  const dropped = observers.reduce((sum, observer) => sum + observer.undelivered, 0);
  const clients = measureGroupClients(simulation);
  const { count, ...measures } = summarizeGroups(simulation, clients);
  const checked = groups.filter(({ violations }) => violations !== null).length;
  return {
    groups: { count, checked, selected, ...measures },
    nodes: nodes.length,
    checks,
    clients,
    meter: new ClientMeter(simulation.operationLog, clients.window.endNs),
    faults: [...simulation.faultTimes].map(([id, times]) => ({
      id,
      ...times,
      appliedNs: null,
      liftedNs: null,
    })),
    operations: {
      invoked: calls.length,
      acknowledged: countCalls('ok'),
      failed: countCalls('fail'),
      unknown: countCalls('unknown'),
    },
    messages: { sent, delivered: sent - dropped, dropped },
    times: {
      acknowledgedNs: writes
        .flatMap(({ outcome, toNs }) => (outcome === 'ok' ? toNs : []))
        .sort((one, other) => one - other),
      snapshotsInstalledNs: observers.flatMap((observer) => observer.snapshotsInstalledNs),
    },
  };
}
