<script setup lang="ts">
import { DialogClose } from 'reka-ui';
import { computed, useTemplateRef, watch } from 'vue';
import { EXPORT_TABLES } from '../../../src-main/api/index.ts';
import { formatLink } from '../../../src-main/api/links.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { describeImportExportProgress } from '../../wording/export-options.ts';
import { copyLinkToClipboard } from '../places/copy-link.ts';
import { useLocationStore } from '../places/location-store.ts';
import ComparedRunChoice from './ComparedRunChoice.vue';
import { useImportExportStore } from './exchange-store.ts';
import ReportOptions from './ReportOptions.vue';
import ShareChoice from './ShareChoice.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The Share dialog, which lists the ways to share a run and what the recipient needs for each. */
const exchange = useImportExportStore();
const connection = useConnectionStore();
const place = useLocationStore();
const run = useRunStore();
const runs = useRunsStore();

const isFile = computed(() => exchange.way !== 'link');
const isLive = computed(() => runs.byId.get(exchange.target?.runId ?? '')?.status === 'live');
const purpose = computed(() => exchange.formats.find(({ format }) => format === exchange.format)?.purpose);
const action = computed(() => {
  if (exchange.way === 'link') return 'Copy link';
  if (exchange.busy) return 'Exporting…';
  return connection.capabilities?.host === 'browser' ? 'Download' : 'Save…';
});
const canAct = computed(
  () => exchange.way === 'link' || (connection.state !== 'lost' && !(isFile.value && exchange.busy)),
);

watch(
  () => [
    exchange.way,
    exchange.format,
    exchange.table,
    exchange.redact,
    exchange.isCompressed,
    exchange.report.format,
  ],
  () => {
    if (!exchange.busy) exchange.forget();
  },
);

async function act(): Promise<void> {
  if (canAct.value) await (isFile.value ? exchange.start() : copyRunLink());
}

const form = useTemplateRef('form');
/** Focuses the selected choice, so that the arrow keys change it and Enter exports it. */
function focusChoice(event: Event): void {
  event.preventDefault();
  form.value?.querySelector<HTMLElement>('[name=way]:checked')?.focus();
}

/** Copies a link to the run. If the run is currently open, the link includes the playback position. */
async function copyRunLink(): Promise<void> {
  const runId = exchange.target?.runId;
  if (runId === undefined) return;
  const link = (runId === run.runId ? place.link() : null) ?? formatLink({ runId, view: 'summary' });
  exchange.forget();
  await copyLinkToClipboard(link).then(() => (exchange.done = `Copied: ${link}`), exchange.fail);
}
</script>

<template>
  <ModalDialog
    :open="exchange.target !== null"
    :title="`Share “${exchange.target?.title}”`"
    class="top-[5vh] max-h-[92vh] w-[min(36rem,92vw)] scroll-pb-24 overflow-y-auto"
    @open-auto-focus="focusChoice"
    @close="exchange.close()"
  >
    <template #description>
      Choose how to share this run.
      <template v-if="isLive">This run continues, and the copy contains what has happened so far.</template>
    </template>
    <form ref="form" class="grid gap-3" @submit.prevent="act()">
      <ComparedRunChoice />
      <fieldset class="grid min-w-0 gap-0.5">
        <legend class="sr-only">Share as</legend>
        <ShareChoice way="replay" />
        <ShareChoice way="report" />
        <ShareChoice way="qlab" />
        <details>
          <summary class="w-fit cursor-pointer px-2.5 py-1 text-t2">Other formats and link</summary>
          <ShareChoice way="other" />
          <ShareChoice way="link" />
        </details>
      </fieldset>
      <div v-if="isFile" class="grid gap-2 border-t border-line px-2.5 pt-3">
        <ReportOptions v-if="exchange.way === 'report'" />
        <label v-if="exchange.way === 'qlab'" class="flex cursor-pointer items-center gap-2.5">
          <input v-model="exchange.isCompressed" type="checkbox" class="size-3.5 accent-(--accent)" />
          Compress (.qlab.gz)
        </label>
        <div v-if="exchange.way === 'replay'" class="flex flex-wrap items-center gap-2">
          <label class="flex cursor-pointer items-center gap-2.5">
            <input v-model="exchange.range.isLimited" type="checkbox" class="size-3.5 accent-(--accent)" />
            Keep details only for a time range
          </label>
          <template v-if="exchange.range.isLimited">
            <input
              v-model.number="exchange.range.fromS"
              type="number"
              min="0"
              step="any"
              required
              class="field mono w-20"
              aria-label="From, in seconds since the start"
            />
            to
            <input
              v-model.number="exchange.range.toS"
              type="number"
              :min="exchange.range.fromS + 0.001"
              step="any"
              required
              class="field mono w-20"
              aria-label="To, in seconds since the start"
            />
            s after the start
          </template>
        </div>
        <template v-if="exchange.way === 'other'">
          <label class="grid gap-1">
            <span class="text-t2">Format</span>
            <select v-model="exchange.format" class="field" aria-describedby="export-purpose">
              <option v-for="it in exchange.formats" :key="it.format" :value="it.format">
                {{ it.title }}
              </option>
            </select>
            <span id="export-purpose" class="min-h-9 text-small text-t2">{{ purpose }}</span>
          </label>
          <label v-if="exchange.format === 'csv'" class="grid gap-1">
            <span class="text-t2">Table</span>
            <select v-model="exchange.table" class="field mono">
              <option v-for="name in EXPORT_TABLES" :key="name" :value="name">{{ name }}</option>
            </select>
          </label>
        </template>
        <label class="flex cursor-pointer items-start gap-2.5">
          <input
            v-model="exchange.redact"
            type="checkbox"
            class="mt-0.5 size-3.5 shrink-0 accent-(--accent)"
            aria-describedby="export-redact"
          />
          <span>
            Redact
            <span id="export-redact" class="block text-small text-t2">
              Remove notes, log lines, host names and machine details, and replace keys and values with
              hashes. Equal values stay equal within the file, but the originals cannot be recovered.
            </span>
          </span>
        </label>
      </div>
      <div class="sticky -bottom-4 -mx-4 -mb-4 grid gap-2 bg-s1 px-4 pt-1 pb-4">
        <ErrorMessage v-if="exchange.error" class="error-text" :text="exchange.error" />
        <div v-else-if="exchange.done" class="flex items-center gap-3 border-l-2 border-ok pl-3">
          <p class="min-w-0 flex-1 wrap-anywhere" data-testid="exported">{{ exchange.done }}</p>
          <button v-if="exchange.shownAs" type="button" class="button shrink-0" @click="exchange.show()">
            Show in folder
          </button>
        </div>
        <p v-else class="text-t2" role="status">
          <template v-if="exchange.exporting">{{
            describeImportExportProgress(exchange.exporting)
          }}</template>
          <template v-else-if="exchange.busy">Choose where to save the file.</template>
          <template v-else>&nbsp;</template>
        </p>
        <div class="flex justify-end gap-2">
          <button
            v-if="exchange.exporting"
            type="button"
            class="button"
            @click="exchange.cancel(exchange.exporting)"
          >
            Cancel export
          </button>
          <DialogClose v-else class="button">Close</DialogClose>
          <button type="submit" class="button button-primary" :aria-disabled="!canAct || undefined">
            {{ action }}
          </button>
        </div>
      </div>
    </form>
  </ModalDialog>
</template>
