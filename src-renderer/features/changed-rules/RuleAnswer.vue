<script setup lang="ts">
import { computed } from 'vue';
import {
  getProtocolName,
  listChangedRules,
  type EndState,
  type HarmStep,
} from '../../../src-main/api/index.ts';
import {
  describeMembershipHarm,
  describeNoHarm,
  NO_HARM_HEADLINE,
} from '../../../src-main/explain/changed-rules/describe-answer.ts';
import { RULE_QUESTIONS } from '../../../src-main/explain/changed-rules/rule-questions.ts';
import EndNodesTable from '../gallery/EndNodesTable.vue';
import { useQuestionsStore } from '../why/questions-store.ts';
import { RUN_LABELS } from './rule-player-store.ts';
import type { AnsweredRules } from './rule-search-store.ts';
import RuleActions from './RuleActions.vue';

/** The harm in one sentence, its steps and the ends of both runs. Without a harm, it says what was tried. */
const { answer } = defineProps<{ answer: AnsweredRules; isOutdated: boolean }>();
const questions = useQuestionsStore();
void questions.load();
const runs = computed(() =>
  (answer.harm ? [answer.harm.changed, answer.harm.standard] : []).map(({ end, outcome }) => ({
    outcome,
    end: end && showOnlyHarm(end),
  })),
);
const subject = computed(() =>
  listChangedRules(answer.rules)
    .map(([name, expression]) => `${name}: ${expression}`)
    .join('; '),
);
const related = computed(() => [
  ...new Set(
    listChangedRules(answer.rules).flatMap(([name]) => questions.find(RULE_QUESTIONS[name].why) ?? []),
  ),
]);

/** Keeps only the column that has two values, so that both tables fit side by side. The player shows the rest. */
function showOnlyHarm(end: EndState): EndState {
  const at = (answer.harm?.index ?? 0) - 1;
  const position = answer.harm?.changed.end?.positions[at];
  if (position === undefined) return end;
  return {
    ...end,
    positions: [position],
    nodes: end.nodes.map(({ id, cells }) => ({ id, state: '', cells: [cells[at] ?? null] })),
  };
}

/** Returns the text before, in and after the mark. */
function splitAtMark({ text, difference }: HarmStep): string[] {
  const at = difference === undefined ? -1 : text.indexOf(difference);
  return difference === undefined || at < 0
    ? [text]
    : [text.slice(0, at), difference, text.slice(at + difference.length)];
}
</script>

<template>
  <article class="grid grid-cols-1 gap-3 text-[0.875rem]/5.5 select-text" aria-label="Answer">
    <h2 class="text-[1.5rem]/8 font-bold tracking-tight" aria-live="polite">
      {{ answer.harm?.headline ?? NO_HARM_HEADLINE }}
    </h2>
    <p v-if="isOutdated" class="-mt-2 border-l-2 border-accent pl-2 wrap-anywhere">
      This answer is for {{ getProtocolName(answer.protocol) }} with
      <span :class="subject && 'mono'">{{ subject || 'its standard rules' }}</span>.
    </p>
    <p v-else class="-mt-2 text-t2">{{ answer.harm?.needs ?? describeNoHarm(answer.tried) }}</p>
    <p v-for="remark in answer.remarks" :key="remark" class="wrap-anywhere">{{ remark }}</p>
    <p v-if="answer.membershipHarm">{{ describeMembershipHarm(answer.membershipHarm) }}</p>
    <ol v-if="answer.harm?.changed.steps.length" class="grid list-decimal gap-1.5 pl-5 marker:font-bold">
      <li v-for="step in answer.harm.changed.steps" :key="step.endNs" class="pl-1">
        <template v-for="(part, at) in splitAtMark(step)" :key="at">
          <mark v-if="at === 1" class="rule-mark">{{ part }}</mark>
          <template v-else>{{ part }}</template>
        </template>
      </li>
    </ol>
    <RuleActions :can-watch="(answer.harm?.changed.steps.length ?? 0) > 0" />
    <div v-if="answer.harm" class="end-tables mt-2 flex flex-wrap gap-x-6 gap-y-4 text-body">
      <template v-for="({ end, outcome }, at) in runs" :key="at">
        <EndNodesTable
          v-if="end"
          :label="RUN_LABELS[at] ?? ''"
          :end="end"
          :other="runs[1 - at]?.end"
          class="min-w-56 flex-auto"
        />
        <section v-else class="min-w-56 flex-1">
          <h3 class="mb-1.5 text-[1rem] font-bold">{{ RUN_LABELS[at] }}</h3>
          <p :class="at === 0 && 'font-semibold text-violation'">{{ outcome }}</p>
        </section>
      </template>
    </div>
    <p v-for="{ name, title } in related" :key="name">
      <button type="button" class="link text-left" @click="questions.open(name)">{{ title }}</button>
    </p>
  </article>
</template>
