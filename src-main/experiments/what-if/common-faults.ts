/** Finds the faults that all members had at once, and repeats them on added members. */
import type { NodeId } from '../../consensus/replica.ts';
import { listNodesInFault } from '../../scenarios/language/faults.ts';
import { getStepFault } from '../../scenarios/language/step.ts';
import { DEFAULT_STEP_TIMEOUT_MS } from '../../scenarios/performing/step-executor.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { renameNode, type DraftStep } from './scenario-draft.ts';

/** A fault on one named member. */
export interface MemberFault {
  readonly node: NodeId;
  readonly type: string;
  /** The index of the step that starts the fault, and the field of its action. */
  readonly start: { readonly at: number; readonly field: string };
  /** The step that ends the fault, if one does. */
  readonly end: MemberFault['start'] | undefined;
  readonly fromMs: number;
  readonly toMs: number;
  /** Its duration times its delay, if it has one. Only faults of the same type can be compared. */
  readonly severity: number;
}

/** A fault below this share of the median severity is a different event. */
const MILD_SHARE = 0.1;
/** For each ending action, the target with which it ends the faults of added members too. */
const GROUP_TARGETS: Readonly<Record<string, string>> = { heal: 'all', restart: 'killed', resume: 'paused' };
const ENDING_FIELDS: Readonly<Record<string, string>> = {
  kill: 'restart',
  'power-loss': 'restart',
  pause: 'resume',
};

/** Returns when each top-level step starts, if every wait takes as long as it may. */
export function estimateStartsMs({ steps }: Scenario): number[] {
  let nowMs = 0;
  return steps.map(({ at, after, when, wait }) => {
    nowMs = (at ?? nowMs) + (after?.min ?? 0) + ((when ?? wait) === undefined ? 0 : DEFAULT_STEP_TIMEOUT_MS);
    return nowMs;
  });
}

/**
 * For each fault that all members had at once, returns that of the median member, because copies of it favour
 * no size. If one member was hardly affected, returns the fault of that member instead.
 */
export function findCommonFaults(steps: readonly DraftStep[], scenario: Scenario): MemberFault[] {
  const common: MemberFault[] = [];
  for (const faults of Map.groupBy(listMemberFaults(steps, scenario), ({ type }) => type).values()) {
    let active: MemberFault[] = [];
    for (const fault of faults) {
      const overlaps = ({ end, toMs }: MemberFault): boolean =>
        toMs >= fault.fromMs && (end === undefined ? toMs > fault.fromMs : end.at > fault.start.at);
      active = [...active.filter((one) => one.node !== fault.node && overlaps(one)), fault];
      if (active.length < Math.max(scenario.cluster.nodes, 2)) continue;
      const sorted = active.splice(0).sort((a, b) => a.severity - b.severity);
      const [mildest = fault, middle = fault] = [sorted[0], sorted[Math.floor(sorted.length / 2)]];
      common.push(mildest.severity < MILD_SHARE * middle.severity ? mildest : middle);
    }
  }
  return common;
}

/** Adds the steps that start and end each of these faults on the added members. */
export function copyFaults(
  steps: readonly DraftStep[],
  faults: readonly MemberFault[],
  added: readonly NodeId[],
): DraftStep[] {
  const copy = (step: DraftStep, at: number, { node, start, end }: MemberFault, to: NodeId): DraftStep[] => {
    if (at === start.at)
      return [
        {
          [start.field]: renameNode(step[start.field], node, to),
          ...('for' in step && { for: step['for'] }),
          ...('as' in step && { as: `${String(step['as'])}-${to}` }),
        },
      ];
    if (at !== end?.at || step[end.field] === GROUP_TARGETS[end.field]) return [];
    return [{ [end.field]: end.field === 'heal' ? `${String(step['heal'])}-${to}` : to }];
  };
  return steps.flatMap((step, at) => [
    step,
    ...faults.flatMap((fault) => added.flatMap((to) => copy(step, at, fault, to))),
  ]);
}

function listMemberFaults(steps: readonly DraftStep[], scenario: Scenario): MemberFault[] {
  const startsMs = estimateStartsMs(scenario);
  return scenario.steps.flatMap((step, at) => {
    const { field = '', draft } = getStepFault(step) ?? {};
    const [node, other] = draft?.kind === 'node' || draft?.kind === 'whole' ? listNodesInFault(draft) : [];
    if (node === undefined || other !== undefined || !/^n\d$/.test(node)) return [];
    const fault = draft && 'fault' in draft ? draft.fault : { type: field };
    const type = fault.type.replace('stop', 'kill');
    const findEnding = (later: DraftStep): string | undefined =>
      ['heal', ENDING_FIELDS[type] ?? 'heal'].find(
        (one) =>
          one in later && [GROUP_TARGETS[one], one === 'heal' ? step.as : node].includes(String(later[one])),
      );
    const endAt = steps.findIndex((later, index) => index > at && findEnding(later) !== undefined);
    const ending = findEnding(steps[endAt] ?? {});
    const end = ending === undefined ? undefined : { at: endAt, field: ending };
    const fromMs = startsMs[at] ?? 0;
    const toMs = Math.min(fromMs + (step.for ?? Infinity), startsMs[endAt] ?? Infinity);
    const durationMs = Math.min(toMs, startsMs.at(-1) ?? 0) - fromMs;
    const severity = durationMs * (findLongestDelayMs(fault) || 1);
    return { node, type, start: { at, field }, end, fromMs, toMs, severity };
  });
}

function findLongestDelayMs(fields: object): number {
  const delays = Object.entries(fields).map(([name, value]: [string, unknown]) => {
    if (typeof value === 'object' && value !== null) return findLongestDelayMs(value);
    return typeof value === 'number' && /ms$/i.test(name) && name !== 'everyMs' ? value : 0;
  });
  return Math.max(0, ...delays);
}
