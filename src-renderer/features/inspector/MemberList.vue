<script setup lang="ts">
import { computed } from 'vue';
import type { ActiveConfiguration } from '../../../src-main/api/index.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { describeConfigurationOrigin } from '../../../src-main/explain/wording/membership.ts';
import { hasChangedRule } from '../../../src-main/api/index.ts';

/**
 * Lists the members: the voters (both halves of a joint configuration) and the learners. Clicking one selects
 * that node.
 */
const props = defineProps<{ inForce: ActiveConfiguration }>();
const run = useRunStore();
const selection = useSelectionStore();

interface Row {
  name: string;
  nodes: readonly string[];
  areLearners?: true;
  /**
   * A note that explains why this row's nodes are listed separately, if the row's name does not make that
   * clear.
   */
  note?: string;
}
const rows = computed<Row[]>(() => {
  const { voters, outgoing, learners, learnersNext } = props.inForce.configuration;
  const joint = outgoing.length > 0;
  const list: Row[] = joint
    ? [
        { name: 'old voters', nodes: outgoing },
        { name: 'new voters', nodes: voters },
      ]
    : [{ name: run.words.voters, nodes: voters }];
  if (learners.length > 0) list.push({ name: 'learners', nodes: learners, areLearners: true });
  if (learnersNext.length > 0) list.push({ name: 'future learners', nodes: learnersNext, areLearners: true });
  return list;
});
const joint = computed(() => props.inForce.configuration.outgoing.length > 0);
</script>

<template>
  <dl class="grid grid-cols-[auto_1fr] gap-x-3 gap-y-1" data-testid="members">
    <template v-for="row in rows" :key="row.name">
      <dt class="text-t2">{{ row.name }}</dt>
      <dd class="flex min-w-0 flex-wrap gap-1">
        <button
          v-for="node in row.nodes"
          :key="node"
          type="button"
          class="mono cursor-pointer rounded border px-1.5 hover:bg-s2"
          :class="row.areLearners ? 'border-dotted border-learner' : 'border-line'"
          @click="selection.select('node', node)"
        >
          {{ node }}
        </button>
        <span v-if="row.nodes.length === 0" class="text-t3">none</span>
      </dd>
    </template>
    <dt class="text-t2">since</dt>
    <dd :class="inForce.committed === false ? 'text-fault' : ''">
      {{ describeConfigurationOrigin(inForce, run.words) }}
    </dd>
  </dl>
  <p v-if="joint" class="mt-1.5 text-t2">
    This is a joint configuration: every decision needs a
    {{ hasChangedRule(run.info, 'votesNeeded', 'copiesNeeded') ? 'quorum' : 'majority' }} of both the old and
    the new voters{{ inForce.configuration.autoLeave ? '. The leader leaves it once it is committed' : '' }}.
  </p>
</template>
