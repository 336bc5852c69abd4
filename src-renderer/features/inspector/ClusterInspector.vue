<script setup lang="ts">
import { computed } from 'vue';
import {
  countQuorum,
  formatQuorumCount,
  getClusterConfiguration,
  getClusterVoters,
  MAJORITY_QUORUMS,
  readQuorums,
} from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import CommandButton from '../../components/CommandButton.vue';
import InspectorSection from '../../components/InspectorSection.vue';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { describeClusterState, formatQuorumSize } from '../../../src-main/explain/wording/cluster-state.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { describeUnobservedState } from '../../../src-main/explain/wording/systems.ts';
import { useExercisesStore } from '../exercises/exercises-store.ts';
import ForkOrigin from '../fork/ForkOrigin.vue';
import MemberList from './MemberList.vue';

/** Shows a summary of the whole cluster when nothing is selected. */
const displayed = useThrottledClusterStateStore();
const run = useRunStore();
/** The quorum size is hidden while an exercise question is open, because it may be the answer. */
const exercises = useExercisesStore();

/** Paxos quorums do not have to be majorities. */
const quorums = computed(() => (run.info ? readQuorums(run.info.options) : MAJORITY_QUORUMS));
/** Such as `2 of 3`. If some nodes do not vote, only the voters are counted. */
const running = computed(() => {
  const voters = getClusterVoters(displayed.nodes);
  const isRunning = (node: string): boolean =>
    displayed.nodes.some(({ id, status }) => id === node && status === 'running');
  const isEveryNode = voters.outgoing.length === 0 && voters.voters.length === displayed.nodes.length;
  return formatQuorumCount(
    countQuorum(voters, quorums.value.commit, isRunning),
    isEveryNode ? '' : 'voters',
  ).trimEnd();
});
const inForce = computed(() => getClusterConfiguration(displayed.nodes));
const quorum = computed(() => formatQuorumSize(displayed.nodes, quorums.value.commit));
const sentence = computed(() => {
  if (run.info === null || displayed.nodes.length === 0) return '';
  return run.isOpaque && run.system
    ? describeUnobservedState(run.system, run.coverage)
    : describeClusterState(displayed, run.info);
});
const verdict = computed(() => run.summary?.verdict);
const operations = computed(() => displayed.state?.operations ?? null);
</script>

<template>
  <InspectorSection title="Cluster">
    <p v-if="!exercises.asks" class="mb-2">{{ sentence }}</p>
    <p v-if="verdict" class="mb-2 wrap-anywhere" :class="{ 'text-fault': !verdict.ok }">
      Scenario: {{ verdict.text }}
    </p>
    <dl v-if="operations" class="grid grid-cols-[auto_1fr] gap-x-3 gap-y-0.5">
      <dt class="text-t2">running</dt>
      <dd class="mono">{{ running }}{{ exercises.asks || run.isOpaque ? '' : `, quorum ${quorum}` }}</dd>
      <template v-if="!run.hasClients">
        <dt class="text-t2">clients</dt>
        <dd>unknown</dd>
      </template>
      <template v-else>
        <dt class="text-t2">workload</dt>
        <dd class="mono">
          {{ displayed.state?.clients ? pluralize(displayed.state.clients, 'client') : 'off'
          }}{{ displayed.state?.perSecond ? `, ${displayed.state.perSecond}/s` : '' }}
        </dd>
        <dt class="text-t2">acknowledged</dt>
        <dd class="mono">
          {{ formatCount(operations.acknowledged) }} of {{ formatCount(operations.invoked) }}
        </dd>
        <dt class="text-t2">failed / unknown</dt>
        <dd class="mono">{{ formatCount(operations.failed) }} / {{ formatCount(operations.unknown) }}</dd>
      </template>
    </dl>
    <div class="mt-2 flex flex-wrap items-center gap-x-3 gap-y-1">
      <CommandButton v-if="HAS_LAB && !exercises.isOpen" command="run.fork">Fork from here…</CommandButton>
      <ForkOrigin v-if="run.info?.forkedFrom" :from="run.info.forkedFrom" />
    </div>
  </InspectorSection>
  <InspectorSection v-if="inForce" title="Members">
    <MemberList :in-force="inForce" />
    <CommandButton v-if="run.live" command="cluster.add" class="mt-2">Add a node</CommandButton>
  </InspectorSection>
</template>
