<script setup lang="ts">
import { computed } from 'vue';
import { describeAlignment } from '../../src-main/api/index.ts';
import { useRunStore } from '../stores/run.ts';

/** Warns that the client history of a run is not aligned with its server logs. */
const run = useRunStore();
const warning = computed(() => describeAlignment(run.coverage));
</script>

<template>
  <p v-if="warning" class="border-b border-line bg-s1 px-3.5 py-2" role="note">{{ warning }}</p>
</template>
