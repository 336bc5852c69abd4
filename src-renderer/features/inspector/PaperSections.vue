<script setup lang="ts">
import { computed } from 'vue';
import { useRunStore } from '../../stores/run.ts';

/** Cites sections of the protocol's paper or of Ongaro's dissertation. */
const props = defineProps<{ sections: readonly string[]; dissertation?: readonly string[] | undefined }>();
const run = useRunStore();
const places = computed(() => {
  const marked = (sections: readonly string[]): string => sections.map((one) => `§${one}`).join(', ');
  const { sections, dissertation = [] } = props;
  return [
    ...(sections.length > 0 ? [`${run.words.paper} ${marked(sections)}`] : []),
    ...(dissertation.length > 0 ? [`dissertation ${marked(dissertation)}`] : []),
  ];
});
</script>

<template>
  <template v-for="place in places" :key="place"
    ><span class="whitespace-nowrap text-t2">{{ place }}</span>{{ ' ' }}</template
  >
</template>
