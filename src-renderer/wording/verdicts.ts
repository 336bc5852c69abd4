/** The names and descriptions of the rules that checks evaluate. */
import { LINEARIZABILITY, RULE_BOOK, describeRule, rulesForProtocol } from '../../src-main/api/index.ts';
import type { RuleOutcome, RuleText } from '../../src-main/api/index.ts';

const RULES: Readonly<Record<string, RuleText>> = {
  ...RULE_BOOK,
  [LINEARIZABILITY]: {
    name: 'Linearizability',
    says: 'Every client result is consistent with a single copy of the data.',
    source: 'Herlihy and Wing 1990',
  },
};

/** All rule ids, in the same order as in the manual. */
export const RULE_IDS: readonly string[] = Object.keys(RULES);

/** Returns the ids of the rules that apply to a protocol, in the same order. */
export function ruleIdsForProtocol(protocol: string): readonly string[] {
  return [...rulesForProtocol(protocol), LINEARIZABILITY];
}

/** Returns a rule's name, description and source in the terms of the given protocol. */
export function ruleText(id: string, protocol: string): RuleText {
  if (Object.hasOwn(RULE_BOOK, id)) return describeRule(id as keyof typeof RULE_BOOK, protocol);
  return { name: ruleName(id), says: RULES[id]?.says ?? '', source: RULES[id]?.source ?? '' };
}

/** Returns a rule's display name, or its id if the rule is unknown. */
export function ruleName(id: string): string {
  return (Object.hasOwn(RULES, id) ? RULES[id]?.name : undefined) ?? id;
}

/** Returns the anchor of a rule's section in the manual, or undefined if the rule is unknown. */
export function ruleHelpAnchor(id: string): string | undefined {
  return Object.hasOwn(RULES, id) ? ruleName(id).toLowerCase().replaceAll(/\s+/g, '-') : undefined;
}

/** The rule outcomes, most important first. */
export const RULE_OUTCOMES: readonly RuleOutcome[] = ['violated', 'unknown', 'holds', 'not exercised'];
