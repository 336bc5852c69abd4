<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import AboutFault from './AboutFault.vue';
import { useFaultsStore } from './faults-store.ts';
import type { PartitionPlan, PartitionPreset } from './partitions.ts';
import {
  createPartitionFromPreset,
  createPartitionFromGroups,
  describePartition,
  isSingleGroup,
  proposePartition,
  PARTITION_PRESET_TEXTS,
  PARTITION_PRESETS,
} from './partitions.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/**
 * A keyboard-friendly dialog for partitioning the cluster, by preset or by assigning each node to a group. It
 * opens with a proposal, and says which side would keep a quorum.
 */
const faults = useFaultsStore();
const cluster = useClusterState();
const control = useClusterControlStore();
const selection = useSelectionStore();
const LETTERS = [...'ABCDEFGHI'];
/** The groups to offer: those in use, and one more while a node could still move into it. */
const groupNames = computed(() => {
  const highest = Math.max(...Object.values(letters.value).map((letter) => LETTERS.indexOf(letter)));
  return LETTERS.slice(0, Math.min(highest + 2, faults.nodes.length));
});

const preset = ref<PartitionPreset>('groups');
/** The node that the partition preset applies to, such as the node to isolate. */
const pivot = ref('');
const letters = ref<Record<string, string>>({});
const refusal = ref<string | null>(null);
const busy = ref(false);

watch(
  () => faults.partitionOpen,
  (open) => {
    if (!open) return;
    refusal.value = null;
    pivot.value = selection.nodeId ?? cluster.leader?.id ?? faults.nodes[0] ?? 'n1';
    preset.value = 'groups';
    const groups = isSingleGroup(faults.groups)
      ? proposePartition(faults.nodes, cluster.leader?.id ?? pivot.value, faults.down)
      : faults.groups;
    letters.value = Object.fromEntries(
      faults.nodes.map((node) => [node, LETTERS[groups.findIndex((group) => group.includes(node))] ?? 'A']),
    );
  },
);

const cut = computed<PartitionPlan>(() => {
  const nodes = faults.nodes;
  if (preset.value !== 'groups') return createPartitionFromPreset(preset.value, nodes, pivot.value);
  const groups = LETTERS.map((letter) => nodes.filter((node) => letters.value[node] === letter));
  const filled = groups.filter((group) => group.length > 0);
  return filled.length < 2 ? { links: [], shape: '' } : createPartitionFromGroups(filled, nodes);
});
const turns = computed(() => preset.value !== 'groups' && preset.value !== 'majority-ring');
const replaces = computed(() => faults.cut.size > 0);

async function divide(): Promise<void> {
  if (busy.value || control.ready !== true) return;
  busy.value = true;
  try {
    await faults.divide(cut.value);
    faults.partitionOpen = false;
  } catch (cause) {
    refusal.value = formatError(cause);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <ModalDialog
    :open="faults.partitionOpen"
    title="Partition"
    class="top-[12vh] max-h-[80vh] w-[min(32rem,94vw)] overflow-y-auto"
    data-testid="partition-dialog"
    @close="faults.partitionOpen = false"
  >
    <template #description>
      You can also drag a node away from the others. <AboutFault type="partition" />
    </template>
    <form class="grid gap-3" @submit.prevent="divide">
      <div class="flex flex-wrap gap-1" role="radiogroup" aria-label="Shape">
        <label
          v-for="one in PARTITION_PRESETS"
          :key="one"
          class="chip flex items-center gap-1 has-checked:!border-t3 has-checked:!bg-s3 has-focus-visible:outline-2 has-focus-visible:outline-focus"
        >
          <input v-model="preset" type="radio" name="shape" :value="one" class="sr-only" />
          {{ PARTITION_PRESET_TEXTS[one].title }}
        </label>
      </div>
      <p class="text-t2">{{ PARTITION_PRESET_TEXTS[preset].does }}</p>
      <div v-if="preset === 'groups'" class="grid justify-start gap-1">
        <div
          v-for="node in faults.nodes"
          :key="node"
          class="flex items-center gap-1"
          role="radiogroup"
          :aria-label="`Group of ${node}`"
        >
          <span class="mono w-10"
            >{{ node
            }}<span v-if="cluster.leader?.id === node" class="text-leader" title="The leader"> ★</span></span
          >
          <label
            v-for="letter in groupNames"
            :key="letter"
            class="chip grid w-8 place-items-center has-checked:!border-t3 has-checked:!bg-s3 has-focus-visible:outline-2 has-focus-visible:outline-focus"
          >
            <input
              v-model="letters[node]"
              type="radio"
              :name="`group-${node}`"
              :value="letter"
              class="sr-only"
            />
            {{ letter }}
          </label>
        </div>
      </div>
      <label v-else-if="turns" class="flex items-center gap-2">
        <span class="text-t2">{{
          preset === 'bridge' ? 'bridge' : preset === 'halves' ? 'with' : 'node'
        }}</span>
        <select v-model="pivot" class="field mono" aria-label="Node that the partition is built around">
          <option v-for="node in faults.nodes" :key="node" :value="node">
            {{ node }}{{ cluster.leader?.id === node ? ', the leader' : '' }}
          </option>
        </select>
      </label>
      <p v-if="cut.shape" class="mono -mb-2 text-body font-semibold">{{ cut.shape }}</p>
      <p data-testid="cut-sentence">
        {{
          cut.links.length === 0 && replaces
            ? 'All nodes will be reconnected.'
            : describePartition(cut, faults.partitioned)
        }}
        <span v-if="replaces" class="text-t2"> The current partition will end.</span>
      </p>
      <ErrorMessage v-if="refusal" :text="refusal" />
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="faults.partitionOpen = false">Cancel</button>
        <button
          type="submit"
          class="button button-primary"
          :disabled="busy || control.ready !== true || (cut.links.length === 0 && !replaces)"
        >
          {{ cut.links.length === 0 && replaces ? 'Reconnect' : 'Partition' }}
        </button>
      </div>
    </form>
  </ModalDialog>
</template>
