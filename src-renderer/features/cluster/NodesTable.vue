<script setup lang="ts">
import { computed } from 'vue';
import {
  formatLinkName,
  getClusterConfiguration,
  getMembershipStatus,
  listAllLinks,
  parseLinkName,
} from '../../../src-main/api/index.ts';
import type { NodeState } from '../../../src-main/api/index.ts';
import RoleGlyph from '../../components/RoleGlyph.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { describeNodeBallot } from '../../../src-main/explain/wording/ballots.ts';
import { capitalize, formatCount } from '../../../src-main/explain/wording/format.ts';
import { getMembershipLabel } from '../../../src-main/explain/wording/membership.ts';
import {
  formatAppliedIndex,
  formatDurableIndex,
  formatLogIndex,
} from '../../../src-main/explain/wording/node-facts.ts';
import {
  ASLEEP_LABEL,
  getCutOffLabel,
  describeElectionTimer,
  getRoleOrStatusLabel,
} from '../../../src-main/explain/wording/nodes.ts';
import { formatNodeZone } from '../../../src-main/explain/wording/zones.ts';
import { usePartitionSidesStore } from '../faults/sides-store.ts';
import ClusterWideCauses from './ClusterWideCauses.vue';
import { useNodeModels } from './node-models.ts';
import { collectLinkFaults } from './topology/links.ts';
import type { LogCell } from './topology/log-tail.ts';

/**
 * A tabular alternative to the cluster diagram: one table of nodes, and one of links with their current
 * message rates.
 */
const displayed = useThrottledClusterStateStore();
const run = useRunStore();
const sides = usePartitionSidesStore();
const selection = useSelectionStore();
const cursor = useCursorStore();
const models = useNodeModels();
const configuration = computed(() => getClusterConfiguration(displayed.nodes));
/** Returns the node's membership status (`voter`, `learner`, `joining`…), and whether it holds a lease. */
function describeMembership(node: NodeState): string {
  const inForce = configuration.value;
  if (!inForce) return '—';
  const known = getMembershipStatus(inForce.configuration, node.id);
  const standing = getMembershipLabel(node, inForce) ?? (known === 'voter' ? run.words.voter : known);
  return node.lease ? `${standing}, lease` : standing;
}
function formatCell({ term, value }: LogCell): string {
  if (term === null) return '·';
  return value === null ? run.words.number(term) : `[${run.words.number(term)} ${value}]`;
}
/** The links that have traffic or an active fault. */
const links = computed(() => {
  const rates = new Map(
    (cursor.atEdge ? (displayed.snapshot?.links ?? []) : []).map(({ from, to, perSecond }) => [
      formatLinkName(from, to),
      perSecond,
    ]),
  );
  const linkFaults = collectLinkFaults(displayed.faults, displayed.nodes);
  return listAllLinks(displayed.nodes.map(({ id }) => id)).flatMap((name) => {
    const perSecond = rates.get(name) ?? 0;
    const trouble = linkFaults.get(name);
    if (perSecond === 0 && !trouble) return [];
    const words = [...(trouble?.stopped ? ['blocked'] : []), ...(trouble?.words ?? [])];
    return [{ name, ...parseLinkName(name), perSecond, words: words.join(', '), held: trouble?.held ?? 0 }];
  });
});
</script>

<template>
  <div class="h-full overflow-auto px-3 py-2" tabindex="0" role="region" aria-label="The cluster as tables">
    <ClusterWideCauses class="mb-2" />
    <table class="table-plain">
      <caption class="sr-only">
        Nodes
      </caption>
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th v-if="run.info?.zones" scope="col">Zone</th>
          <th scope="col">Role</th>
          <th v-if="!run.isProgram" scope="col">Membership</th>
          <th scope="col" class="text-right">{{ capitalize(run.words.term) }}</th>
          <th scope="col">{{ capitalize(run.words.vote) }}</th>
          <th scope="col">{{ run.words.isLed ? 'Leader' : 'Own ballot' }}</th>
          <th v-if="run.words.isLed && !run.isProgram" scope="col">Election timer</th>
          <th scope="col">Last {{ run.words.entries }} ({{ run.words.terms }})</th>
          <th v-if="!run.isProgram" scope="col" class="text-right">Snapshot</th>
          <th v-if="!run.isProgram" scope="col" class="text-right">First index</th>
          <th scope="col" class="text-right">Last index</th>
          <th v-if="!run.isProgram" scope="col" class="text-right">Durable index</th>
          <th scope="col" class="text-right">{{ capitalize(run.words.commit) }}</th>
          <th v-if="!run.isProgram" scope="col" class="text-right">Applied index</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="{ node, timer, votes, log, causes } in models"
          :key="node.id"
          :class="selection.nodeId === node.id && 'bg-s2'"
        >
          <td>
            <button
              type="button"
              class="flex cursor-pointer items-center gap-1.5 font-semibold"
              @click="selection.select('node', node.id)"
            >
              <RoleGlyph :node="node" :cut-off="sides.cutOff.has(node.id)" />{{ node.id }}
            </button>
          </td>
          <td v-if="run.info?.zones">{{ formatNodeZone(run.info.zones, node.id) }}</td>
          <td>
            {{ getRoleOrStatusLabel(node, run.words)
            }}<template v-if="sides.cutOff.has(node.id)">, {{ getCutOffLabel(run.words) }}</template>
            <span v-for="cause in causes" :key="cause" class="block text-fault">{{ cause }}</span>
          </td>
          <td v-if="!run.isProgram">{{ describeMembership(node) }}</td>
          <td class="mono text-right">{{ run.words.number(node.term) }}</td>
          <td class="mono">{{ node.votedFor ?? '—' }}{{ votes ? ` (${votes.text})` : '' }}</td>
          <td v-if="run.words.isLed" class="mono">{{ node.leader ?? '—' }}</td>
          <td v-else>{{ node.ownBallot ? describeNodeBallot(node.ownBallot, run.words) : '—' }}</td>
          <td v-if="run.words.isLed && !run.isProgram" class="mono">
            {{ timer ? describeElectionTimer(timer) : node.asleepSinceNs === undefined ? '—' : ASLEEP_LABEL }}
          </td>
          <td class="mono">
            {{ log?.cells.map(formatCell).join(' ') || '—' }}
          </td>
          <td v-if="!run.isProgram" class="mono text-right">
            {{ node.snapshot ? formatCount(node.snapshot.index) : '—' }}
          </td>
          <td v-if="!run.isProgram" class="mono text-right">
            {{ node.lastIndex > node.compacted ? formatCount(node.compacted + 1) : '—' }}
          </td>
          <td class="mono text-right">{{ formatLogIndex(node, 'lastIndex') }}</td>
          <td v-if="!run.isProgram" class="mono text-right">{{ formatDurableIndex(node, run.coverage) }}</td>
          <td class="mono text-right">{{ formatLogIndex(node, 'commit') }}</td>
          <td v-if="!run.isProgram" class="mono text-right">{{ formatAppliedIndex(node) }}</td>
        </tr>
      </tbody>
    </table>
    <table v-if="links.length > 0" class="table-plain mt-4 max-w-3xl">
      <caption class="sr-only">
        Links
      </caption>
      <thead>
        <tr>
          <th scope="col">Link</th>
          <th scope="col" class="text-right">Messages per second</th>
          <th scope="col">Faults</th>
          <th scope="col" class="text-right">Held messages</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="link in links" :key="link.name" :class="selection.links.includes(link.name) && 'bg-s2'">
          <td>
            <button type="button" class="mono cursor-pointer" @click="selection.selectLinks([link.name])">
              {{ link.from }} → {{ link.to }}
            </button>
          </td>
          <td class="mono text-right">{{ formatCount(Math.round(link.perSecond)) }}</td>
          <td class="text-fault">{{ link.words }}</td>
          <td class="mono text-right">{{ link.held || '' }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
