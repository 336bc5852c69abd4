/** Rules and their verdicts in words. */
import { LINEARIZABILITY, RULE_BOOK, ruleIn, rulesOf } from '../../src-main/api/index.ts';
import type { RuleOutcome, RuleText } from '../../src-main/api/index.ts';

const RULES: Readonly<Record<string, RuleText>> = {
  ...RULE_BOOK,
  [LINEARIZABILITY]: {
    name: 'Linearizability',
    says: 'What the clients saw is what one copy of the data would have shown them.',
    source: 'Herlihy and Wing 1990',
  },
};

/** In the order of the documentation. */
export const RULE_IDS: readonly string[] = Object.keys(RULES);

/** The rules that a run of that protocol is held to, in the same order. */
export function ruleIdsOf(protocol: string): readonly string[] {
  return [...rulesOf(protocol), LINEARIZABILITY];
}

/** The text of a rule for runs of that protocol. */
export function ruleText(id: string, protocol: string): RuleText {
  if (Object.hasOwn(RULE_BOOK, id)) return ruleIn(id as keyof typeof RULE_BOOK, protocol);
  return { name: ruleName(id), says: RULES[id]?.says ?? '', source: RULES[id]?.source ?? '' };
}

/** A rule that this lab does not know is called by its id. */
export function ruleName(id: string): string {
  return (Object.hasOwn(RULES, id) ? RULES[id]?.name : undefined) ?? id;
}

/** Its section in the documentation, as links name it; undefined for a rule that stands in none. */
export function ruleSection(id: string): string | undefined {
  return Object.hasOwn(RULES, id) ? ruleName(id).toLowerCase().replaceAll(/\s+/g, '-') : undefined;
}

/** In order of importance. */
export const OUTCOMES: readonly RuleOutcome[] = ['violated', 'unknown', 'holds', 'not exercised'];
