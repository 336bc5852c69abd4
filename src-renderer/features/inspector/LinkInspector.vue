<script setup lang="ts">
import { computed } from 'vue';
import { countHeldMessages, parseLinkName, formatLinkName } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { listActiveFaultsAndOutages } from '../../../src-main/explain/wording/faults.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { formatFaultTargets } from '../../../src-main/explain/wording/faults.ts';
import FaultList from '../faults/FaultList.vue';
import { useFaultsStore } from '../faults/faults-store.ts';
import LinkMatrix from '../faults/LinkMatrix.vue';

/** Shows the selected directed links, with their traffic and their active faults. */
const selection = useSelectionStore();
const displayed = useThrottledClusterStateStore();
const cursor = useCursorStore();
const faults = useFaultsStore();

const links = computed(() => selection.links);
const perSecond = computed(() =>
  (displayed.snapshot?.links ?? [])
    .filter(({ from, to }) => links.value.includes(formatLinkName(from, to)))
    .reduce((sum, link) => sum + link.perSecond, 0),
);
const held = computed(() =>
  links.value.reduce((sum, link) => {
    const { from, to } = parseLinkName(link);
    const receiver = displayed.nodes.find(({ id }) => id === to);
    return sum + (receiver === undefined ? 0 : countHeldMessages(receiver, from));
  }, 0),
);
const acting = computed(() =>
  listActiveFaultsAndOutages(
    [],
    displayed.faults.filter(({ targets }) => targets.some((target) => links.value.includes(target))),
  ),
);
const back = computed(() =>
  links.value.map((link) => formatLinkName(parseLinkName(link).to, parseLinkName(link).from)),
);
const bothWays = computed(() => back.value.every((link) => links.value.includes(link)));
</script>

<template>
  <InspectorSection>
    <h2 class="mb-1 text-large font-semibold wrap-anywhere">{{ formatFaultTargets(links) }}</h2>
    <p class="mb-2 text-t2">
      {{ links.length === 1 ? 'One direction of a link' : `${links.length} directed links` }}
      <template v-if="displayed.snapshot && cursor.atEdge">
        · {{ formatCount(Math.round(perSecond)) }} messages/s</template
      >
      <template v-if="held > 0"> · {{ formatCount(held) }} held</template>
    </p>
    <div class="flex flex-wrap gap-1.5">
      <button
        type="button"
        class="button"
        :disabled="bothWays"
        @click="selection.selectLinks([...links, ...back])"
      >
        Both directions
      </button>
      <button v-if="links.length === 1" type="button" class="button" @click="selection.selectLinks(back)">
        Reverse
      </button>
    </div>
    <details class="mt-2">
      <summary class="cursor-pointer text-t2">Choose links</summary>
      <LinkMatrix
        class="mt-1"
        :nodes="faults.nodes"
        :model-value="links"
        @update:model-value="selection.selectLinks($event)"
      />
    </details>
  </InspectorSection>
  <InspectorSection v-if="acting.length > 0" title="Active faults">
    <FaultList :faults="acting" />
  </InspectorSection>
</template>
