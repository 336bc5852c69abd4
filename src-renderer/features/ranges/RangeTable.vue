<script setup lang="ts">
import { computed } from 'vue';
import { formatDuration, replaceUnprintable } from '../../../src-main/api/index.ts';
import type { GroupOutages, GroupOverview } from '../../../src-main/api/index.ts';
import { formatReplica, type RangeStates } from '../../../src-main/explain/ranges/range-states.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartDataTable from '../../components/charts/ChartDataTable.vue';
import { useRangesStore } from './ranges-store.ts';

/** The table equivalent of the grid. Ranges with violations come first, then those that were unavailable longest. */
const props = defineProps<{ overview: GroupOverview; outages: GroupOutages; states: RangeStates }>();
const ranges = useRangesStore();

const sorted = computed(() => {
  const totals = new Map<number, number>();
  for (const { group, durationNs } of props.outages.outages)
    totals.set(group, (totals.get(group) ?? 0) + durationNs);
  return props.overview.groups
    .map((group) => ({ ...group, unavailableNs: totals.get(group.id) ?? 0 }))
    .sort((a, b) => (b.violations ?? 0) - (a.violations ?? 0) || b.unavailableNs - a.unavailableNs);
});
const table = computed((): ChartTable => {
  const { ranges: states, nodes } = props.states;
  const { selected } = props.overview;
  return {
    columns: [
      { name: 'Range' },
      { name: 'First key' },
      { name: 'Replicas' },
      ...(ranges.zones.size > 0 ? [{ name: 'Zones' }] : []),
      { name: 'State' },
      { name: 'Leader' },
      { name: 'Unavailable in total', heading: 'Time in outages', read: (ns) => formatDuration(ns) },
      { name: 'Violations', read: formatCount },
    ],
    rows: sorted.value.map(({ id, startKey, members, violations, unavailableNs }) => ({
      cells: [
        `Range ${id}`,
        replaceUnprintable(startKey) || null,
        members.map((node) => formatReplica(node, nodes)).join(', '),
        ...(ranges.zones.size > 0 ? [members.map((node) => ranges.zones.get(node)).join(', ')] : []),
        states[id]?.status ?? null,
        states[id]?.leader ?? null,
        unavailableNs || null,
        violations ?? 'unknown',
      ],
      ...((ranges.obstacle === null || id === selected) && { go: () => ranges.open(id) }),
    })),
  };
});
</script>

<template>
  <ChartDataTable label="Ranges" :table="table" />
</template>
