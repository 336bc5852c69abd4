/** A scenario as it is written, so that it can be edited and written again. */
import { parse, stringify } from 'yaml';
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { OptionOverrides } from '../../scenarios/options-schema.ts';
import { scenarioSchema, type Scenario } from '../../scenarios/scenario.ts';
import { isRecord } from '../../text/records.ts';
import { stepSchema, type ScenarioStep } from '../../scenarios/language/step.ts';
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

/** Replaces each step inside and outside of blocks. `at` counts these steps in the order in which they are written. */
export function mapSteps(
  steps: readonly DraftStep[],
  replace: (step: DraftStep, at: number) => DraftStep | DraftStep[],
): DraftStep[] {
  let at = 0;
  const visit = (some: readonly DraftStep[]): DraftStep[] =>
    some.flatMap<DraftStep>((step) => {
      const { repeat, parallel } = step;
      if (isRecord(repeat))
        return { ...step, repeat: { ...repeat, steps: visit(repeat['steps'] as DraftStep[]) } };
      return Array.isArray(parallel) ? { ...step, parallel: parallel.map(visit) } : replace(step, at++);
    });
  return visit(steps);
}

/** Replaces some actions, and those that heal their faults, with a remark. The later steps keep their times. */
export function omitActions(
  steps: readonly DraftStep[],
  say: string,
  isOmitted: (step: ScenarioStep, at: number) => boolean,
): DraftStep[] {
  const names = new Set<string | undefined>();
  return mapSteps(steps, (written, position) => {
    const step = stepSchema.safeParse(written).data ?? {};
    const heal = step.heal === undefined ? undefined : [step.heal].flat().filter((name) => !names.has(name));
    if (heal?.length !== 0 && !isOmitted(step, position)) {
      names.delete(step.as);
      return Array.isArray(step.heal) ? { ...written, heal } : written;
    }
    names.add(step.as);
    const { at, after, when, within, system } = written;
    return { at, after, when, within, system, say };
  });
}
