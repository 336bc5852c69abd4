<script setup lang="ts">
import { computed } from 'vue';
import type { NodeState } from '../../src-main/api/index.ts';

/**
 * The icon for a node's role or status: a star for a leader (hollow if it cannot commit), a dashed ring for a
 * candidate, a dotted ring for a pre-candidate, a dot for a follower, a dotted square for a learner, a
 * triangle for a proposer, two bars if paused and a cross if down.
 */
const props = defineProps<{ node: Pick<NodeState, 'role' | 'status'>; cutOff?: boolean }>();

const form = computed(() => {
  const { status, role } = props.node;
  if (status === 'killed' || status === 'failed' || status === 'stopped') return 'down';
  if (status === 'paused' || status === 'absent' || status === 'starting') return status;
  return role;
});
</script>

<template>
  <svg viewBox="0 0 16 16" class="inline-block size-4 shrink-0" aria-hidden="true">
    <path
      v-if="form === 'leader'"
      :class="cutOff ? 'fill-none stroke-leader' : 'fill-leader'"
      stroke-width="1.5"
      stroke-linejoin="round"
      d="M8 1.2l2.1 4.4 4.8.6-3.5 3.3.9 4.8L8 12l-4.3 2.3.9-4.8L1.1 6.2l4.8-.6z"
    />
    <circle
      v-else-if="form === 'candidate'"
      class="fill-none stroke-candidate"
      cx="8"
      cy="8"
      r="5"
      stroke-width="2.5"
      stroke-dasharray="2.6 1.33"
    />
    <circle
      v-else-if="form === 'pre-candidate'"
      class="fill-none stroke-candidate"
      cx="8"
      cy="8"
      r="5"
      stroke-width="1.5"
      stroke-linecap="round"
      stroke-dasharray="0.5 3.43"
    />
    <circle v-else-if="form === 'follower'" class="fill-follower" cx="8" cy="8" r="4.5" />
    <path v-else-if="form === 'proposer'" class="fill-follower" d="M8 2.8l5.6 9.7H2.4z" />
    <path
      v-else-if="form === 'down'"
      class="fill-none"
      :class="node.status === 'stopped' ? 'stroke-down' : 'stroke-fault'"
      stroke-width="2"
      d="M3.5 3.5l9 9m0-9l-9 9"
    />
    <path
      v-else-if="form === 'paused'"
      class="fill-none stroke-fault"
      stroke-width="2.5"
      d="M5.5 3v10m5-10v10"
    />
    <circle
      v-else-if="form === 'absent' || form === 'starting'"
      class="fill-none stroke-down"
      cx="8"
      cy="8"
      r="4.5"
      stroke-width="1.5"
    />
    <rect
      v-else
      class="fill-none stroke-learner"
      x="3.5"
      y="3.5"
      width="9"
      height="9"
      stroke-width="2"
      stroke-dasharray="2 1.6"
    />
  </svg>
</template>
