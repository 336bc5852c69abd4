<script setup lang="ts">
import { computed } from 'vue';
import { getProtocolName, PROTOCOL_IDS } from '../../src-main/api/index.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import CommandButton from '../components/CommandButton.vue';
import ErrorMessage from '../components/ErrorMessage.vue';
import LearnPage from '../components/LearnPage.vue';
import { useRuleSearchStore } from '../features/changed-rules/rule-search-store.ts';
import RuleAnswer from '../features/changed-rules/RuleAnswer.vue';
import RuleField from '../features/changed-rules/RuleField.vue';
import RuleProgress from '../features/changed-rules/RuleProgress.vue';
import { useTypedRulesStore } from '../features/changed-rules/typed-rules-store.ts';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import RunningNote from '../features/runs/RunningNote.vue';

/** The page of Learn on which the user types a rule of a protocol, and the lab tries to break it. */
const typed = useTypedRulesStore();
const search = useRuleSearchStore();
const library = useRunLibraryStore();

const PROTOCOLS = PROTOCOL_IDS.map((value) => ({ value, label: getProtocolName(value) }));
const EXAMPLES = {
  raft: {
    name: 'vote',
    expression: 'candidate.lastTerm >= voter.lastTerm',
    text: 'voters compared only the last terms',
  },
  paxos: { name: 'accept', expression: 'true', text: 'acceptors ignored their promises' },
} as const;
const example = computed(() => EXAMPLES[typed.protocol === 'raft' ? 'raft' : 'paxos']);
</script>

<template>
  <LearnPage>
    <h1 class="sr-only">Change a rule</h1>
    <div
      class="grid items-start gap-x-8 gap-y-6 [font-variant-ligatures:none] @3xl:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]"
    >
      <div class="grid grid-cols-1 justify-items-start gap-3">
        <ChoiceRow v-model="typed.protocol" label="Protocol" bare :choices="PROTOCOLS" />
        <ul class="w-full" aria-label="Rules">
          <RuleField v-for="name in typed.names" :key="name" :name="name" />
        </ul>
        <CommandButton command="rules.search">Try to break it</CommandButton>
      </div>
      <div class="grid grid-cols-1 gap-3">
        <RunningNote />
        <ErrorMessage
          v-if="search.error ?? library.error"
          class="error-text"
          :text="search.error ?? library.error?.text ?? ''"
        />
        <RuleProgress v-if="search.progress" :progress="search.progress" />
        <RuleAnswer v-else-if="search.answer" :answer="search.answer" :is-outdated="search.isOutdated" />
        <div v-else class="grid grid-cols-1 justify-items-start gap-3 text-[0.875rem]/5.5">
          <h2 class="text-[1.5rem]/8 font-bold tracking-tight">What if {{ example.text }}?</h2>
          <p class="-mt-2 text-t2">
            Type your own version of a rule, and press Enter. The lab looks for a short run in which it loses
            a write, elects two leaders or stops all progress.
          </p>
          <button
            type="button"
            class="button button-primary"
            @click="search.tryVariant({ ...example, protocol: typed.protocol })"
          >
            Try this example
          </button>
        </div>
      </div>
    </div>
  </LearnPage>
</template>
