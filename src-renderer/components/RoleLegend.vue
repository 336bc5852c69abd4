<script setup lang="ts">
import { computed } from 'vue';
import { nobodyLeads, type NodeState } from '../../src-main/api/index.ts';
import { useRunStore } from '../stores/run.ts';
import { ROLE_FORMS } from '../wording/forms.ts';
import RoleGlyph from './RoleGlyph.vue';

const run = useRunStore();
interface Form {
  /** The label of a legend entry that is a status rather than a role. */
  word?: string;
  node: Pick<NodeState, 'role' | 'status'>;
}
const LED: Form[] = [
  { node: { role: 'leader', status: 'running' } },
  { node: { role: 'candidate', status: 'running' } },
  { node: { role: 'follower', status: 'running' } },
];
const FORMS = computed<Form[]>(() => [
  ...(nobodyLeads(run.protocol) ? [{ node: { role: 'proposer', status: 'running' } } as const] : LED),
  { node: { role: 'learner', status: 'running' } },
  { word: 'down', node: { role: 'follower', status: 'killed' } },
]);

function titleOf({ word, node }: Form): string {
  const { cluster, lane } = ROLE_FORMS[word === undefined ? node.role : 'down'];
  return `Cluster: ${cluster}. Timeline: ${lane}.`;
}
</script>

<template>
  <ul class="flex items-center gap-3 text-t2" aria-label="Role symbols">
    <li
      v-for="form in FORMS"
      :key="form.word ?? form.node.role"
      class="flex items-center gap-1"
      :title="titleOf(form)"
    >
      <RoleGlyph :node="form.node" />{{ form.word ?? run.words.roles[form.node.role] }}
    </li>
  </ul>
</template>
