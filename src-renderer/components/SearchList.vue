<script setup lang="ts">
import { ListboxRoot } from 'reka-ui';

/**
 * The root of a list with a search field, in which Enter chooses the highlighted item.
 *
 * The list box would clear its highlight on `pointerleave`. That event also fires when typing shortens the list under
 * a resting pointer, and Enter would then do nothing.
 */
const emit = defineEmits<{ choose: [value: unknown] }>();
</script>

<template>
  <ListboxRoot
    :model-value="''"
    selection-behavior="replace"
    @update:model-value="emit('choose', $event)"
    @pointerleave.capture.stop
  >
    <slot />
  </ListboxRoot>
</template>
