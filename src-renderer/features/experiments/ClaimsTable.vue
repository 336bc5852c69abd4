<script setup lang="ts">
import { computed } from 'vue';
import { CLAIMS_SOURCE_NOTICE } from '../../../src-main/api/index.ts';
import {
  CLAIM_VERDICT_STYLES,
  formatExpectedMetricRange,
  formatMetricWithUnit,
  pickHeadlineMetric,
  describeClaimVerdict,
} from '../../wording/claims.ts';
import ClaimRun from './ClaimRun.vue';
import { useClaimsStore } from './claims-store.ts';
import { useExperimentsStore } from './experiments-store.ts';

/**
 * Lists the claims (testable statements from an introductory article on Paxos and Raft) with their verdicts.
 */
const store = useClaimsStore();
const experiments = useExperimentsStore();
const error = computed(() => store.error ?? experiments.error);
void store.load();

const rows = computed(() => store.claims.map((claim) => ({ claim, figure: pickHeadlineMetric(claim) })));
</script>

<template>
  <div class="flex h-full min-h-0 flex-col">
    <p v-if="error" class="border-b border-line px-4 py-2 text-fault" role="alert">{{ error }}</p>
    <p class="shrink-0 px-4 pt-3 text-t2">
      {{ CLAIMS_SOURCE_NOTICE }}
    </p>
    <ClaimRun v-if="store.loaded" class="m-2 shrink-0 self-start" />
    <div class="min-h-0 flex-1 overflow-auto" tabindex="0" role="region" aria-label="Claims">
      <p v-if="!store.loaded" class="px-4 py-6 text-t2">Loading claims…</p>
      <table v-else class="table-plain [&_td]:py-1.5 [&_td]:align-top">
        <thead class="sticky top-0 bg-s0">
          <tr>
            <th scope="col" class="!pl-4">the article says</th>
            <th scope="col" class="w-64">measured</th>
            <th scope="col" class="w-56">verdict</th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="{ claim, figure } in rows"
            :key="claim.id"
            class="hover:bg-s2"
            :class="claim === store.chosen && 'bg-s3'"
          >
            <td class="!pl-4">
              <button
                type="button"
                class="cursor-pointer text-left font-semibold hover:underline"
                :aria-current="claim === store.chosen || undefined"
                @click="store.chosenId = claim.id"
              >
                {{ claim.title }}
              </button>
              <p class="line-clamp-2 text-t2">“{{ claim.says }}”</p>
            </td>
            <td>
              <template v-if="figure">
                <p class="flex flex-wrap items-baseline gap-x-2">
                  <span class="mono">{{ formatMetricWithUnit(figure) }}</span>
                  <span v-if="figure.warning" class="text-leader" :title="figure.warning" aria-label="noisy"
                    >!</span
                  >
                  <span v-if="figure.wanted" class="text-small text-t2">{{
                    formatExpectedMetricRange(figure.wanted)
                  }}</span>
                </p>
                <p class="text-small text-t2">
                  {{ figure.text }}{{ figure.at === '' ? '' : ` (${figure.at})` }}
                </p>
              </template>
              <span v-else class="text-t2">–</span>
            </td>
            <td :class="CLAIM_VERDICT_STYLES[claim.verdict].tone">
              <span class="mr-1 inline-block w-3 text-center font-semibold" aria-hidden="true">{{
                CLAIM_VERDICT_STYLES[claim.verdict].sign
              }}</span
              >{{ describeClaimVerdict(claim) }}
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </div>
</template>
