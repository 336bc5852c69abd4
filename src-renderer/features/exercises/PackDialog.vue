<script setup lang="ts">
import { ArrowDown, ArrowUp } from '@lucide/vue';
import { computed, nextTick, onUnmounted, ref, watch } from 'vue';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { downloadFile } from '../../bridge/download.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useDocumentsStore } from '../../stores/documents.ts';
import { useSessionState } from '../../stores/place/session-state.ts';
import { useCourseStore } from './course-store.ts';
import { findExerciseProblem } from './pack-check.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** Makes a pack: the teacher ticks exercises, orders them, and saves one file. */
const bridge = useBridge();
const course = useCourseStore();
const announcer = useAnnouncer();
const { error, attempt } = useActionWithError();
const documents = useDocumentsStore();
// The form is kept while the teacher repairs an exercise in the editor.
const title = useSessionState('pack-title', 'My workshop');
const showAfterMinutes = useSessionState('pack-show-after', 0);
const names = useSessionState<string[]>('pack-exercises', []);
/** Identifies the open pack that the form was last filled from. */
const copiedFrom = useSessionState('pack-source', '');
const isSaving = ref(false);
/** The title of the exercise that is being checked. */
const checking = ref<string | null>(null);
const failed = ref<{ name: string; title: string; problem: string }[]>([]);
let check: AbortController | undefined;

const delays = computed(() =>
  [...new Set([0, 2, 5, 10, 15, 30, 60, showAfterMinutes.value])].sort((a, b) => a - b),
);

const MOVES = [
  { by: -1, word: 'up', icon: ArrowUp },
  { by: 1, word: 'down', icon: ArrowDown },
] as const;

const offered = computed(() => [
  ...course.mine.map(({ name, exercise }) => ({
    name,
    title: exercise?.title ?? name,
    group: 'My exercises',
    minutes: exercise?.minutes ?? 0,
    isValid: exercise !== null,
  })),
  ...(course.course?.builtIn ?? []).map((one) => ({ ...one, isValid: true })),
]);
const chosen = computed(() =>
  names.value.flatMap((name) => offered.value.find((one) => one.name === name) ?? []),
);
const minutes = computed(() => chosen.value.reduce((sum, one) => sum + one.minutes, 0));

watch(
  () => course.packRequest,
  (request) => {
    if (request === null) return;
    copyOpenPack();
    const own = offered.value.find(({ name, isValid }) => isValid && name === request.include);
    if (own !== undefined && !names.value.includes(own.name)) names.value.push(own.name);
  },
  { immediate: true },
);

watch(() => names.value.toSorted().join(), resetCheck);
onUnmounted(close);

function resetCheck(): void {
  check?.abort();
  checking.value = null;
  failed.value = [];
}

function close(): void {
  resetCheck();
  course.packRequest = null;
}

/** Starts from the open pack, so that a teacher can revise it. An own exercise may have been edited since. */
function copyOpenPack(): void {
  if (!course.course || !course.isPackOpen) return;
  const source = JSON.stringify([course.course.title, course.exercises.map(({ name }) => name)]);
  if (source === copiedFrom.value && names.value.length > 0) return;
  copiedFrom.value = source;
  title.value = course.course.title;
  showAfterMinutes.value = Math.ceil(course.course.showAfterMs / 60_000);
  const valid = offered.value.filter(({ isValid }) => isValid).map(({ name }) => name);
  const found = course.exercises.flatMap(
    ({ name: id }) => [id, id.replace(/-[0-9a-f]{8}$/, '')].find((name) => valid.includes(name)) ?? [],
  );
  names.value = [...new Set(found)];
}

async function move(from: number, by: number, { currentTarget }: Event): Promise<void> {
  const order = [...chosen.value];
  const [moved, other] = [order[from], order[from + by]];
  if (moved === undefined || other === undefined) return;
  [order[from], order[from + by]] = [other, moved];
  names.value = order.map(({ name }) => name);
  announcer.announce(`${moved.title} is now number ${from + by + 1}.`, 'screen-readers');
  // An element loses the focus when it moves in the document.
  await nextTick();
  (currentTarget as HTMLElement).focus();
}

async function checkAndSave(): Promise<void> {
  resetCheck();
  check = new AbortController();
  const { signal } = check;
  const isChecked = await attempt(async () => {
    for (const one of chosen.value.filter(({ name }) => course.mine.some((own) => own.name === name))) {
      checking.value = one.title;
      const problem = await findExerciseProblem(bridge, one.name, signal);
      if (signal.aborted) return;
      if (problem !== null) failed.value.push({ ...one, problem });
    }
  });
  if (signal.aborted) return;
  checking.value = null;
  if (isChecked && failed.value.length === 0) await save();
}

async function save(): Promise<void> {
  resetCheck();
  isSaving.value = true;
  await attempt(async () => {
    const { file, text } = await bridge.call('makePack', {
      title: title.value,
      showAfterMinutes: showAfterMinutes.value,
      exercises: chosen.value.map(({ name }) => name),
    });
    downloadFile(file, new Blob([text], { type: 'application/yaml' }));
    announcer.announce(`Give ${file} to your students.`);
    close();
  });
  isSaving.value = false;
}
</script>

<template>
  <ModalDialog
    :open="course.packRequest !== null"
    title="Make a pack"
    class="top-[6vh] max-h-[90vh] w-[min(50rem,94vw)] overflow-y-auto"
    @close="close"
  >
    <template #description>A pack is one file for your students. Tick the exercises to include.</template>
    <form class="grid gap-3" @submit.prevent="checkAndSave">
      <label class="flex items-center gap-2">
        Title
        <input v-model.trim="title" class="field flex-1" maxlength="80" required />
      </label>
      <div class="grid h-[48vh] grid-cols-2 gap-4 border-y border-line">
        <div class="overflow-y-auto px-1 pb-2" role="group" aria-label="Available exercises">
          <template v-for="(one, at) in offered" :key="one.name">
            <h3 v-if="one.group !== offered[at - 1]?.group" class="mt-2 font-semibold">{{ one.group }}</h3>
            <label class="flex items-center gap-2 py-1">
              <input
                v-model="names"
                type="checkbox"
                :value="one.name"
                :disabled="!one.isValid && !names.includes(one.name)"
              />
              <span class="min-w-0 flex-1 wrap-anywhere">{{ one.title }}</span>
              <span class="text-t2">{{ one.isValid ? `${one.minutes} min` : 'has an error' }}</span>
            </label>
          </template>
        </div>
        <div class="overflow-y-auto px-1 py-2">
          <p v-if="chosen.length === 0" class="text-t2">
            Tick exercises to list them here, then put them in order.
          </p>
          <h3 v-else class="font-semibold">{{ pluralize(chosen.length, 'exercise') }}, {{ minutes }} min</h3>
          <ol aria-label="Order of the exercises">
            <li v-for="(one, at) in chosen" :key="one.name" class="flex items-center gap-1">
              <span class="mono w-5 text-t2">{{ at + 1 }}</span>
              <span class="min-w-0 flex-1 wrap-anywhere">{{ one.title }}</span>
              <button
                v-for="{ by, word, icon } in MOVES"
                :key="word"
                type="button"
                class="button button-bare px-1.5"
                :aria-label="`Move ${one.title} ${word}`"
                :aria-disabled="chosen[at + by] === undefined || undefined"
                data-repeats
                @click="move(at, by, $event)"
              >
                <component :is="icon" class="size-4" aria-hidden="true" />
              </button>
            </li>
          </ol>
        </div>
      </div>
      <p
        v-for="one in failed"
        :key="one.name"
        role="alert"
        class="border-l-2 border-fault pl-3 wrap-anywhere"
      >
        <b class="font-semibold">“{{ one.title }}” did not pass its check.</b>
        {{ one.problem }}
        <button
          type="button"
          class="link"
          :aria-label="`Edit ${one.title}`"
          @click="documents.open({ kind: 'exercise', name: one.name, isBuiltIn: false })"
        >
          Edit
        </button>
      </p>
      <p v-if="checking" role="status" class="text-t2">Checking that students can solve “{{ checking }}”…</p>
      <ErrorMessage v-if="error" class="error-text" :text="error" />
      <div class="flex flex-wrap items-center gap-2">
        <label class="mr-auto flex items-center gap-2">
          Offer the solution
          <select v-model="showAfterMinutes" class="field">
            <option v-for="delay in delays" :key="delay" :value="delay">
              {{ delay === 0 ? 'after the hints' : `after the hints and ${delay} min` }}
            </option>
          </select>
        </label>
        <button v-if="checking || failed.length > 0" type="button" class="button" @click="save">
          {{ checking ? 'Save without checking' : 'Save anyway' }}
        </button>
        <button type="button" class="button" @click="close">Cancel</button>
        <button
          type="submit"
          class="button button-primary"
          :disabled="chosen.length === 0 || isSaving || checking !== null"
        >
          Save pack
        </button>
      </div>
    </form>
  </ModalDialog>
</template>
