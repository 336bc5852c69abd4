<script setup lang="ts">
import { computed } from 'vue';
import { useFaultsStore } from './faults-store.ts';
import { describePartition, formatPartitionGroups } from './partitions.ts';

/**
 * The drop zones that appear while a node is dragged: one for each side of the network partition, and one to
 * isolate the node. The component also describes the partition that would result. It covers the throughput
 * chart, so that it hides no node.
 */
const faults = useFaultsStore();
const over = computed(() => faults.dragged?.over ?? null);

function isOver(zone: 'alone' | readonly string[]): boolean {
  const at = over.value;
  if (at === null || at.kind === 'apart') return false;
  if (at.kind === 'alone') return zone === 'alone';
  return zone !== 'alone' && zone.includes(at.with);
}
const alone = computed(() =>
  faults.groups.some((group) => group.length === 1 && group[0] === faults.dragged?.node),
);
const sentence = computed(() => {
  const node = faults.dragged?.node;
  const cut = faults.cutAfter;
  if (!cut)
    return over.value ? `${node} is already in this group.` : `Drop ${node} on a group or on another node.`;
  if (cut.links.length === 0) return 'Reconnects all nodes and ends the partition.';
  return `${formatPartitionGroups(faults.groupsAfter ?? [])}. ${describePartition(cut, faults.nodes, faults.voters)}`;
});
const ZONE = 'grid min-w-24 flex-1 place-items-center rounded border border-dashed px-2 text-center';
</script>

<template>
  <div
    v-if="faults.dragged"
    class="absolute inset-x-0 bottom-0 z-10 flex h-26 flex-col gap-1.5 border-t border-line bg-s1 px-3 py-2"
    data-testid="partition-tray"
  >
    <div class="flex min-h-0 flex-1 gap-2">
      <div
        v-for="group in faults.groups"
        :key="group.join()"
        :class="[ZONE, isOver(group) ? 'border-accent bg-s3' : 'border-t3']"
        :data-zone="group.find((node) => node !== faults.dragged?.node) ?? group[0]"
      >
        <span><span class="text-t2">with </span><span class="mono">{{ group.join(' ') }}</span></span>
      </div>
      <div
        v-if="!alone"
        :class="[ZONE, isOver('alone') ? 'border-accent bg-s3' : 'border-t3']"
        data-zone="alone"
      >
        alone
      </div>
    </div>
    <p role="status" class="truncate" :class="faults.cutAfter ? 'text-fault' : 'text-t2'">{{ sentence }}</p>
  </div>
</template>
