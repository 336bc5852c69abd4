/** The expectations that a trial missed. If it was checked, they include the safety rules that it violated. */
import type { SafetyVerdict } from '../../scenarios/evaluate-scenario.ts';
import type { ExpectationResult } from '../../scenarios/performing/expectation-result.ts';

export interface UnmetExpectation extends Pick<ExpectationResult, 'text' | 'measured' | 'step'> {
  /** The id of the violated rule, if the entry stands for one. */
  readonly rule?: string;
}

export interface TrialRuleVerdict {
  readonly id: string;
  readonly verdict: SafetyVerdict;
}

interface CheckedTrial {
  readonly unmet: readonly UnmetExpectation[];
  readonly safety?: SafetyVerdict | 'unchecked';
}

export function describeUnmet({ text, measured }: UnmetExpectation): string {
  return `${text}: ${measured}`;
}

/** Liveness is no safety rule: its time limit is part of the scenario, and fits only the scenario's own timers. */
export function isSafetyRule(id: string): boolean {
  return id !== 'liveness';
}

/** @param rules Undefined if the trial was not checked. */
export function addRuleVerdicts<Trial extends CheckedTrial>(
  trial: Trial,
  rules: readonly TrialRuleVerdict[] | undefined,
): Trial {
  if (rules === undefined) return trial;
  const having = (wanted: SafetyVerdict): string[] =>
    rules.filter(({ id, verdict }) => verdict === wanted && isSafetyRule(id)).map(({ id }) => id);
  const worst = (['violated', 'unknown'] as const).find(
    (one) => trial.safety === one || having(one).length > 0,
  );
  const violated = having('violated').map((rule) => ({ text: 'no violated rule', measured: rule, rule }));
  return { ...trial, safety: worst ?? 'holds', unmet: [...trial.unmet, ...violated] };
}

export function listViolatedRules({ unmet }: CheckedTrial): string[] {
  return unmet.flatMap(({ rule }) => rule ?? []);
}
