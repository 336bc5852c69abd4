<script setup lang="ts">
import { computed } from 'vue';
import { listAllLinks, formatLinkName } from '../../../src-main/api/index.ts';
import type { LinkName, NodeId } from '../../../src-main/api/index.ts';

/**
 * A matrix of checkboxes for directed links, with senders as rows and receivers as columns. A header toggles
 * its whole row or column.
 */
const props = defineProps<{ nodes: readonly NodeId[] }>();
const model = defineModel<readonly LinkName[]>({ required: true });
const chosen = computed(() => new Set(model.value));

function toggle(links: readonly LinkName[]): void {
  const all = links.every((link) => chosen.value.has(link));
  const others = model.value.filter((link) => !links.includes(link));
  model.value = all ? others : [...others, ...links];
}
function from(node: NodeId): LinkName[] {
  return props.nodes.filter((other) => other !== node).map((other) => formatLinkName(node, other));
}
function to(node: NodeId): LinkName[] {
  return props.nodes.filter((other) => other !== node).map((other) => formatLinkName(other, node));
}
</script>

<template>
  <table class="border-collapse" aria-label="Links: rows send, columns receive">
    <thead>
      <tr>
        <th scope="col" class="pr-2 text-left font-normal">
          <button type="button" class="chip" @click="toggle(listAllLinks(nodes))">all</button>
        </th>
        <th v-for="node in nodes" :key="node" scope="col" class="px-0.5 font-normal">
          <button
            type="button"
            class="chip mono !border-transparent"
            :aria-label="`All links to ${node}`"
            @click="toggle(to(node))"
          >
            → {{ node }}
          </button>
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="node in nodes" :key="node">
        <th scope="row" class="pr-2 text-left font-normal">
          <button
            type="button"
            class="chip mono !border-transparent"
            :aria-label="`All links from ${node}`"
            @click="toggle(from(node))"
          >
            {{ node }} →
          </button>
        </th>
        <td v-for="other in nodes" :key="other" class="h-7 text-center">
          <input
            v-if="other !== node"
            type="checkbox"
            :checked="chosen.has(formatLinkName(node, other))"
            :aria-label="`${node} to ${other}`"
            @change="toggle([formatLinkName(node, other)])"
          />
          <span v-else class="text-t3" aria-hidden="true">·</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>
