import { defineStore } from 'pinia';
import { computed } from 'vue';
import {
  CHANGEABLE_RULES,
  findRuleMistake,
  isStandardExpression,
  listChangeableRules,
  type ChangeableRuleName,
  type ChangedRules,
  type ProtocolId,
} from '../../../src-main/api/index.ts';
import type { RuleVariant } from '../../../src-main/explain/changed-rules/rule-questions.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

/** Holds what the user has typed under _Change a rule_. Both Paxos variants share their rules. */
export const useTypedRulesStore = defineStore('typed-rules', () => {
  const protocol = useSessionState<ProtocolId>('rules-protocol', 'raft');
  const typed = useSessionState<ChangedRules>('typed-rules', {});
  /** The rules whose questions are expanded. */
  const expanded = useSessionState<readonly ChangeableRuleName[]>('expanded-rules', ['vote', 'accept']);
  const names = computed(() => listChangeableRules(protocol.value));
  const getExpression = (name: ChangeableRuleName): string =>
    typed.value[name] ?? CHANGEABLE_RULES[name].standard;
  const isChanged = (name: ChangeableRuleName): boolean => !isStandardExpression(name, getExpression(name));
  const changed = computed<ChangedRules>(() =>
    Object.fromEntries(names.value.filter(isChanged).map((name) => [name, getExpression(name).trim()])),
  );
  /** The first rule that has a mistake. */
  const mistaken = computed(() =>
    names.value.find((name) => findRuleMistake(name, getExpression(name)) !== undefined),
  );

  function setExpression(name: ChangeableRuleName, expression: string): void {
    typed.value = { ...typed.value, [name]: expression };
  }

  function setExpanded(name: ChangeableRuleName, isExpanded: boolean): void {
    expanded.value = [...expanded.value.filter((other) => other !== name), ...(isExpanded ? [name] : [])];
  }

  /** Changes one rule and shows it. The other rules keep what the user has typed. */
  function change({ protocol: wanted, name, expression }: RuleVariant): void {
    protocol.value = wanted;
    setExpression(name, expression);
    expanded.value = [name, ...names.value.filter((other) => other !== name && isChanged(other))];
  }

  return {
    protocol,
    names,
    expanded,
    changed,
    mistaken,
    getExpression,
    isChanged,
    setExpression,
    setExpanded,
    change,
  };
});
