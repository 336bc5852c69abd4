<script setup lang="ts">
import type { ExperimentRunSummary } from '../../../src-main/api/index.ts';
import { bytes, formatCount, formatDateTime } from '../../../src-main/explain/wording/format.ts';
import { useExperimentsStore } from './experiments-store.ts';

/** Lists all experiment runs on this machine, newest first. */
const experiments = useExperimentsStore();

const STATE: Record<ExperimentRunSummary['state'], { text: string; tone: string }> = {
  running: { text: 'running', tone: 'text-ok' },
  interrupted: { text: 'interrupted', tone: 'text-t1' },
  complete: { text: 'complete', tone: 'text-t2' },
  refused: { text: 'unreadable', tone: 'text-fault' },
};
const ENGINE = { simulation: 'simulation', process: 'processes' } as const;

function trials({ id, done, wanted }: ExperimentRunSummary): string {
  const { running } = experiments;
  const [now, of] =
    running?.id === id && running.wanted > 0 ? [running.done, running.wanted] : [done, wanted];
  return of === null || of === now ? formatCount(now) : `${formatCount(now)} of ${formatCount(of)}`;
}
</script>

<template>
  <p v-if="!experiments.loaded" class="text-t2">Loading results…</p>
  <p v-else-if="experiments.results.length === 0" class="text-t2">
    No results yet. The results of every experiment that you run are saved and listed here.
  </p>
  <div v-else class="overflow-auto" tabindex="0" role="region" aria-label="Results">
    <table class="table-plain">
      <thead>
        <tr>
          <th scope="col" class="w-1/2 !pl-0">experiment</th>
          <th scope="col">engine</th>
          <th scope="col">started</th>
          <th scope="col" class="text-right">trials</th>
          <th scope="col">state</th>
          <th scope="col" class="!pr-4 text-right">size</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in experiments.results" :key="row.id" class="hover:bg-s2">
          <td class="max-w-0 min-w-40 !pl-0">
            <button
              v-if="row.state !== 'refused'"
              type="button"
              class="group block max-w-full cursor-pointer text-left whitespace-normal wrap-anywhere"
              @click="experiments.openId = row.id"
            >
              <span class="text-accent group-hover:underline">{{ row.title }}</span>
              <span v-if="row.distinction" class="block text-t2">{{ row.distinction }}</span>
            </button>
            <span v-else class="block truncate" :title="row.error ?? ''">{{ row.id }}: {{ row.error }}</span>
          </td>
          <td class="whitespace-nowrap text-t2">{{ row.systems ?? ENGINE[row.engine] }}</td>
          <td class="mono whitespace-nowrap text-t2">{{ formatDateTime(row.startedAt) }}</td>
          <td class="mono text-right whitespace-nowrap">{{ trials(row) }}</td>
          <td class="whitespace-nowrap" :class="STATE[row.state].tone">
            {{ STATE[row.state].text }}
            <button
              v-if="row.state === 'interrupted' && !row.isFromOtherCode && experiments.running === null"
              type="button"
              class="chip ml-1"
              :disabled="experiments.obstacle !== null"
              :aria-label="`Resume ${row.title}`"
              @click="experiments.resume(row.id)"
            >
              Resume
            </button>
          </td>
          <td class="mono !pr-4 text-right whitespace-nowrap text-t2">{{ bytes(row.bytes) }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
