<script setup lang="ts">
import { computed } from 'vue';
import { replaceUnprintable } from '../../src-main/api/index.ts';
import { useRunStore } from '../stores/run.ts';
import { isMemberName, splitAtNames } from '../../src-main/explain/wording/member-names.ts';

/** A sentence in which the names of the run's members, or the given `names`, are bold. */
const props = defineProps<{ text: string; names?: readonly string[] }>();

const run = useRunStore();
const parts = computed(() => splitAtNames(replaceUnprintable(props.text), props.names ?? run.nodes));
</script>

<template>
  <template v-for="(part, at) in parts" :key="at">
    <b v-if="isMemberName(parts, at)" class="font-semibold text-t1">{{ part }}</b>
    <template v-else>{{ part }}</template>
  </template>
</template>
