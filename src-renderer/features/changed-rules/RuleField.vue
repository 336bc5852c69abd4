<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed, ref, useId } from 'vue';
import {
  CHANGEABLE_RULES,
  findRuleMistake,
  formatList,
  type ChangeableRuleName,
} from '../../../src-main/api/index.ts';
import { RULE_QUESTIONS } from '../../../src-main/explain/changed-rules/rule-questions.ts';
import { capitalize } from '../../../src-main/explain/wording/format.ts';
import { runCommand } from '../../commands/registry.ts';
import DisclosureHeading from '../../components/DisclosureHeading.vue';
import { useTypedRulesStore } from './typed-rules-store.ts';

/** One rule as a question. When it is expanded, it shows the expression, its variables and ideas to try. */
const { name } = defineProps<{ name: ChangeableRuleName }>();
const typed = useTypedRulesStore();
const id = useId();
const rule = computed(() => ({ ...CHANGEABLE_RULES[name], ...RULE_QUESTIONS[name] }));
const expression = computed({
  get: () => typed.getExpression(name),
  // A pasted rule may have been wrapped.
  set: (text: string) => typed.setExpression(name, text.replaceAll('\n', ' ')),
});
const mistake = computed(() => findRuleMistake(name, expression.value));
const isExpanded = computed({
  get: () => typed.expanded.includes(name),
  set: (is: boolean) => typed.setExpanded(name, is),
});
const showsStandard = ref(false);

function tryIdea(idea: string): void {
  expression.value = idea;
  runCommand('rules.search');
}
</script>

<template>
  <li class="border-b border-line py-1.5" :data-rule="name">
    <DisclosureHeading v-model="isExpanded" :class="!isExpanded && '!font-normal'">
      <span class="text-left">
        {{ rule.question }}
        <span v-if="typed.isChanged(name)" class="font-normal text-violation">changed</span>
      </span>
    </DisclosureHeading>
    <div v-if="isExpanded" class="grid grid-cols-1 gap-2 pt-1 pb-2">
      <textarea
        v-model="expression"
        class="field mono block field-sizing-content !h-auto w-full resize-none !px-3 !py-2.5"
        rows="1"
        spellcheck="false"
        autocapitalize="off"
        :aria-label="rule.question"
        :aria-invalid="mistake !== undefined"
        :aria-describedby="id"
        @keydown.enter.prevent="runCommand('rules.search')"
      />
      <div :id="id" class="grid grid-cols-1 gap-2 wrap-anywhere">
        <p v-if="mistake" class="error-text !whitespace-normal" role="status">
          {{ capitalize(mistake.hint) }}.
          <span v-if="expression.trim() !== ''" class="block text-t2">
            At character {{ mistake.offset + 1 }}:
            <span class="mono"
              >{{ expression.slice(Math.max(0, mistake.offset - 24), mistake.offset)
              }}<mark class="rule-mark">{{ expression[mistake.offset] ?? '␣' }}</mark
              >{{ expression.slice(mistake.offset + 1, mistake.offset + 12) }}</span
            >
          </span>
        </p>
        <p v-else class="text-t2 select-text">
          You can use {{ formatList(rule.variables) }}. {{ rule.note }}
        </p>
      </div>
      <p v-if="showsStandard && typed.isChanged(name)" class="mono wrap-anywhere text-t2 select-text">
        {{ rule.standard }}
      </p>
      <div class="flex flex-wrap gap-x-4 gap-y-1">
        <DropdownMenuRoot>
          <DropdownMenuTrigger class="link flex items-center gap-0.5">
            Ideas to try <ChevronDown class="size-3.5" aria-hidden="true" />
          </DropdownMenuTrigger>
          <DropdownMenuPortal>
            <DropdownMenuContent class="menu" align="start" :side-offset="4">
              <DropdownMenuItem
                v-for="idea in rule.ideas"
                :key="idea.label"
                class="menu-item"
                @select="tryIdea(idea.expression)"
              >
                {{ idea.label }}
              </DropdownMenuItem>
            </DropdownMenuContent>
          </DropdownMenuPortal>
        </DropdownMenuRoot>
        <template v-if="typed.isChanged(name)">
          <button
            type="button"
            class="link"
            :aria-expanded="showsStandard"
            @click="showsStandard = !showsStandard"
          >
            {{ showsStandard ? 'Hide' : 'Show' }} the standard rule
          </button>
          <button type="button" class="link" @click="expression = rule.standard">Restore it</button>
        </template>
      </div>
    </div>
  </li>
</template>
