<script setup lang="ts">
import { computed, onUnmounted, ref } from 'vue';
import { defineCommands } from '../../../commands/registry.ts';
import CommandButton from '../../../components/CommandButton.vue';
import ErrorMessage from '../../../components/ErrorMessage.vue';
import { useActionWithError } from '../../../stores/attempt.ts';
import { useBridge } from '../../../stores/bridge.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useRunLibraryStore } from '../../runs/library-store.ts';
import { useExercisesStore } from '../../exercises/exercises-store.ts';
import type { AutosavedDocument } from '../autosave.ts';
import type { LiveStatus } from '../live-status.ts';
import type { TextEdit } from '../text-edit.ts';
import CheckResult from './CheckResult.vue';
import { useExerciseCheck } from './exercise-check.ts';
import { insertQuiz, type NewQuiz } from './insert-quiz.ts';
import QuestionDialog from './QuestionDialog.vue';

/** What a student sees of the edited exercise, and the commands that test it. */
const props = defineProps<{ file: AutosavedDocument; status: LiveStatus; text: string }>();
const emit = defineEmits<{ edit: [edit: TextEdit] }>();
const bridge = useBridge();
const run = useRunStore();
const library = useRunLibraryStore();
const exercises = useExercisesStore();
const check = useExerciseCheck(() => props.text);
const { error, attempt } = useActionWithError();
const { latest, lastValid } = props.status;
const isAsking = ref(false);
const isStarting = ref(false);

const outline = computed(() => lastValid.value?.outline);
const canAddQuestion = computed(
  () => !props.file.id.value.isBuiltIn && outline.value?.questions.every(({ isFinal }) => !isFinal) === true,
);
const isValid = (): true | string => !latest.value?.problem || 'the file has an error.';

async function tryAsStudent(): Promise<void> {
  check.cancel();
  isStarting.value = true;
  await attempt(async () => {
    if (!(await props.file.save())) return;
    // `begin` stops an open attempt, but no other run.
    const isAttemptOpen = run.live && exercises.attempt !== null;
    if (library.running && !isAttemptOpen) await bridge.call('stopRun', { runId: library.running.runId });
    const { name, isBuiltIn } = props.file.id.value;
    await exercises.begin(name, false, !isBuiltIn);
    error.value = exercises.error;
  });
  isStarting.value = false;
}

function addQuestion(quiz: NewQuiz): void {
  isAsking.value = false;
  emit('edit', insertQuiz(props.text, quiz));
}

const commands = [
  { id: 'editor.check', title: 'Check this exercise', when: isValid, run: check.start },
  {
    id: 'editor.cancel-check',
    title: 'Cancel the check',
    when: () => check.isRunning.value,
    run: check.cancel,
  },
  {
    id: 'editor.try',
    title: 'Try this exercise as a student',
    when: () => (isStarting.value ? 'the cluster is being prepared.' : isValid()),
    run: tryAsStudent,
  },
  {
    id: 'editor.add-question',
    title: 'Add a question to this exercise…',
    when: () => canAddQuestion.value && isValid(),
    run: () => (isAsking.value = true),
  },
];
onUnmounted(defineCommands(commands.map((command) => ({ ...command, group: 'Window', keys: [] }))));
</script>

<template>
  <div v-if="outline" class="flex min-h-full flex-col gap-4">
    <div>
      <p class="text-t2">What the student sees{{ latest?.problem ? ', in the last valid version' : '' }}</p>
      <h2 class="text-[1.1875rem] leading-6.5 font-bold tracking-tight">{{ lastValid?.title }}</h2>
      <p>{{ outline.summary }}</p>
    </div>
    <div>
      <h3 class="heading mb-1">Steps</h3>
      <ol class="grid list-decimal gap-1.5 pl-6">
        <li v-for="(step, at) in outline.objectives" :key="at">
          {{ step.text }} <span v-if="step.bonus" class="badge">bonus</span>
        </li>
      </ol>
    </div>
    <div>
      <h3 class="heading mb-1">After solving it</h3>
      <p class="font-medium">{{ outline.goal }}</p>
      <p>{{ outline.explain }}</p>
    </div>
    <div v-for="(question, at) in outline.questions" :key="at">
      <h3 class="heading mb-1">{{ question.isFinal ? 'Final question' : 'Question during the exercise' }}</h3>
      <p>{{ question.ask }}</p>
      <ul class="mt-1 grid list-disc gap-1 pl-6">
        <li v-for="(choice, place) in question.choices" :key="place">
          {{ choice.say }} <span v-if="choice.right" class="badge">correct</span>
        </li>
      </ul>
    </div>
    <div class="sticky -bottom-5 -mx-7 mt-auto -mb-5 grid gap-2 border-t border-line bg-s0 px-7 py-2.5">
      <CheckResult :check="check" />
      <ErrorMessage v-if="error" :text="error" />
      <p v-else-if="library.running && !isStarting" class="text-t2">
        Trying the exercise stops and saves the running cluster.
      </p>
      <div class="flex flex-wrap gap-2">
        <CommandButton v-if="canAddQuestion" command="editor.add-question">Add a question</CommandButton>
        <CommandButton
          :command="check.isRunning.value ? 'editor.cancel-check' : 'editor.check'"
          class="ml-auto"
        >
          {{ check.isRunning.value ? 'Cancel' : 'Check' }}
        </CommandButton>
        <CommandButton command="editor.try" class="button-primary">{{
          isStarting ? 'Preparing…' : 'Try as a student'
        }}</CommandButton>
      </div>
    </div>
    <QuestionDialog :open="isAsking" @add="addQuestion" @close="isAsking = false" />
  </div>
  <p v-else class="text-t2">The exercise appears here when the file is valid.</p>
</template>
