<script setup lang="ts">
import { computed } from 'vue';
import { isLeaderlessProtocol, type NodeState } from '../../src-main/api/index.ts';
import { useRunStore } from '../stores/run.ts';
import { ROLE_SYMBOLS } from '../wording/legend-symbols.ts';
import RoleGlyph from './RoleGlyph.vue';

const run = useRunStore();
interface LegendItem {
  /** The label to show if the legend entry describes a status, such as paused, rather than a role. */
  word?: string;
  node: Pick<NodeState, 'role' | 'status'>;
}
const LEADER_BASED_ROLES: LegendItem[] = [
  { node: { role: 'leader', status: 'running' } },
  { node: { role: 'candidate', status: 'running' } },
  { node: { role: 'follower', status: 'running' } },
];
const legendItems = computed<LegendItem[]>(() => [
  ...(isLeaderlessProtocol(run.protocol)
    ? [{ node: { role: 'proposer', status: 'running' } } as const]
    : LEADER_BASED_ROLES),
  { node: { role: 'learner', status: 'running' } },
  { word: 'down', node: { role: 'follower', status: 'killed' } },
]);

function titleOf({ word, node }: LegendItem): string {
  const { cluster, lane } = ROLE_SYMBOLS[word === undefined ? node.role : 'down'];
  return `Cluster: ${cluster}. Timeline: ${lane}.`;
}
</script>

<template>
  <ul class="flex items-center gap-3 text-t2" aria-label="Role symbols">
    <li
      v-for="form in legendItems"
      :key="form.word ?? form.node.role"
      class="flex items-center gap-1"
      :title="titleOf(form)"
    >
      <RoleGlyph :node="form.node" />{{ form.word ?? run.words.roles[form.node.role] }}
    </li>
  </ul>
</template>
