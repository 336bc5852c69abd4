<script setup lang="ts">
import {
  describeChangedFiles,
  describeCorrections,
  type ResultChanges,
} from '../../../src-main/api/index.ts';

/** Says what has changed since results were stored. */
defineProps<{ changes: ResultChanges }>();
</script>

<template>
  <div>
    <p v-if="changes.corrections" class="mt-2 border-l-2 border-fault pl-3" role="status">
      Warning: {{ describeCorrections(changes) }}
    </p>
    <p v-if="changes.changed" class="mt-2 text-t2">{{ describeChangedFiles(changes) }}</p>
  </div>
</template>
