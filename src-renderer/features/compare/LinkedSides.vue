<script setup lang="ts">
import { useCompareStore } from './compare-store.ts';
import type { SyncedTimelineState, ComparisonSide } from './linked-sides.ts';
import { syncComparedTimelines } from './linked-sides.ts';

/** Keeps two timelines synchronized while this component is mounted. */
const props = defineProps<{ sides: Record<ComparisonSide, SyncedTimelineState> }>();
const compare = useCompareStore();
syncComparedTimelines(props.sides, { now: () => ({ active: compare.active, alignNs: compare.alignNs }) });
</script>

<template><slot /></template>
