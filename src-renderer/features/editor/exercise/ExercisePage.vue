<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { computed, nextTick, onUnmounted, ref, useTemplateRef } from 'vue';
import { editYaml, type YamlEdit } from '../../../../src-main/api/edit-yaml.ts';
import type { MethodParams } from '../../../../src-main/api/index.ts';
import { formatError } from '../../../../src-main/explain/wording/format.ts';
import { defineCommands } from '../../../commands/registry.ts';
import CommandButton from '../../../components/CommandButton.vue';
import { useBridge } from '../../../stores/bridge.ts';
import type { ExerciseEditor } from './exercise-editor.ts';
import { addQuestion } from './exercise-edits.ts';
import HintList from './HintList.vue';
import InlineText from './InlineText.vue';
import NextStepMenu from './NextStepMenu.vue';
import { providePageContext } from './page-context.ts';
import { usePageKeys } from './page-keys.ts';
import PageAction from './PageAction.vue';
import PageBlock from './PageBlock.vue';
import QuestionBlock from './QuestionBlock.vue';
import type { ExerciseWords } from './read-exercise-words.ts';
import StepBlock from './StepBlock.vue';

/** The exercise as the student reads it, edited in place. */
const props = defineProps<{
  editor: ExerciseEditor;
  words: ExerciseWords;
  text: string;
  isReadOnly: boolean;
}>();
const emit = defineEmits<{ replace: [text: string, isTyped: boolean] }>();
const { outline, problem, error } = props.editor;
const bridge = useBridge();
const root = useTemplateRef('root');
const isMenuOpen = ref(false);
const isChangingSteps = ref(false);

const blocks = computed(() =>
  [
    ...props.words.questions.map((question) => ({
      key: question.path.join(),
      place: question.place,
      question,
    })),
    ...props.words.steps.map((step, place) => ({ key: step.path.join(), place, step })),
  ].sort((a, b) => a.place - b.place),
);

function apply(edits: readonly YamlEdit[], isTyped: boolean): void {
  error.value = null;
  try {
    emit('replace', editYaml(props.text, edits), isTyped);
  } catch (cause) {
    error.value = formatError(cause);
  }
}

async function focusAddedField(work: () => unknown): Promise<void> {
  const listFields = (): HTMLElement[] => [
    ...(root.value?.querySelectorAll<HTMLElement>('[data-field]') ?? []),
  ];
  const before = new Set(listFields());
  await work();
  await nextTick();
  listFields()
    .find((field) => !before.has(field))
    ?.focus();
}

function change(edits: readonly YamlEdit[]): void {
  void focusAddedField(() => apply(edits, false));
}

async function changeSteps(stepChange: MethodParams<'changeExerciseSteps'>['change']): Promise<void> {
  const { text } = props;
  error.value = null;
  isChangingSteps.value = true;
  try {
    const changed = await bridge.call('changeExerciseSteps', { text, change: stepChange });
    if (props.text === text) emit('replace', changed.text, false);
    else error.value = 'The steps were not changed, because the file changed in the meantime. Try again.';
  } catch (cause) {
    error.value = formatError(cause);
  }
  isChangingSteps.value = false;
}

providePageContext({ isReadOnly: props.isReadOnly, type: (edits) => apply(edits, true), change });
usePageKeys();
const commands = [
  { id: 'editor.add-step', title: 'Add a step…', run: () => (isMenuOpen.value = true) },
  {
    id: 'editor.add-question',
    title: 'Add a question to this exercise',
    run: () => change(addQuestion(props.words)),
  },
];
const when = (): boolean => !props.isReadOnly && !isChangingSteps.value;
onUnmounted(defineCommands(commands.map((command) => ({ ...command, when, group: 'Window', keys: [] }))));
</script>

<template>
  <section
    ref="root"
    class="relative min-h-0 flex-1 overflow-y-auto px-6 pt-5 pb-16 text-[0.9375rem]/6 wrap-anywhere select-text"
    aria-label="Exercise"
    tabindex="0"
  >
    <div class="mx-auto max-w-190" :inert="isChangingSteps">
      <PageBlock class="-ml-3 mb-2">
        <h2 class="text-[1.625rem]/9 font-bold tracking-tight">
          <InlineText :field="words.title" class="w-full" />
        </h2>
        <InlineText :field="words.summary" class="w-full text-t2" placeholder="What will the student do?" />
        <p class="text-body/6 text-t2">
          {{ words.setting }} {{ isReadOnly ? '' : 'Click any text of the exercise to change it.' }}
        </p>
      </PageBlock>
      <template v-for="block in blocks" :key="block.key">
        <QuestionBlock v-if="'question' in block" :question="block.question" :words="words" />
        <StepBlock
          v-else
          :step="block.step"
          :number="block.place + 1"
          :completion="outline?.completions[block.place]"
        >
          <template v-if="outline && !problem && !isReadOnly">
            <NextStepMenu
              v-if="block.step === words.steps.at(-1) && outline.stepChanges.replacements.length > 0"
              :choices="outline.stepChanges.replacements"
              :obstacle="null"
              @add="changeSteps({ ...$event, replacesLast: true })"
            >
              <PageAction :aria-label="`Replace step ${block.place + 1}`">Replace</PageAction>
            </NextStepMenu>
            <PageAction
              v-if="outline.stepChanges.whyNotRemove === null"
              :aria-label="`Remove step ${block.place + 1}`"
              @click="changeSteps({ remove: block.step.id })"
              >Remove</PageAction
            >
          </template>
        </StepBlock>
      </template>
      <div v-if="!isReadOnly" class="mt-2 flex flex-wrap items-center gap-3 pl-8.5 text-body">
        <NextStepMenu
          v-model:open="isMenuOpen"
          :choices="outline?.stepChanges.addable ?? []"
          :obstacle="problem ?? outline?.stepChanges.whyNotAdd ?? null"
          @add="focusAddedField(() => changeSteps($event))"
        >
          <button type="button" class="button">
            Add a step <ChevronDown class="size-3.5" aria-hidden="true" />
          </button>
        </NextStepMenu>
        <CommandButton command="editor.add-question">Add a question</CommandButton>
        <span v-if="isChangingSteps" class="text-t2">Simulating the changed steps…</span>
      </div>
      <details v-if="outline?.draftNotes.length" class="mt-3 pl-8.5 text-body text-t2">
        <summary class="w-fit cursor-pointer">The draft differs from your run</summary>
        <p v-for="(note, at) in outline.draftNotes" :key="at" class="mt-1">{{ note }}</p>
      </details>
      <PageBlock class="mt-4 -ml-3">
        <h3 class="text-title/7 font-bold">After solving it</h3>
        <InlineText :field="words.explain" class="w-full text-t2" />
        <p class="mt-1 flex gap-2 text-body/6 text-t2">
          <span class="shrink-0">Further reading:</span><InlineText :field="words.source" class="flex-1" />
        </p>
        <p class="flex gap-2 text-body/6 text-t2">
          <span class="shrink-0">Main point, in the course list:</span
          ><InlineText :field="words.goal" class="flex-1" />
        </p>
      </PageBlock>
      <PageBlock v-if="words.hints.length > 0" class="mt-2 -ml-3">
        <h3 class="text-title/7 font-bold">Hints for every step</h3>
        <HintList :hints="words.hints" />
      </PageBlock>
      <CommandButton v-if="!isReadOnly" command="editor.pack" class="mt-4 text-body"
        >Make a pack…</CommandButton
      >
    </div>
  </section>
</template>
