<script setup lang="ts">
import { computed } from 'vue';
import { REPORT_SECTIONS } from '../../../src-main/api/index.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useReportStore } from './report-store.ts';

/** The dialog for choosing the sections and the format of a report. */
const report = useReportStore();
const run = useRunStore();
const connection = useConnectionStore();
const title = computed(() => run.summary?.title ?? run.info?.title ?? 'this run');
const pdf = computed(() => connection.capabilities?.pdf ?? { available: false, reason: undefined });
/** Markdown has only the sections that are text. */
const sections = computed(() =>
  REPORT_SECTIONS.filter(
    ({ name }) => report.format !== 'markdown' || name === 'moments' || name === 'findings',
  ),
);
</script>

<template>
  <ModalDialog
    :open="report.open"
    title="Report"
    class="top-[12vh] max-h-[84vh] w-[min(30rem,92vw)] overflow-y-auto"
    @close="report.cancel()"
  >
    <template #description>
      Save a single file about “{{ title }}” that can be read without Quorum Lab.
    </template>
    <form class="flex flex-col gap-3" @submit.prevent="report.make()">
      <fieldset>
        <legend class="mb-1 text-t2">Sections to include after the summary and the incidents</legend>
        <div class="grid grid-cols-2 gap-x-3">
          <label
            v-for="section in sections"
            :key="section.name"
            class="flex min-h-7 cursor-pointer items-center gap-2"
          >
            <input
              v-model="report.sections"
              type="checkbox"
              class="accent-(--accent)"
              :value="section.name"
            />
            {{ section.name === 'elections' && !run.words.isLed ? 'Ballots' : section.title }}
          </label>
        </div>
      </fieldset>
      <label class="flex min-h-7 cursor-pointer items-center gap-2">
        <input v-model="report.redacted" type="checkbox" class="accent-(--accent)" />
        Redact keys, values, hosts, notes and log lines
      </label>
      <fieldset>
        <legend class="mb-1 text-t2">Format</legend>
        <div class="flex flex-wrap gap-x-5">
          <label class="flex min-h-7 cursor-pointer items-center gap-2">
            <input v-model="report.format" type="radio" class="accent-(--accent)" value="html" />
            HTML page
          </label>
          <label class="flex min-h-7 cursor-pointer items-center gap-2">
            <input v-model="report.format" type="radio" class="accent-(--accent)" value="markdown" />
            Markdown
          </label>
          <label
            class="flex min-h-7 items-center gap-2"
            :class="pdf.available ? 'cursor-pointer' : 'text-t3'"
          >
            <input
              v-model="report.format"
              type="radio"
              class="accent-(--accent)"
              value="pdf"
              :disabled="!pdf.available"
            />
            PDF
          </label>
        </div>
        <p v-if="!pdf.available && pdf.reason" class="text-t2">{{ pdf.reason }}</p>
      </fieldset>
      <p v-if="report.error" class="text-fault wrap-anywhere" role="alert">{{ report.error }}</p>
      <div class="flex items-center justify-end gap-2">
        <span class="mr-auto text-t2" role="status">
          {{ report.progress }}
        </span>
        <button type="button" class="button" @click="report.cancel()">Cancel</button>
        <button type="submit" class="button button-primary" :aria-disabled="report.busy || undefined">
          Save report…
        </button>
      </div>
    </form>
  </ModalDialog>
</template>
