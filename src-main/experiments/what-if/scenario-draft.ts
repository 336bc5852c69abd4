/** A scenario as it is written, so that it can be edited and written again. */
import type { NodeId } from '../../consensus/replica.ts';
import { parse, stringify } from 'yaml';
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { OptionOverrides } from '../../scenarios/options-schema.ts';
import { scenarioSchema, type Scenario } from '../../scenarios/scenario.ts';
import { isRecord } from '../../text/records.ts';
import { InvalidChangeError } from './incident-model.ts';

export type DraftStep = Readonly<Record<string, unknown>>;

export interface ScenarioDraft {
  readonly [field: string]: unknown;
  readonly cluster: {
    readonly [field: string]: unknown;
    readonly nodes: number;
    readonly profile: string;
    readonly protocol?: ProtocolId | undefined;
    readonly options?: OptionOverrides;
  };
  readonly steps: readonly DraftStep[];
}

/** @param text A valid scenario. */
export function readDraft(text: string): ScenarioDraft {
  return parse(text) as ScenarioDraft;
}

export function toYaml(value: object): string {
  return stringify(value, { aliasDuplicateObjects: false, lineWidth: 0 });
}

/** @throws InvalidChangeError if the draft is no valid scenario. */
export function validateDraft(draft: ScenarioDraft): Scenario {
  const { data, error } = scenarioSchema.safeParse(draft);
  if (data !== undefined) return data;
  throw new InvalidChangeError(`The scenario is invalid with this change: ${error.issues[0]?.message}.`);
}

/** Replaces each step, including those inside `repeat` and `parallel`. */
export function mapSteps(steps: readonly DraftStep[], replace: (step: DraftStep) => DraftStep): DraftStep[] {
  return steps.map((step) => {
    const { repeat, parallel } = step;
    if (isRecord(repeat))
      return { ...step, repeat: { ...repeat, steps: mapSteps(repeat['steps'] as DraftStep[], replace) } };
    if (Array.isArray(parallel))
      return { ...step, parallel: parallel.map((branch: DraftStep[]) => mapSteps(branch, replace)) };
    return replace(step);
  });
}

export function renameNode<Value>(value: Value, from: NodeId, to: NodeId): Value {
  return JSON.parse(JSON.stringify(value).replaceAll(new RegExp(`\\b${from}\\b`, 'g'), to)) as Value;
}
