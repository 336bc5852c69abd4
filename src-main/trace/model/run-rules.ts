/** The changed rules of a run, as data for every answer about it. */
import { CHANGEABLE_RULES, type ChangeableRuleName } from '../../consensus/changed-rules/catalog.ts';
import { listChangedRules, readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';
import type { Nanoseconds } from './events.ts';

export interface RunRule {
  readonly name: ChangeableRuleName;
  readonly expression: string;
  /** When a step or a fork set this `timeout` rule, which may be the standard one again. Absent for a rule from the start. */
  readonly fromNs?: Nanoseconds;
}

export interface ChangedRulesField {
  /** Present if the run replaced rules of its protocol. Its results then say nothing about the standard protocol. */
  readonly changedRules?: readonly RunRule[];
}

/** @param timeouts The expressions that were set for `timeout` during the run, in time order. */
export function findRunRules(
  startOptions: object,
  timeouts: readonly { readonly atNs: Nanoseconds; readonly expression: unknown }[] = [],
): ChangedRulesField {
  const atStart = readChangedRules(startOptions);
  const rules = listChangedRules(atStart).map(([name, expression]): RunRule => ({ name, expression }));
  let current = atStart?.timeout;
  for (const { atNs, expression } of timeouts) {
    const next = readChangedRules({ rules: { timeout: expression } })?.timeout;
    if (next !== current)
      rules.push({ name: 'timeout', expression: next ?? CHANGEABLE_RULES.timeout.standard, fromNs: atNs });
    current = next;
  }
  return rules.length === 0 ? {} : { changedRules: rules };
}

export function pickChangedRules({ changedRules }: ChangedRulesField): ChangedRulesField {
  return changedRules ? { changedRules } : {};
}

/** True if the rule was changed at any time of the run. */
export function hasChangedRule(
  run: ChangedRulesField | null | undefined,
  ...names: readonly ChangeableRuleName[]
): boolean {
  return run?.changedRules?.some(({ name }) => names.includes(name)) === true;
}
