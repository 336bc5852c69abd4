/** The comparisons of a profile with its real system. Each is one grid point of an ordinary experiment. */
import type { StoredComparison } from '../../src-main/experiments/calibration/model-errors.ts';
import type { PlanRequest, PlanTimers } from '../../src-main/experiments/model/plan-request.ts';
import { formatTimers } from '../../src-main/explain/plan/describe-plan.ts';

type Description = Pick<StoredComparison, 'id' | 'system' | 'quantity' | 'setting' | 'conditions'>;

interface FileCase extends Description {
  /** The experiment in `resources/experiments/calibration`, without `.yaml`. */
  readonly experiment: string;
  /** The grid parameter and its value. */
  readonly point: readonly [parameter: string, value: string];
}

/** An experiment that the plan writes for these conditions, with the timers that it recommends. */
interface PlanCase extends Description {
  readonly request: PlanRequest;
  readonly timers: PlanTimers;
}

export type CalibrationCase = FileCase | PlanCase;

export const PLAN_CASE_TRIALS = 10;

const withFastDisks = (members: number, roundTripMs: number) => ({ members, roundTripMs, fsyncMs: 0 });

function createPlanCases(
  system: Description['system'],
  fsyncMs: number,
  timers: PlanTimers,
  members = 3,
  roundTripMs = 2,
): PlanCase[] {
  return (['failover', 'write'] as const).map((quantity) => ({
    id: `${system}-${quantity}-${members}-members-sync-${fsyncMs}`,
    system,
    quantity,
    setting: `${members} nodes, ${roundTripMs} ms apart; ${fsyncMs} ms per sync; ${formatTimers(timers)}`,
    conditions: { members, roundTripMs, fsyncMs },
    request: {
      system,
      zones: [{ name: 'a', members }],
      roundTrips: [{ between: ['a', 'a'], ms: roundTripMs }],
      fsync: { ms: fsyncMs },
    },
    timers,
  }));
}

const THREE_ZONES = '3 nodes, 40 ms apart';

const ELECTION_LAYOUTS = {
  'one-site': ['3 nodes, 2 ms apart', withFastDisks(3, 2)],
  'three-zones': [THREE_ZONES, withFastDisks(3, 40)],
  'five-members': ['2 + 2 nodes 2 ms apart, and one 40 ms away', withFastDisks(5, 41)],
  'three-continents': ['3 + 2 + 2 nodes, 70 to 210 ms apart', withFastDisks(7, 210)],
} as const;

const WRITE_LAYOUTS = {
  'near-clients': [`${THREE_ZONES}; clients 2 ms away`, withFastDisks(3, 40)],
  'far-clients': ['3 nodes, 20 ms apart; clients 80 ms away', withFastDisks(3, 20)],
} as const;

export const CASES: readonly CalibrationCase[] = [
  ...Object.entries(ELECTION_LAYOUTS).map(([layout, [setting, conditions]]): CalibrationCase => ({
    id: `etcd-election-${layout}`,
    system: 'etcd',
    quantity: 'election',
    setting,
    conditions,
    experiment: 'etcd-elections',
    point: ['layout', layout],
  })),
  ...Object.entries(WRITE_LAYOUTS).map(([trips, [setting, conditions]]): CalibrationCase => ({
    id: `etcd-write-${trips}`,
    system: 'etcd',
    quantity: 'write',
    setting,
    conditions,
    experiment: 'etcd-writes',
    point: ['trips', trips],
  })),
  ...[700, 1300, 1600, 2670].map((ms): CalibrationCase => ({
    id: `etcd-stall-${ms}`,
    system: 'etcd',
    quantity: 'stall',
    setting: `3 nodes, one stall of ${ms / 1000} s`,
    conditions: withFastDisks(3, 0),
    experiment: 'etcd-stalls',
    point: ['stall', `${ms}ms`],
  })),
  {
    id: 'consul-election',
    system: 'consul',
    quantity: 'election',
    setting: `${THREE_ZONES}; multiplier 1`,
    conditions: withFastDisks(3, 40),
    experiment: 'hashicorp-elections',
    point: ['profile', 'consul-documented'],
  },
  {
    id: 'nomad-election',
    system: 'nomad',
    quantity: 'election',
    setting: `${THREE_ZONES}; multiplier 1`,
    conditions: withFastDisks(3, 40),
    experiment: 'hashicorp-elections',
    point: ['profile', 'nomad'],
  },
  ...createPlanCases('etcd', 50, { heartbeatMs: 100, electionMs: 1000 }),
  ...createPlanCases('etcd', 200, { heartbeatMs: 100, electionMs: 1000 }),
  ...createPlanCases('nomad', 50, { multiplier: 2 }),
  ...createPlanCases('nomad', 200, { multiplier: 5 }),
  ...createPlanCases('nomad', 400, { multiplier: 10 }),
  ...createPlanCases('nomad', 30, { multiplier: 1 }, 5, 10),
];

/** Returns the largest accepted error: in percent, or in percentage points for a stall. */
export function getErrorLimit({ quantity, conditions }: CalibrationCase): number {
  if (conditions.fsyncMs > 0) return 25;
  return quantity === 'election' ? 15 : 20;
}
