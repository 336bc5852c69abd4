<script setup lang="ts">
import { computed } from 'vue';
import { listAllLinks, type LinkName, type NodeId } from '../../../src-main/api/index.ts';
import LinkMatrix from './LinkMatrix.vue';

/** Chooses the links of a fault: all of them, those of one node or, on request, any others. */
const props = defineProps<{ nodes: readonly NodeId[] }>();
const model = defineModel<readonly LinkName[]>({ required: true });

const choices = computed(() => {
  const all = listAllLinks(props.nodes);
  return [
    { label: 'All links', links: all },
    ...props.nodes.map((node) => ({
      label: `${node} ⇄ all`,
      links: all.filter((link) => link.split('>').includes(node)),
    })),
  ];
});

function isChosen(links: readonly LinkName[]): boolean {
  return links.length === model.value.length && links.every((link) => model.value.includes(link));
}
</script>

<template>
  <div class="flex flex-wrap gap-1" role="group" aria-label="Links">
    <button
      v-for="{ label, links } in choices"
      :key="label"
      type="button"
      class="button"
      :class="isChosen(links) && '!border-t3 !bg-s3'"
      :aria-pressed="isChosen(links)"
      @click="model = links"
    >
      {{ label }}
    </button>
  </div>
  <details class="mt-1">
    <summary class="w-fit cursor-pointer py-1 text-t2">Choose individual links</summary>
    <LinkMatrix v-model="model" :nodes="nodes" />
  </details>
</template>
