<script setup lang="ts">
import { computed } from 'vue';
import { CLAIM_VERDICT_STYLES, countClaimVerdicts } from '../../wording/claims.ts';
import { useClaimsStore } from './claims-store.ts';

/** The number of claims with each verdict. */
const store = useClaimsStore();
const tally = computed(() => countClaimVerdicts(store.claims));
</script>

<template>
  <ul class="ml-auto flex flex-wrap gap-x-3" aria-label="Verdicts">
    <li v-for="one in tally" :key="one.text" :class="CLAIM_VERDICT_STYLES[one.verdict].tone">
      <span aria-hidden="true">{{ CLAIM_VERDICT_STYLES[one.verdict].sign }}</span> {{ one.text }}
    </li>
  </ul>
</template>
