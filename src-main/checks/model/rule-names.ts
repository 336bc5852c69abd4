/** The names of rules, for sentences. */
import { formatList } from '../../text/words.ts';
import {
  LINEARIZABILITY_CHECK_ID,
  NODE_FAILURE_CHECK_ID,
  RULE_DEFINITIONS,
  type RuleId,
} from './rule-book.ts';

/** Returns a rule's display name, or its id if the rule is unknown. */
export function getRuleName(id: string): string {
  if (id === LINEARIZABILITY_CHECK_ID) return 'Linearizability';
  if (id === NODE_FAILURE_CHECK_ID) return 'No node fails';
  return Object.hasOwn(RULE_DEFINITIONS, id) ? RULE_DEFINITIONS[id as RuleId].name : id;
}

/** Lists each rule once, in quotes: `“Election safety” and “Log matching”`. */
export function formatRuleNames(ids: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const names = [...new Set(ids)].map((id) => `“${getRuleName(id)}”`);
  return formatList(names, conjunction);
}
