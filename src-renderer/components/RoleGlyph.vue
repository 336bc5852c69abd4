<script setup lang="ts">
import type { NodeState } from '../../src-main/api/index.ts';
import RoleShape from './RoleShape.vue';

/** The icon for a node's role or status. */
defineProps<{ node: Pick<NodeState, 'role' | 'status'>; cutOff?: boolean }>();
</script>

<template>
  <svg viewBox="0 0 16 16" class="inline-block size-4 shrink-0" aria-hidden="true">
    <RoleShape :node="node" :cut-off="cutOff" />
  </svg>
</template>
