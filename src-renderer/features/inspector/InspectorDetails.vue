<script setup lang="ts">
import { computed } from 'vue';
import type { LabelledValue } from '../../../src-main/explain/wording/message-fields.ts';
import { getCommandAvailability } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import FactList from '../../components/FactList.vue';
import { usePanel } from '../../stores/panels.ts';
import { useFollowedItemStore } from '../following/following-store.ts';

/** The raw fields of the selected item, and Pin. They are folded, and stay open for every item once the user opens them. */
const props = defineProps<{ facts: readonly LabelledValue[]; hasCauses?: boolean }>();
const isOpen = usePanel('inspector-details');
const following = useFollowedItemStore();
const canPin = computed(() => props.hasCauses && getCommandAvailability('follow.pin') === true);
</script>

<template>
  <details v-if="facts.length > 0 || canPin" class="mt-2" :open="isOpen">
    <summary class="cursor-pointer text-t2" @click.prevent="isOpen = !isOpen">Details</summary>
    <FactList class="mt-1" :facts="facts" />
    <CommandButton v-if="canPin" command="follow.pin" class="mt-2">
      {{ following.target === null ? 'Pin' : 'Unpin' }} the causes and effects
    </CommandButton>
  </details>
</template>
