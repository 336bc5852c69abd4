import { affectsMessages, getFaultEffect, type AnyFault } from '../../trace/model/faults/effects.ts';
import { ROUND_TRIPS } from '../../trace/model/protocols/round-trips.ts';
import type { Condition } from './condition.ts';
import { flattenSteps, listFaultsInStep, type ScenarioStep } from './step.ts';

const COUNTING_CONDITIONS: readonly Condition['kind'][] = [
  'operations',
  'writes',
  'entry',
  'uncommitted',
  'snapshot',
  'needs-snapshot',
];
/** The crash points that a node reaches only when it takes or installs a snapshot. */
const SNAPSHOT_POINTS = /^(snapshot|compact|install|restore)-/;

/** True if the outcome of the step, or of one inside it, depends on the number of operations. Snapshots do. */
export function dependsOnLoad(step: ScenarioStep): boolean {
  return flattenSteps([step]).some(
    (one) => countsOperations(one) || listFaultsInStep(one).some(needsOperations),
  );
}

function countsOperations({ when, if: guard, wait, expect = [], snapshot, options }: ScenarioStep): boolean {
  const [awaited, goal] = wait && 'kind' in wait ? [wait, undefined] : [undefined, wait];
  const fields = [
    snapshot,
    goal?.operations ?? goal?.compacted,
    options?.snapshotEveryEntries ?? options?.snapshotKeepEntries ?? options?.snapshotChunkBytes,
    ...expect.map(({ log, writesGoOn }) => log ?? writesGoOn?.['atLeast']),
  ];
  return (
    fields.some((field) => field !== undefined) ||
    [when, guard, awaited, ...expect.map(({ that }) => that)].some(isCounting)
  );
}

function isCounting(condition: Condition | undefined): boolean {
  if (condition?.kind === 'either') return condition.of.some(isCounting);
  return condition !== undefined && COUNTING_CONDITIONS.includes(condition.kind);
}

function needsOperations(fault: AnyFault): boolean {
  const effect = getFaultEffect(fault);
  if ('point' in fault) return SNAPSHOT_POINTS.test(String(fault.point));
  return effect.messages
    ? affectsMessages(effect, ROUND_TRIPS.snapshot.flat())
    : effect.dependsOnLoad === true;
}
