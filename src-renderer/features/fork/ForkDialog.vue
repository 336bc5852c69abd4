<script setup lang="ts">
import { computed } from 'vue';
import { describeForkedRange, formatTimestamp } from '../../../src-main/api/index.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useForkStore } from './fork-store.ts';
import ForkChoices from './ForkChoices.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The fork dialog. It lists what a fork can and cannot restore, and afterwards shows the result. */
const fork = useForkStore();
const run = useRunStore();
const draft = computed(() => fork.draft);
const moment = computed(() => (draft.value ? formatTimestamp(draft.value.atNs, 3) : ''));

const restored = computed(() => {
  const it = draft.value;
  if (!it) return [];
  if (it.simulated) return ['Everything up to this point. The run is replayed event by event.'];
  const { term, vote, standsAgain } = run.words;
  const lines = [`Each node’s log, ${term}, ${vote}, snapshot and state, as stored on its disk.`];
  if (it.leader) lines.push(`${it.leader.id} ${standsAgain(it.leader.term)}.`);
  if (it.down.length > 0)
    lines.push(`${it.down.join(', ')} ${it.down.length === 1 ? 'stays' : 'stay'} down.`);
  if (it.paused.length > 0)
    lines.push(`${it.paused.join(', ')} ${it.paused.length === 1 ? 'is' : 'are'} paused.`);
  if (it.faults.length > 0) lines.push(`The active faults: ${it.faults.join('; ')}.`);
  return lines;
});
const lost = computed(() =>
  draft.value?.simulated
    ? []
    : [
        ...describeForkedRange(run.info ?? {}),
        `Messages in flight, running timers, and ${run.words.isLed ? 'the leader’s record of follower progress' : 'ballots in progress'}.`,
        'Pending client operations. No client waits for their responses.',
      ],
);
</script>

<template>
  <ModalDialog
    :open="draft !== null"
    title="Fork from here"
    class="top-[10vh] max-h-[84vh] w-[min(34rem,92vw)] overflow-y-auto"
    @close="fork.close()"
  >
    <template #description>
      A new run continues from <span class="mono">{{ moment }}</span> in “{{ draft?.title }}”. The original
      run is not changed.
      <template v-if="draft?.live">
        The original run is stopped first, because two clusters on one machine affect each other’s timing.
      </template>
    </template>
    <form v-if="draft" class="flex flex-col gap-3" @submit.prevent="fork.start()">
      <section>
        <h3 class="mb-1 text-t2">Restored</h3>
        <ul class="list-disc pl-5">
          <li v-for="line in restored" :key="line">{{ line }}</li>
        </ul>
      </section>
      <section v-if="lost.length > 0">
        <h3 class="mb-1 text-t2">Not restored</h3>
        <ul class="list-disc pl-5">
          <li v-for="line in lost" :key="line">{{ line }}</li>
        </ul>
      </section>
      <ForkChoices v-model="draft" />
      <ErrorMessage v-if="fork.error" class="error-text" :text="fork.error" />
      <div class="mt-1 flex items-center justify-end gap-2">
        <span class="mr-auto text-t2" role="status">
          {{ fork.busy ? (draft.simulated ? 'Replaying…' : 'Restoring disks and starting nodes…') : '' }}
        </span>
        <button type="button" class="button" @click="fork.close()">Cancel</button>
        <button
          type="submit"
          class="button button-primary"
          :aria-disabled="fork.busy || fork.problem !== null || undefined"
        >
          Fork
        </button>
      </div>
    </form>
  </ModalDialog>
  <ModalDialog
    :open="fork.answer !== null"
    title="Forked"
    class="top-[14vh] max-h-[80vh] w-[min(36rem,92vw)] overflow-y-auto"
    @close="fork.close()"
  >
    <template #description>
      <b v-if="fork.answer?.notRepeated.length" class="mb-2 block font-semibold text-fault">
        {{ fork.answer.notRepeated.join(' ') }}
      </b>
      <span>{{ fork.answer?.same }}</span>
    </template>
    <p v-if="fork.answer?.timedBecause" class="mb-3">{{ fork.answer.timedBecause }}</p>
    <p v-if="fork.answer?.replayMismatch" class="mb-3">{{ fork.answer.replayMismatch }}</p>
    <section v-if="fork.answer && fork.answer.notRestored.length > 0" class="mb-3">
      <h3 class="mb-1 text-t2">Could not be restored</h3>
      <ul class="list-disc space-y-1 pl-5">
        <li v-for="line in fork.answer.notRestored" :key="line">{{ line }}</li>
      </ul>
    </section>
    <div class="flex justify-end">
      <button type="button" class="button button-primary" @click="fork.close()">Continue</button>
    </div>
  </ModalDialog>
</template>
