import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type {
  ChangedRules,
  ProtocolId,
  RuleAnswer,
  RuleSearchProgress,
} from '../../../src-main/api/index.ts';
import { NO_HARM_HEADLINE } from '../../../src-main/explain/changed-rules/describe-answer.ts';
import type { RuleVariant } from '../../../src-main/explain/changed-rules/rule-questions.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useSessionState } from '../../stores/place/session-state.ts';
import { useViewStore } from '../../stores/view.ts';
import { useTypedRulesStore } from './typed-rules-store.ts';

/** An answer, with the question that it belongs to. */
export interface AnsweredRules extends RuleAnswer {
  readonly protocol: ProtocolId;
  readonly rules: ChangedRules;
}

/** Has the lab try to break the typed rules, and keeps its last answer. */
export const useRuleSearchStore = defineStore('rule-search', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const view = useViewStore();
  const typed = useTypedRulesStore();
  const answer = useSessionState<AnsweredRules | null>('rule-answer', null);
  /** Null unless a search is in progress. */
  const progress = shallowRef<RuleSearchProgress | null>(null);
  const error = shallowRef<string | null>(null);
  /** True if the user has edited the rules since the answer. */
  const isOutdated = computed(
    () =>
      answer.value?.protocol !== typed.protocol ||
      JSON.stringify(answer.value.rules) !== JSON.stringify(typed.changed),
  );
  let unsubscribe: (() => void) | undefined;

  function cancel(): void {
    unsubscribe?.();
    unsubscribe = undefined;
    progress.value = null;
  }

  function start(): void {
    cancel();
    if (typed.mistaken !== undefined) return typed.setExpanded(typed.mistaken, true);
    const question = { protocol: typed.protocol, rules: { ...typed.changed } };
    error.value = null;
    progress.value = { tried: { walks: 0, scenarios: 0, schedules: 0 }, share: 0 };
    unsubscribe = bridge.subscribe(
      'searchRules',
      question,
      (snapshot) => {
        if ('progress' in snapshot) progress.value = snapshot.progress;
        else finish({ ...snapshot.answer, ...question });
      },
      (reason) => {
        cancel();
        error.value = reason;
      },
    );
  }

  function finish(answered: AnsweredRules): void {
    cancel();
    answer.value = answered;
    if (view.name !== 'change-a-rule')
      announcer.announce(`${answered.harm?.headline ?? NO_HARM_HEADLINE}. See Learn, Change a rule.`);
  }

  /** Shows the page with this rule, and tries to break it. */
  function tryVariant(variant: RuleVariant): void {
    typed.change(variant);
    view.show('change-a-rule');
    start();
  }

  return { answer, progress, error, isOutdated, start, cancel, tryVariant };
});
