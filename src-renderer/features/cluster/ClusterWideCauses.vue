<script setup lang="ts">
import { computed } from 'vue';
import { listCausesWithoutNode } from '../../../src-main/explain/timeline/faults/log-causes.ts';
import { useCausesAtCursor } from './node-models.ts';
import CauseLabel from './picture/CauseLabel.vue';

/** The diagnosed causes at the cursor whose evidence singles out no node. */
const causes = useCausesAtCursor();
const titles = computed(() => listCausesWithoutNode(causes.value));
</script>

<template>
  <p v-if="titles.length > 0" class="flex flex-wrap gap-1">
    <CauseLabel v-for="title in titles" :key="title" :text="title" class="!max-w-full" />
  </p>
</template>
