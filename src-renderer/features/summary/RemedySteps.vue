<script setup lang="ts">
import type { Remedy } from '../../../src-main/explain/remedies/remedy.ts';
import CopyButton from '../../components/CopyButton.vue';

/** A remedy, folded, with a button that copies the commands of each step. */
defineProps<{ remedy: Remedy }>();
</script>

<template>
  <details>
    <summary class="w-fit cursor-pointer py-0.75 text-t2">
      <b class="font-semibold text-t1">Remedy:</b> {{ remedy.title }}
    </summary>
    <p class="text-t2">{{ remedy.scope }}</p>
    <ol class="list-decimal pl-6">
      <li v-for="({ text, precondition, command, links }, index) in remedy.steps" :key="index" class="my-2">
        <p>{{ text }}</p>
        <p v-if="precondition"><b class="font-semibold">Do this step only if</b> {{ precondition }}</p>
        <p v-for="{ title, url } in links" :key="url" class="mt-1 select-text">
          {{ title }}: <a :href="url" target="_blank" rel="noreferrer" class="link inline-block">{{ url }}</a>
        </p>
        <div v-if="command" class="mt-1 flex items-start gap-1">
          <pre
            class="mono min-w-0 flex-1 rounded bg-s2 px-2.5 py-1.5 text-small whitespace-pre-wrap select-text [font-variant-ligatures:none]"
            v-text="command"
          />
          <CopyButton
            :text="command"
            what="the commands"
            class="button-bare !px-1.5 text-t2"
            :aria-label="`Copy the commands of step ${index + 1}`"
          />
        </div>
      </li>
    </ol>
  </details>
</template>
