<script setup lang="ts">
import { usePageContext } from './page-context.ts';

/** A link that appears while its block of the page has the pointer or the focus. */
const page = usePageContext();
</script>

<template>
  <button
    v-if="!page.isReadOnly"
    type="button"
    class="link invisible shrink-0 text-sm/6 font-normal group-focus-within:visible group-hover:visible aria-expanded:visible"
  >
    <slot />
  </button>
</template>
