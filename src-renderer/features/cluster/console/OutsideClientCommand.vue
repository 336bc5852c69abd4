<script setup lang="ts">
import { computed } from 'vue';
import { toOutsideEntryTarget } from '../../../../src-main/explain/following/follow-target.ts';
import { describeClientAccess } from '../../../../src-main/explain/wording/client-command.ts';
import CopyButton from '../../../components/CopyButton.vue';
import { useRunStore } from '../../../stores/run.ts';
import { useFollowedItemStore } from '../../following/following-store.ts';
import { useViewStore } from '../../../stores/view.ts';

/** Offers a command for the live system's own client, and links to the latest request that such a client sent. */
const run = useRunStore();
const following = useFollowedItemStore();
const view = useViewStore();

const command = computed(() => {
  const running = run.snapshot?.state.nodes.filter(({ status }) => status === 'running') ?? [];
  return run.system && describeClientAccess(run.system.id, running)?.command;
});
const latest = computed(() => run.snapshot?.notable.findLast(({ event }) => toOutsideEntryTarget(event)));

function follow(): void {
  const target = latest.value && toOutsideEntryTarget(latest.value.event);
  if (!target) return;
  void following.follow(target);
  view.show('timeline');
}
</script>

<template>
  <div
    v-if="command"
    class="mx-4 flex items-center gap-4 border-b border-line leading-5"
    role="group"
    aria-label="Your own client"
  >
    <div class="flex min-w-0 flex-1 items-center gap-2">
      <span class="shrink-0 text-t2">In a terminal</span>
      <code class="mono min-w-0 truncate select-all [font-variant-ligatures:none]" :title="command">{{
        command
      }}</code>
      <CopyButton
        :text="command"
        what="the command"
        class="button-bare !min-h-6 !px-1.5 text-t2"
        aria-label="Copy the command"
      />
    </div>
    <p v-if="latest" class="mono flex max-w-1/2 gap-1.5">
      <span class="min-w-0 truncate text-t2" :title="latest.text">{{ latest.text }}</span>
      <button
        type="button"
        class="shrink-0 cursor-pointer text-accent underline hover:text-t1"
        @click="follow"
      >
        follow this entry
      </button>
    </p>
  </div>
</template>
