<script setup lang="ts">
import { computed } from 'vue';
import {
  formatWholePercent,
  getClusterConfiguration,
  replaceUnprintable,
} from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import RoleGlyph from '../../components/RoleGlyph.vue';
import { useClusterControlStore } from '../../stores/control.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { listActiveFaultsAndOutages } from '../../../src-main/explain/wording/faults.ts';
import { getMembershipLabel } from '../../../src-main/explain/wording/membership.ts';
import { explainNodeRole } from '../../../src-main/explain/wording/node-role.ts';
import { listNodeDetails, listProgramNodeDetails } from '../../../src-main/explain/wording/node-facts.ts';
import { describeNodeStatus, describeUncommittedEntries } from '../../../src-main/explain/wording/nodes.ts';
import { describeUnobservedState } from '../../../src-main/explain/wording/systems.ts';
import { listZoneDetails } from '../../../src-main/explain/wording/zones.ts';
import FaultList from '../faults/FaultList.vue';
import { usePartitionSidesStore } from '../faults/sides-store.ts';
import FollowerTable from './FollowerTable.vue';
import MemberList from './MemberList.vue';
import StandardError from './StandardError.vue';

/** Shows one node at the cursor: its process, term and log and, for a leader, its view of the followers. */
const props = defineProps<{ node: string }>();
const displayed = useThrottledClusterStateStore();
const run = useRunStore();
const sides = usePartitionSidesStore();
const state = computed(() => displayed.nodes.find((candidate) => candidate.id === props.node) ?? null);

const role = computed(() => (state.value && !run.isOpaque ? explainNodeRole(state.value, run.words) : null));
const cutOff = computed(() => sides.cutOff.has(props.node));
const waiting = computed(() => state.value && describeUncommittedEntries(state.value, run.words));
/** After a failed restart, the notice bar already shows the node's error. */
const control = useClusterControlStore();
/** True if the process exited unexpectedly. Its last error message gives the reason. */
const failed = computed(() => state.value?.status === 'failed');

const fields = computed<[string, string][]>(() => {
  if (!state.value) return [];
  const details = run.isProgram
    ? listProgramNodeDetails(state.value, run.words, run.coverage)
    : listNodeDetails(state.value, displayed.atNs, failed.value, run.words, run.coverage);
  return [...details, ...listZoneDetails(run.info?.zones, props.node)];
});
const acting = computed(() =>
  listActiveFaultsAndOutages(
    state.value ? [state.value] : [],
    displayed.faults.filter(({ targets }) => targets.includes(props.node)),
  ),
);
const configuration = computed(() => getClusterConfiguration(displayed.nodes));
const standing = computed(() => (state.value ? getMembershipLabel(state.value, configuration.value) : null));
</script>

<template>
  <InspectorSection v-if="state">
    <div class="mb-2 flex items-baseline gap-2">
      <RoleGlyph :node="state" :cut-off="cutOff" class="self-center" />
      <h2 class="text-large font-semibold">{{ state.id }}</h2>
      <span class="min-w-0 text-t2" data-testid="node-sentence"
        >{{ describeNodeStatus(state, displayed.atNs, run.words)
        }}<template v-if="standing">, {{ standing }}</template></span
      >
    </div>
    <p v-if="role" class="mb-2.5">{{ role }}</p>
    <p v-if="cutOff" class="mb-2.5 text-leader" data-testid="cut-off">
      This leader cannot {{ run.words.toCommit }}, because it cannot reach a quorum of {{ run.words.voters }}.
      <template v-if="waiting">{{ waiting }}.</template>
    </p>
    <p v-if="failed && state.error && !control.error?.includes(state.error)" class="error-text mb-2">
      {{ replaceUnprintable(state.error) }}
    </p>
    <div v-if="state.incoming" class="mb-2.5" data-testid="incoming-snapshot">
      <p class="text-learner">
        Receiving the snapshot at {{ run.words.entry }} {{ state.incoming.index }} from
        {{ state.incoming.from }}: {{ formatWholePercent(state.incoming.bytes, state.incoming.total) }}
      </p>
      <span class="mt-1 block h-1 overflow-hidden rounded-sm bg-s3" aria-hidden="true">
        <span
          class="block h-full origin-left bg-learner"
          :style="{ transform: `scaleX(${state.incoming.bytes / Math.max(1, state.incoming.total)})` }"
        ></span>
      </span>
    </div>
    <p v-if="state.transfer" class="mb-2 text-leader">
      Transferring leadership to {{ state.transfer.to }}:
      {{ state.transfer.asked ? 'it has been asked to start an election' : 'waiting for it to catch up' }}
    </p>
    <p v-if="failed" class="mb-1 text-t2">Last known state:</p>
    <dl class="grid grid-cols-[auto_1fr] gap-x-3 gap-y-0.5">
      <template v-for="[name, value] in fields" :key="name">
        <dt class="text-t2">{{ name }}</dt>
        <dd class="mono min-w-0 leading-[1.125rem]">{{ value }}</dd>
      </template>
    </dl>
    <p v-if="run.system" class="mt-2 text-small text-t2">
      {{ describeUnobservedState(run.system, run.coverage) }}
    </p>
  </InspectorSection>
  <InspectorSection v-else>
    <p class="text-t2">{{ node }} did not exist at this time.</p>
  </InspectorSection>
  <StandardError v-if="run.isProgram" :node="node" />
  <InspectorSection v-if="acting.length > 0" title="Active faults">
    <FaultList :faults="acting" />
  </InspectorSection>
  <InspectorSection
    v-if="state && state.role === 'leader' && Object.keys(state.progress).length > 0"
    :title="`Followers, as seen by ${state.id}`"
  >
    <FollowerTable :leader="state" />
  </InspectorSection>
  <InspectorSection v-if="state?.configuration" :title="`Members, as seen by ${state.id}`">
    <MemberList v-if="state.configuration.configuration.voters.length > 0" :in-force="state.configuration" />
    <p v-else class="text-t2">This node has not received a configuration yet.</p>
  </InspectorSection>
</template>
