/** The names and descriptions of the rules that checks evaluate. */
import {
  LINEARIZABILITY_CHECK_ID,
  RULE_DEFINITIONS,
  describeRule,
  listRulesForProtocol,
  type RuleDescription,
} from '../../checks/model/rule-book.ts';
import { getRuleName } from '../../checks/model/rule-names.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import type { RuleOutcome } from '../../trace/model/coverage/rule-outcome.ts';

export { getRuleName };

const RULES: Readonly<Record<string, RuleDescription>> = {
  ...RULE_DEFINITIONS,
  [LINEARIZABILITY_CHECK_ID]: {
    name: getRuleName(LINEARIZABILITY_CHECK_ID),
    says: 'Every client result is consistent with a single copy of the data.',
    source: 'Herlihy and Wing 1990',
  },
};

/** All rule ids, in the order in which the manual lists the rules. */
export const RULE_IDS: readonly string[] = Object.keys(RULES);

/** Returns the ids of the rules that apply to a protocol, in the order in which the manual lists them. */
export function listRuleIdsForProtocol(protocol: string, coverage?: Coverage): readonly string[] {
  return [...listRulesForProtocol(protocol, coverage), LINEARIZABILITY_CHECK_ID];
}

/** Returns a rule's name, description and source, using the vocabulary of the given protocol. */
export function getRuleDescription(id: string, protocol: string): RuleDescription {
  if (Object.hasOwn(RULE_DEFINITIONS, id)) return describeRule(id as keyof typeof RULE_DEFINITIONS, protocol);
  return { name: getRuleName(id), says: RULES[id]?.says ?? '', source: RULES[id]?.source ?? '' };
}

/** Returns the anchor of a rule's section in the manual, or undefined if the rule is unknown. */
export function getRuleHelpAnchor(id: string): string | undefined {
  return Object.hasOwn(RULES, id) ? getRuleName(id).toLowerCase().replaceAll(/\s+/g, '-') : undefined;
}

/** The rule outcomes, most important first. */
export const RULE_OUTCOMES: readonly RuleOutcome[] = ['violated', 'unknown', 'holds', 'not exercised'];
