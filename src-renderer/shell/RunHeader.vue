<script setup lang="ts">
import { computed } from 'vue';
import { formatSystem } from '../../src-main/api/index.ts';
import { formatSelectedRange } from '../../src-main/explain/ranges/describe-ranges.ts';
import { HAS_LAB } from '../bridge/replay.ts';
import CommandButton from '../components/CommandButton.vue';
import { useClusterControlStore } from '../stores/control.ts';
import { useRunStore } from '../stores/run.ts';
import { useViewStore } from '../stores/view.ts';
import ReplayPageButtons from './ReplayPageButtons.vue';
import RunBadge from './RunBadge.vue';
import RunMoreMenu from './RunMoreMenu.vue';
import RunTabs from './RunTabs.vue';
import RunTitle from './RunTitle.vue';
import VerificationBadge from './VerificationBadge.vue';

/** The title, status, tabs and actions of the open run. In a narrow window, the tabs get a row of their own. */
const run = useRunStore();
const control = useClusterControlStore();
const view = useViewStore();
const isLesson = computed(() => view.isGuided || view.lessonTabs !== null);
</script>

<template>
  <header class="@container shrink-0 border-b border-line bg-s1" aria-label="Run">
    <div class="flex items-center gap-x-3 pr-2 pl-4" :class="!isLesson && '@max-[50rem]:flex-wrap'">
      <div class="flex h-11 min-w-0 items-center gap-3" :class="!isLesson && '@max-[50rem]:flex-1'">
        <RunTitle />
        <span
          v-if="run.system"
          class="max-w-40 shrink-0 truncate text-t3"
          :title="`The ${run.isProgram ? 'program' : 'system'} that the nodes run`"
          data-testid="run-system"
          >{{ formatSystem(run.system) }}</span
        >
        <span
          v-if="run.info?.groups"
          class="badge shrink-0"
          :title="`Every view except Ranges shows ${formatSelectedRange(run.info.groups)}`"
          data-testid="run-range"
          >Range {{ run.info.groups.selected }}</span
        >
        <RunBadge v-if="HAS_LAB" />
        <VerificationBadge />
      </div>
      <RunTabs
        :class="
          !isLesson && '@max-[50rem]:order-last @max-[50rem]:-ml-3 @max-[50rem]:h-8 @max-[50rem]:w-full'
        "
      />
      <div class="ml-auto flex shrink-0 items-center gap-2">
        <template v-if="HAS_LAB && !isLesson">
          <CommandButton
            v-if="run.live"
            command="run.stop"
            label="Stop run"
            hide-key
            class="button-bare !px-3"
          >
            {{ control.stopping ? 'Stopping…' : 'Stop' }}
          </CommandButton>
          <CommandButton
            command="run.export"
            hide-key
            :class="['summary', 'what-if'].includes(view.name) && 'button-primary'"
          >
            Share
          </CommandButton>
        </template>
        <ReplayPageButtons v-if="!HAS_LAB" />
        <RunMoreMenu />
      </div>
    </div>
  </header>
</template>
