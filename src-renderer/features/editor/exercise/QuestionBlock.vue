<script setup lang="ts">
import { computed, nextTick, ref, useId } from 'vue';
import { addChoice, markRight, moveQuestion, removeItem, removeQuestion } from './exercise-edits.ts';
import InlineText from './InlineText.vue';
import { usePageContext } from './page-context.ts';
import PageAction from './PageAction.vue';
import PageBlock from './PageBlock.vue';
import { AT_END, type ExerciseWords, type QuestionWords } from './read-exercise-words.ts';

/** A question with its place and its choices. If the run decides the answer, only its words can be changed. */
const props = defineProps<{ question: QuestionWords; words: ExerciseWords }>();
const page = usePageContext();
const group = useId();
const CHOICES = { min: 2, max: 6 };

const wantsFeedback = ref(false);
const hasFeedback = computed(
  () => wantsFeedback.value || props.question.choices.some(({ why }) => why.text !== '' || !why.isOptional),
);
const isEditable = computed(() => !page.isReadOnly && !props.question.isDecidedByRun);

function describePlace(place: number): string {
  if (place === props.words.steps.length) return 'Asked after the last step';
  return place === AT_END
    ? 'Asked at the end, after the explanation'
    : `Asked before step ${place + 1} is shown`;
}

async function move(event: Event): Promise<void> {
  const select = event.target as HTMLSelectElement;
  page.change(moveQuestion(props.question, props.words.steps[Number(select.value)]));
  // An element loses the focus when it moves.
  await nextTick();
  select.focus();
}
</script>

<template>
  <PageBlock class="pl-8.5">
    <div class="border-l-3 border-line py-1 pl-3.5">
      <div class="flex items-center gap-4 text-body text-t2">
        <select
          v-if="isEditable && question.isMovable"
          class="-ml-1 mr-auto field-sizing-content h-6 cursor-pointer rounded-sm *:bg-s1 hover:bg-s2"
          :aria-label="`When ${question.name} is asked`"
          :value="question.place"
          @change="move"
        >
          <option v-for="place in [...words.steps.keys(), AT_END]" :key="place" :value="place">
            {{ describePlace(place) }}
          </option>
        </select>
        <span v-else class="mr-auto">
          {{ describePlace(question.place)
          }}{{ question.isDecidedByRun ? '. The student’s run decides which choice is correct.' : '' }}
        </span>
        <template v-if="isEditable">
          <PageAction v-if="!hasFeedback" @click="wantsFeedback = true">Add feedback</PageAction>
          <PageAction
            :aria-label="`Remove ${question.name}`"
            @click="page.change(removeQuestion(words, question))"
            >Remove</PageAction
          >
        </template>
      </div>
      <InlineText :field="question.ask" class="w-full" placeholder="Type the question" />
      <div class="flex items-start gap-x-5 text-sm/6" :class="hasFeedback ? 'flex-col' : 'flex-wrap'">
        <div v-for="({ path, say, why }, at) in question.choices" :key="at" class="flex items-start gap-2.5">
          <input
            v-if="isEditable"
            type="radio"
            class="mt-1.25 size-3.5 shrink-0 cursor-pointer accent-(--ok)"
            title="Mark as the correct choice"
            :name="group"
            :checked="at === question.right"
            :aria-label="`${say.label} is correct`"
            @change="page.change(markRight(question, at))"
          />
          <span
            v-else-if="at === question.right"
            role="img"
            aria-label="Correct"
            class="w-3.5 shrink-0 text-ok"
            >✓</span
          >
          <span v-else aria-hidden="true" class="w-3.5 shrink-0 text-t2">○</span>
          <div class="flex min-w-0 flex-col *:max-w-none">
            <InlineText
              :field="say"
              :class="at === question.right && 'font-semibold text-ok'"
              :placeholder="at === question.right ? 'The correct choice' : 'Another choice'"
            />
            <InlineText
              v-if="hasFeedback"
              :field="why"
              class="text-body/6 text-t2"
              placeholder="Why is this right or wrong?"
              @focus="wantsFeedback = true"
            />
          </div>
          <PageAction
            v-if="isEditable && at !== question.right && question.choices.length > CHOICES.min"
            class="-mr-4 -ml-1 w-6"
            title="Remove this choice"
            :aria-label="`Remove ${say.label.toLowerCase()}`"
            @click="page.change(removeItem(path, question.choices.length))"
            >×</PageAction
          >
        </div>
        <PageAction
          v-if="isEditable && question.choices.length < CHOICES.max"
          @click="page.change(addChoice(question))"
          >Add a choice</PageAction
        >
      </div>
    </div>
  </PageBlock>
</template>
