<script setup lang="ts">
import { computed } from 'vue';
import { isLeaderlessProtocol, type NodeState } from '../../src-main/api/index.ts';
import { useRunStore } from '../stores/run.ts';
import { ROLE_SYMBOLS } from '../wording/legend-symbols.ts';
import RoleGlyph from './RoleGlyph.vue';

/** The role icons with their names. `isComplete` adds the rare ones. */
const props = defineProps<{ isComplete?: boolean }>();
const run = useRunStore();
interface LegendItem {
  /** The label to show if the legend entry describes a status, such as paused, rather than a role. */
  word?: string;
  node: Pick<NodeState, 'role' | 'status'>;
  cutOff?: boolean;
}
const LEADER_BASED_ROLES: LegendItem[] = [
  { node: { role: 'leader', status: 'running' } },
  { node: { role: 'candidate', status: 'running' } },
  { node: { role: 'follower', status: 'running' } },
];
const RARE_LEADER_BASED_ROLES: LegendItem[] = [
  { node: { role: 'pre-candidate', status: 'running' } },
  { word: 'leader without a quorum', node: { role: 'leader', status: 'running' }, cutOff: true },
];
const RARE_STATUSES: LegendItem[] = [
  { word: 'paused', node: { role: 'follower', status: 'paused' } },
  { word: 'starting', node: { role: 'follower', status: 'starting' } },
];
const legendItems = computed<LegendItem[]>(() => [
  ...(isLeaderlessProtocol(run.protocol)
    ? [{ word: 'proposer or acceptor', node: { role: 'proposer', status: 'running' } } as const]
    : LEADER_BASED_ROLES.filter(({ node }) => !run.isOpaque || node.role === 'follower')),
  ...(run.isProgram ? [] : [{ node: { role: 'learner', status: 'running' } } as const]),
  { word: 'down', node: { role: 'follower', status: 'killed' } },
  ...(props.isComplete && !run.isOpaque && !isLeaderlessProtocol(run.protocol)
    ? RARE_LEADER_BASED_ROLES
    : []),
  ...(props.isComplete ? RARE_STATUSES : []),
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
      :title="isComplete ? undefined : titleOf(form)"
    >
      <RoleGlyph :node="form.node" :cut-off="form.cutOff" />{{ form.word ?? run.words.roles[form.node.role] }}
    </li>
  </ul>
</template>
