<script lang="ts">
import markdown from '../../resources/docs/glossary.md?raw';
import { parseGlossary, splitAtGlossaryTerms, type GlossaryEntry } from '../wording/glossary.ts';

const GLOSSARY = parseGlossary(markdown);
</script>

<script setup lang="ts">
import { computed } from 'vue';
import { useViewStore } from '../stores/view.ts';

/** Shows plain text. The first use of each glossary term links to Help and has its definition as a tooltip. */
const props = defineProps<{ text: string }>();
const view = useViewStore();
const parts = computed(() => splitAtGlossaryTerms(props.text, GLOSSARY));

function show({ term }: GlossaryEntry): void {
  view.showHelp('glossary', term.toLowerCase().replaceAll(' ', '-'));
}
</script>

<template>
  <span>
    <template v-for="({ text: words, entry }, at) in parts" :key="at">
      <a
        v-if="entry"
        href="#"
        class="cursor-help underline decoration-t3 decoration-dotted underline-offset-3 hover:text-accent"
        :title="entry.definition"
        @click.prevent="show(entry)"
        >{{ words }}</a
      >
      <template v-else>{{ words }}</template>
    </template>
  </span>
</template>
