<script setup lang="ts">
import { useCompareStore } from './compare-store.ts';
import type { LinkedSide, ComparisonSide } from './linked-sides.ts';
import { linkSides } from './linked-sides.ts';

/** Keeps two timelines synchronized while this component is mounted. */
const props = defineProps<{ sides: Record<ComparisonSide, LinkedSide> }>();
const compare = useCompareStore();
linkSides(props.sides, { now: () => ({ active: compare.active, alignNs: compare.alignNs }) });
</script>

<template><slot /></template>
