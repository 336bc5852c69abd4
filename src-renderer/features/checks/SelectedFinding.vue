<script setup lang="ts">
import { computed } from 'vue';
import { runCommand } from '../../commands/registry.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useSelectionStore } from '../../stores/selection.ts';
import { getRuleName } from '../../../src-main/explain/wording/verdicts.ts';
import { useChecksStore } from './checks-store.ts';
import EvidenceRows from './EvidenceRows.vue';

/**
 * Shows the finding that involves the selected event or operation, so that it stays visible while the user
 * investigates the cause.
 */
const checks = useChecksStore();
const selection = useSelectionStore();
const finding = computed(() => {
  const id = selection.item?.id;
  if (id === undefined) return undefined;
  return checks.findings.find(
    ({ event, events, explanation }) => event === id || explanation?.stuckAt === id || events.includes(id),
  );
});
</script>

<template>
  <InspectorSection v-if="finding" title="Violation" data-testid="selected-finding">
    <template #aside>
      <button
        type="button"
        class="cursor-pointer text-small text-t2 underline hover:text-t1"
        @click="runCommand('go.checks')"
      >
        All violations
      </button>
    </template>
    <div class="border-l-2 border-violation pl-2.5">
      <h3 class="text-title font-semibold">{{ getRuleName(finding.rule) }}</h3>
      <p class="mb-1 wrap-anywhere">{{ finding.explanation?.story.join(' ') ?? finding.text }}</p>
      <EvidenceRows
        v-if="finding.events.length > 0"
        :key="`${finding.rule} ${finding.atNs}`"
        :events="finding.events"
        :evidence="finding.evidence"
      />
    </div>
  </InspectorSection>
</template>
