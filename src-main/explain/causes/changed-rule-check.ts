import { hasChangedRule, type ChangedRulesField } from '../../trace/model/run-rules.ts';
import { formatList } from '../wording/format.ts';

/**
 * Returns what to check in a run with changed rules, in place of advice about the range of the election timeout.
 * Undefined for a run with the standard rules.
 */
export function getChangedRuleCheck(run: ChangedRulesField): string | undefined {
  const names = [...new Set(run.changedRules?.map(({ name }) => name))];
  if (names.length === 0) return undefined;
  const standard = `Whether it also happens with the standard ${names.length === 1 ? 'rule' : 'rules'} ${formatList(names)}.`;
  return hasChangedRule(run, 'timeout')
    ? `${standard} The rule timeout should give the nodes different times, well above a heartbeat interval plus a round trip and a sync.`
    : standard;
}
