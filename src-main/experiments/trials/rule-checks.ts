/** Records which safety rules a trial violated, for an experiment with `checkRules`. */
import type { SafetyVerdict } from '../../scenarios/evaluate-scenario.ts';

interface CheckedTrial {
  readonly unmet: readonly string[];
  readonly safety?: SafetyVerdict | 'unchecked';
}

/** The start of the unmet expectation that stands for a violated rule. */
const VIOLATED = 'no violated rule: ';

/** Liveness is no safety rule: its time limit is part of the scenario, and fits only the scenario's own timers. */
export function isSafetyRule(id: string): boolean {
  return id !== 'liveness';
}

export function addRuleVerdicts<Trial extends CheckedTrial>(
  trial: Trial,
  rules: readonly { readonly id: string; readonly verdict: SafetyVerdict }[],
): Trial {
  const having = (wanted: SafetyVerdict): string[] =>
    rules.filter(({ id, verdict }) => verdict === wanted && isSafetyRule(id)).map(({ id }) => id);
  const worst = (['violated', 'unknown'] as const).find(
    (one) => trial.safety === one || having(one).length > 0,
  );
  return {
    ...trial,
    safety: worst ?? 'holds',
    unmet: [...trial.unmet, ...having('violated').map((id) => `${VIOLATED}${id}`)],
  };
}

export function listViolatedRules({ unmet }: CheckedTrial): string[] {
  return unmet.filter((text) => text.startsWith(VIOLATED)).map((text) => text.slice(VIOLATED.length));
}
