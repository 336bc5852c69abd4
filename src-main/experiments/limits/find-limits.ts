/** Finds the limits that one measure of an experiment depends on. */
import { fractionSchema } from '../../scenarios/language/amounts.ts';
import {
  imitatesPacketLoss,
  profileHasLimit,
  type SimulationLimitId,
} from '../../trace/wording/simulation-limits.ts';
import { getOperationKind } from '../measures/latency-measures.ts';
import { groupIntoSweeps } from '../model/grid-sweeps.ts';
import type { GridPointResults, MeasureTitleAndUnit } from '../model/results.ts';
import { toFields, type ScenarioFacts } from './scenario-facts.ts';

export interface LimitedPoint extends Pick<GridPointResults, 'labels'> {
  readonly facts: ScenarioFacts;
  /** The median of the measure. */
  readonly median: number | null;
  readonly isOverloaded: boolean;
}

export interface AppliedLimit {
  readonly id: SimulationLimitId;
  /** The parameters whose real effect the simulation may not show. */
  readonly parameters: readonly string[];
}

/** Returns the parameters that a limit affects, or undefined if the result does not depend on it. */
type Rule = (points: readonly LimitedPoint[], measure: MeasureTitleAndUnit) => string[] | undefined;

/** From this many operations per second, CPU time is a large part of the latency of real nodes. */
const BUSY_RATE = 2_000;
const LARGE_VALUE_BYTES = 16_384;
/** The fields of steps that add no delay of their own. */
const CALM_FIELDS: ReadonlySet<string> = new Set(['at', 'after', 'wait', 'workload', 'transfer', 'end']);
const NODE_FAULTS = ['kill', 'stop', 'pause', 'isolate', 'partition', 'slowDisk', 'slowApply', 'cpuStall'];
const LINK_FAULTS = ['delay', 'loss', 'rate', 'clog'];

/** If several limits can hide an effect, the conclusion names the first. */
const RULES: Readonly<Record<SimulationLimitId, Rule>> = {
  'separate-links': (points, measure) =>
    isOfOperations(measure) && hasStep(points, 'rate')
      ? ifAny(listVaried(points, [({ cluster }) => cluster['nodes']]))
      : undefined,
  'intact-majority': (points, measure) =>
    isTimed(measure) && hasStep(points, 'nemesis')
      ? ifAny(listVaried(points, [({ cluster }) => cluster['nodes']]))
      : undefined,
  'quick-retries': (points, { id }) =>
    (id === 'downtime' || id === 'outage') && points.some(({ facts }) => facts.patience !== undefined)
      ? listVaried(points, [({ patience }) => patience])
      : undefined,
  'later-writes': (points, { id }) =>
    id === 'catchUp' && points.some(({ facts }) => Object.keys(facts.workload).length > 0) ? [] : undefined,
  'cpu-time': (points, measure) => {
    if (!isTimed(measure)) return undefined;
    const load = listVaried(points, [
      ({ workload }) => workload['perSecond'],
      ({ workload }) => workload['pause'],
      // With a rate, more clients add no load.
      ({ workload }) => (workload['perSecond'] === undefined ? workload['clients'] : undefined),
      ({ cluster }) => cluster['groups'],
    ]);
    if (!isOfOperations(measure)) return ifAny(load);
    const getRate = ({ facts, median }: LimitedPoint): number =>
      Number(measure.id === 'throughput' ? median : facts.workload['perSecond']);
    if (points.some((point) => getRate(point) >= BUSY_RATE)) return listParameters(points);
    const work = listVaried(points, [
      ({ cluster }) => cluster['nodes'],
      // Without a fault or a distance, most of a real operation is CPU time.
      (facts) => (isCalm(facts) ? [facts.cluster, facts.workload['readRatio']] : undefined),
    ]);
    return ifAny([...load, ...work]);
  },
  'even-arrivals': (points, { latency }) => {
    const isSweep = listVaried(points, [({ workload }) => workload['perSecond']]).length > 0;
    return latency && isSweep && points.some(({ isOverloaded }) => isOverloaded) ? [] : undefined;
  },
  bytes: (points, measure) => {
    const sizes = listVaried(points, [({ workload }) => workload['valueBytes'] ?? 'default']);
    const isLarge = points.some(({ facts }) => Number(facts.workload['valueBytes']) >= LARGE_VALUE_BYTES);
    if (isLarge && isOfOperations(measure) && !hasStep(points, 'rate')) return sizes;
    return isTimed(measure) ? ifAny(sizes) : undefined;
  },
  'leader-clients': (points, measure) => {
    const isOfClients = isOfOperations(measure) || measure.id === 'outage' || measure.id === 'downtime';
    const isUneven = ({ facts }: LimitedPoint): boolean =>
      facts.workload['sendTo'] !== 'leader' && treatsNodesDifferently(facts);
    return isOfClients && points.some(isUneven) ? listParameters(points) : undefined;
  },
  'uncompared-profile': (points, measure) => (isTimed(measure) && points.length > 0 ? [] : undefined),
  'packet-loss': (points) =>
    points
      .flatMap(({ facts }) => listFaults(facts, 'loss', 'loss'))
      .some(({ share, messages }) =>
        imitatesPacketLoss({ share: fractionSchema.safeParse(share).data, messages }),
      )
      ? []
      : undefined,
};

export function findLimits(points: readonly LimitedPoint[], measure: MeasureTitleAndUnit): AppliedLimit[] {
  return (Object.keys(RULES) as SimulationLimitId[]).flatMap((id) => {
    const parameters = RULES[id](
      points.filter(({ facts }) => profileHasLimit(facts.profile, id)),
      measure,
    );
    return parameters === undefined ? [] : { id, parameters };
  });
}

function isOfOperations({ id }: MeasureTitleAndUnit): boolean {
  return getOperationKind(id) !== undefined;
}

/** True if the measure depends on how long the nodes take, unlike a count of messages. */
function isTimed({ id, unit }: MeasureTitleAndUnit): boolean {
  return unit === 'ms' || id === 'throughput' || id === 'leaderChanges';
}

function hasStep(points: readonly LimitedPoint[], action: string): boolean {
  return points.some(({ facts }) => facts.steps.some((step) => action in step));
}

/** Returns the parameters of the faults that a step gives in its own field, or as `fault: { type }`. */
function listFaults({ steps }: ScenarioFacts, field: string, type: string): ScenarioFacts['steps'] {
  return steps.flatMap((step) => {
    const fault = toFields(step['fault'])['type'] === type ? step['fault'] : step[field];
    return fault === undefined ? [] : [toFields(fault)];
  });
}

function ifAny(parameters: string[]): string[] | undefined {
  return parameters.length === 0 ? undefined : parameters;
}

function listParameters(points: readonly LimitedPoint[]): string[] {
  return Object.keys(points[0]?.labels ?? {});
}

/** Returns the parameters that change any of these properties of the scenario. An undefined property is ignored. */
function listVaried(
  points: readonly LimitedPoint[],
  properties: readonly ((facts: ScenarioFacts) => unknown)[],
): string[] {
  const varies = (rows: readonly LimitedPoint[]): boolean =>
    properties.some(
      (read) => new Set(rows.flatMap(({ facts }) => JSON.stringify(read(facts)) ?? [])).size > 1,
    );
  return groupIntoSweeps(points).flatMap(({ parameter, rows }) => (varies(rows) ? parameter : []));
}

function isCalm({ cluster, steps }: ScenarioFacts): boolean {
  return (
    cluster['zones'] === undefined &&
    steps.every((step) => Object.keys(step).every((name) => CALM_FIELDS.has(name)))
  );
}

/** True if it matters which node a client calls, because of zones or a fault that spares some nodes. */
function treatsNodesDifferently({ cluster, steps }: ScenarioFacts): boolean {
  const sparesSome = (fault: unknown): boolean =>
    fault !== undefined && ![fault, toFields(fault)['node'], toFields(fault)['on']].includes('all');
  return (
    cluster['zones'] !== undefined ||
    steps.some((step) => [...NODE_FAULTS, ...LINK_FAULTS].some((name) => sparesSome(step[name])))
  );
}
