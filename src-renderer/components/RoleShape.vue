<script setup lang="ts">
import { computed } from 'vue';
import type { NodeState } from '../../src-main/api/index.ts';
import { isNodeDown } from '../../src-main/api/index.ts';

/**
 * The SVG shape for a node's role or status, in a square of 16 units: a star for a leader (hollow if it cannot
 * commit), a dashed ring for a candidate, a dotted ring for a pre-candidate, a dot for a follower, a dotted
 * square for a learner, a triangle for a proposer, two bars if paused and a cross if down. It uses no CSS
 * classes, so that it can be exported.
 */
const props = defineProps<{ node: Pick<NodeState, 'role' | 'status'>; cutOff?: boolean }>();

const form = computed(() => {
  const { status, role } = props.node;
  if (isNodeDown(props.node)) return 'down';
  if (status === 'paused' || status === 'absent' || status === 'starting') return status;
  return role;
});
</script>

<template>
  <path
    v-if="form === 'leader'"
    :fill="cutOff ? 'none' : 'var(--leader)'"
    :stroke="cutOff ? 'var(--leader)' : 'none'"
    stroke-width="1.5"
    stroke-linejoin="round"
    d="M8 1.2l2.1 4.4 4.8.6-3.5 3.3.9 4.8L8 12l-4.3 2.3.9-4.8L1.1 6.2l4.8-.6z"
  />
  <circle
    v-else-if="form === 'candidate'"
    fill="none"
    stroke="var(--candidate)"
    cx="8"
    cy="8"
    r="5"
    stroke-width="2.5"
    stroke-dasharray="2.6 1.33"
  />
  <circle
    v-else-if="form === 'pre-candidate'"
    fill="none"
    stroke="var(--candidate)"
    cx="8"
    cy="8"
    r="5"
    stroke-width="1.5"
    stroke-linecap="round"
    stroke-dasharray="0.5 3.43"
  />
  <circle v-else-if="form === 'follower'" fill="var(--follower)" cx="8" cy="8" r="4.5" />
  <path v-else-if="form === 'proposer'" fill="var(--follower)" d="M8 2.8l5.6 9.7H2.4z" />
  <path
    v-else-if="form === 'down'"
    fill="none"
    :stroke="node.status === 'stopped' ? 'var(--down)' : 'var(--fault)'"
    stroke-width="2"
    d="M3.5 3.5l9 9m0-9l-9 9"
  />
  <path
    v-else-if="form === 'paused'"
    fill="none"
    stroke="var(--fault)"
    stroke-width="2.5"
    d="M5.5 3v10m5-10v10"
  />
  <circle
    v-else-if="form === 'absent' || form === 'starting'"
    fill="none"
    stroke="var(--down)"
    cx="8"
    cy="8"
    r="4.5"
    stroke-width="1.5"
  />
  <rect
    v-else
    fill="none"
    stroke="var(--learner)"
    x="3.5"
    y="3.5"
    width="9"
    height="9"
    stroke-width="2"
    stroke-dasharray="2 1.6"
  />
</template>
