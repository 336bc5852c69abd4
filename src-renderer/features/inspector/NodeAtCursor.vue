<script setup lang="ts">
import { computed } from 'vue';
import { describeMembers } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { capitalize, formatCount } from '../../../src-main/explain/wording/format.ts';
import {
  formatAppliedIndex,
  formatLogIndex,
  describeProcess,
  listProgramNodeDetails,
} from '../../../src-main/explain/wording/node-facts.ts';
import { describeNodeStatus } from '../../../src-main/explain/wording/nodes.ts';
import InspectorDetails from './InspectorDetails.vue';

/** Shows a summary of one node's state at the cursor. */
const props = defineProps<{ id: string }>();

const run = useRunStore();
const cursor = useCursorStore();
const clusterState = useClusterState();
const node = computed(() => clusterState.node(props.id));
const facts = computed(() => {
  if (!node.value) return [];
  const { votedFor, votes, log, compacted, snapshot, configuration, lease, error, logUntold } = node.value;
  const { words } = run;
  if (run.isProgram)
    return listProgramNodeDetails(node.value, words, run.coverage).map(([name, value]) => ({ name, value }));
  const runs = log
    .slice(-4)
    .map(({ first, last, term }) => `${formatCount(first)}–${formatCount(last)} @ ${words.number(term)}`);
  return [
    { name: 'process', value: describeProcess({ ...node.value, port: null }) },
    { name: words.vote, value: votedFor ?? 'none' },
    ...(votes.length > 0 ? [{ name: `${words.votes} from`, value: votes.join(', ') }] : []),
    { name: 'log ends at', value: formatLogIndex(node.value, 'lastIndex') },
    ...(logUntold === true
      ? []
      : [
          {
            name: words.terms,
            value: runs.length > 0 ? `${log.length > 4 ? '… ' : ''}${runs.join(', ')}` : 'empty',
          },
        ]),
    ...(compacted > 0 ? [{ name: 'log starts at', value: formatCount(compacted + 1) }] : []),
    ...(snapshot ? [{ name: 'snapshot', value: `at ${words.entry} ${formatCount(snapshot.index)}` }] : []),
    ...(configuration ? [{ name: 'members', value: describeMembers(configuration.configuration) }] : []),
    ...(lease ? [{ name: 'lease', value: 'held' }] : []),
    {
      name: `${words.commit} / applied`,
      value: `${formatLogIndex(node.value, 'commit')} / ${formatAppliedIndex(node.value)}`,
    },
    ...(error ? [{ name: 'error', value: error }] : []),
  ];
});
</script>

<template>
  <InspectorSection title="Node">
    <p v-if="clusterState.error" class="text-fault">{{ clusterState.error }}</p>
    <template v-else-if="node">
      <h3 class="mb-1.5 text-title font-semibold wrap-anywhere">{{ id }}</h3>
      <p>{{ capitalize(describeNodeStatus(node, cursor.atNs, run.words)) }}.</p>
      <InspectorDetails :facts="facts" />
    </template>
    <p v-else class="text-t3">{{ id }} has not started yet.</p>
  </InspectorSection>
</template>
