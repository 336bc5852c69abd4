<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { LINEARIZABILITY } from '../../../src-main/api/index.ts';
import type { Explanation } from '../../../src-main/api/index.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { formatMoment } from '../../wording/time.ts';
import { ruleName } from '../../wording/verdicts.ts';
import { useChecksStore } from './checks-store.ts';
import ContradictionFound from './ContradictionFound.vue';
import EvidenceRows from './EvidenceRows.vue';
import { useFindingOnTimeline } from './finding-on-timeline.ts';
import type { ListedFinding } from './known-checks.ts';

/** Lists the findings in time order, each with its evidence. */
const props = defineProps<{
  findings: readonly ListedFinding[];
  explanation: Explanation | null;
  asTable: boolean;
}>();

const SHOWN = 40;
const all = ref(false);
const showOnTimeline = useFindingOnTimeline();
const checks = useChecksStore();
const selection = useSelectionStore();
const list = useTemplateRef('list');
const rows = computed(() => (all.value ? props.findings : props.findings.slice(0, SHOWN)));
const hidden = computed(() => props.findings.length - rows.value.length);

/** True for the linearizability finding that `explanation` describes. */
function isExplained({ rule, atNs }: ListedFinding): boolean {
  return rule === LINEARIZABILITY && props.explanation?.failsAt === atNs;
}
/** True if the finding's event or operation is selected. */
function isShown({ event, operation }: ListedFinding): boolean {
  const id = selection.item?.id;
  return id !== undefined && (id === event || id === operation);
}
watch(
  () => selection.item?.id,
  async () => {
    await nextTick();
    list.value?.querySelector('[data-shown]')?.scrollIntoView({ block: 'nearest' });
  },
);
const keyOf = ({ rule, atNs, event }: ListedFinding): string => `${rule}-${atNs}-${event ?? ''}`;
</script>

<template>
  <div ref="list">
    <article
      v-for="finding in rows"
      :key="keyOf(finding)"
      class="border-b border-line px-4 py-3 last:border-b-0"
      :class="isShown(finding) && 'bg-s2'"
      :data-finding="finding.rule"
      :data-shown="isShown(finding) || undefined"
      tabindex="-1"
    >
      <div class="mb-1 flex flex-wrap items-baseline gap-x-3 gap-y-1">
        <span class="mono text-t2">{{ formatMoment(finding.atNs, 6) }}</span>
        <h3 class="text-title font-semibold">{{ ruleName(finding.rule) }}</h3>
        <button type="button" class="button ml-auto !min-h-6" @click="showOnTimeline(finding)">
          Show on the Timeline
        </button>
      </div>
      <template v-if="explanation && isExplained(finding)">
        <p
          v-for="sentence in explanation.story"
          :key="sentence"
          class="mb-1 max-w-[90ch] wrap-anywhere last:mb-0"
        >
          {{ sentence }}
        </p>
        <button
          v-if="explanation.missingInitial !== undefined"
          type="button"
          class="button my-1"
          @click="checks.begin(explanation.missingInitial)"
        >
          Check again with initial value {{ explanation.missingInitial }}
        </button>
        <ContradictionFound :explanation="explanation" :as-table="asTable" />
      </template>
      <p v-else class="max-w-[90ch] wrap-anywhere">{{ finding.text }}</p>
      <EvidenceRows
        v-if="finding.events.length > 0"
        :events="finding.events"
        :evidence="finding.evidence"
        class="mt-1.5"
      />
    </article>
    <div v-if="hidden > 0" class="px-4 py-3">
      <button type="button" class="button" @click="all = true">{{ hidden }} more findings</button>
    </div>
  </div>
</template>
