<script setup lang="ts">
import { computed } from 'vue';
import { CLAIM_VERDICTS, tallyOf } from '../../wording/claims.ts';
import { useClaimsStore } from './claims-store.ts';

/** The number of claims with each verdict. */
const store = useClaimsStore();
const tally = computed(() => tallyOf(store.claims));
</script>

<template>
  <ul class="ml-auto flex flex-wrap gap-x-3" aria-label="Verdicts">
    <li v-for="one in tally" :key="one.text" :class="CLAIM_VERDICTS[one.verdict].tone">
      <span aria-hidden="true">{{ CLAIM_VERDICTS[one.verdict].sign }}</span> {{ one.text }}
    </li>
  </ul>
</template>
