<script setup lang="ts">
import { computed } from 'vue';
import { formatDuration } from '../../../src-main/api/index.ts';
import { formatShortcut } from '../../commands/keys.ts';
import { getCommandShortcut, runCommand } from '../../commands/registry.ts';
import DisclosureHeading from '../../components/DisclosureHeading.vue';
import InspectorSection from '../../components/InspectorSection.vue';
import { usePanel } from '../../stores/panels.ts';
import { useRunStore } from '../../stores/run.ts';
import { capitalize, formatCount } from '../../../src-main/explain/wording/format.ts';
import EntryOutcomes from './EntryOutcomes.vue';
import { useFollowedItemStore } from './following-store.ts';
import MissingSteps from './MissingSteps.vue';
import StepList from './StepList.vue';
import WriteWaterfall from './WriteWaterfall.vue';

/**
 * Shows the history of the followed message, log entry or operation step by step, with the time between steps
 * and any expected steps that never happened. A write starts with its waterfall.
 */
const following = useFollowedItemStore();
const run = useRunStore();
const followed = computed(() => following.followed);
const showsSteps = usePanel('following.steps');
/** The missing steps of a log entry are listed below that entry instead. */
const ownMissing = computed(() => {
  const { fates = [], missing = [] } = followed.value ?? {};
  const ofEntries = new Set(fates.flatMap((fate) => fate.missing.map(({ text }) => text)));
  return missing.filter(({ text }) => !ofEntries.has(text));
});
const whole = computed(() => {
  // Compaction happens much later, so it does not count towards the total time.
  const moments = (followed.value?.moments ?? []).filter(({ label }) => label !== 'compacted');
  const [first, last] = [moments[0], moments.at(-1)];
  return first && last && last.atNs > first.atNs ? formatDuration(last.atNs - first.atNs) : null;
});
const pinKey = computed(() => getCommandShortcut('follow.pin'));
</script>

<template>
  <InspectorSection v-if="following.target" title="Following">
    <template #aside>
      <button type="button" class="link" :title="pinKey && formatShortcut(pinKey)" @click="following.stop()">
        Stop following
      </button>
    </template>
    <p v-if="following.error" class="text-fault">{{ following.error }}</p>
    <template v-if="followed">
      <div class="mb-1" data-testid="followed">
        <h3 class="text-title font-semibold wrap-anywhere">{{ followed.title }}</h3>
      </div>
      <p class="mb-1.5 flex flex-wrap gap-x-3 text-t2">
        <span v-if="followed.note" class="mono wrap-anywhere">{{ followed.note }}</span>
        <span v-if="whole && !followed.waterfall">last step after {{ whole }}</span>
      </p>
      <template v-if="followed.waterfall">
        <p class="mb-1 font-semibold">{{ followed.waterfall.sentence }}</p>
        <WriteWaterfall class="mb-3" :rows="followed.waterfall.rows" />
      </template>
      <p
        v-if="followed.outcome"
        class="mb-1.5"
        :class="!followed.waterfall && 'font-semibold'"
        data-testid="outcome"
      >
        {{ followed.outcome }}
      </p>
      <MissingSteps class="mb-1.5" :steps="ownMissing" />
      <EntryOutcomes v-if="followed.fates.length > 0" :fates="followed.fates" />
      <div v-if="followed.operation || followed.others.length > 0" class="mb-2 flex flex-wrap gap-2">
        <button
          v-if="followed.operation"
          type="button"
          class="button"
          @click="following.follow({ kind: 'operation', id: followed.operation })"
        >
          Follow the client operation
        </button>
        <button
          v-for="other in followed.others"
          :key="other.term"
          type="button"
          class="button"
          title="Another entry that a node held at the same position"
          @click="following.follow({ kind: 'entry', ...other })"
        >
          {{ capitalize(run.words.entry) }} {{ formatCount(other.index) }} of
          {{ run.words.named(other.term) }}
        </button>
      </div>
      <section>
        <DisclosureHeading v-if="followed.waterfall" v-model="showsSteps">Steps</DisclosureHeading>
        <template v-if="showsSteps || !followed.waterfall">
          <StepList :steps="followed.moments" :position="following.position" @choose="following.goTo" />
          <div class="mt-1.5 flex flex-wrap gap-2">
            <button type="button" class="button" data-repeats @click="runCommand('follow.previous')">
              Previous step
            </button>
            <button type="button" class="button" data-repeats @click="runCommand('follow.next')">
              Next step
            </button>
          </div>
        </template>
      </section>
    </template>
    <p v-else-if="!following.error" class="text-t3">Loading…</p>
  </InspectorSection>
</template>
