<script setup lang="ts">
import { DialogClose } from 'reka-ui';
import { computed, watch } from 'vue';
import { EXPORT_TABLES } from '../../../src-main/api/index.ts';
import { formatLink } from '../../../src-main/api/links.ts';
import { runCommand } from '../../commands/registry.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { describeImportExportProgress, EXPORT_METHODS } from '../../wording/export-options.ts';
import { copyLinkToClipboard } from '../places/copy-link.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useImportExportStore } from './exchange-store.ts';

/** The Export dialog, which lists the ways to share a run and what the recipient needs for each. */
const exchange = useImportExportStore();
const connection = useConnectionStore();
const place = useLocationStore();
const run = useRunStore();
const runs = useRunsStore();

const isFile = computed(() => ['replay', 'qlab', 'compressed', 'other'].includes(exchange.way));
const isLive = computed(() => runs.byId.get(exchange.target?.runId ?? '')?.status === 'live');
const purpose = computed(() => exchange.formats.find(({ format }) => format === exchange.format)?.purpose);
const action = computed(() => {
  if (exchange.way === 'link') return 'Copy link';
  if (exchange.way === 'report') return 'Choose contents…';
  if (exchange.busy) return 'Exporting…';
  return connection.capabilities?.host === 'browser' ? 'Download' : 'Save…';
});
const canAct = computed(
  () => exchange.way === 'link' || (connection.state !== 'lost' && !(isFile.value && exchange.busy)),
);

watch(
  () => [exchange.way, exchange.format, exchange.table, exchange.redact],
  () => {
    if (!exchange.busy) exchange.forget();
  },
);

function act(): Promise<void> {
  if (exchange.way === 'link') return copyRunLink();
  return exchange.way === 'report' ? goToReport() : exchange.start();
}

/** Copies a link to the run. If the run is currently open, the link includes the playback position. */
async function copyRunLink(): Promise<void> {
  const runId = exchange.target?.runId;
  if (runId === undefined) return;
  const link = (runId === run.runId ? place.link() : null) ?? formatLink({ runId, view: 'timeline' });
  exchange.forget();
  await copyLinkToClipboard(link).then(() => (exchange.done = `Copied: ${link}`), exchange.fail);
}

/** Opens the run and then the report dialog, which describes the open run. */
async function goToReport(): Promise<void> {
  const runId = exchange.target?.runId;
  if (runId === undefined) return;
  await run.open(runId);
  if (run.error !== null) return exchange.fail(run.error);
  exchange.close();
  runCommand('run.report');
}
</script>

<template>
  <ModalDialog
    :open="exchange.target !== null"
    :title="`Export “${exchange.target?.title}”`"
    class="top-[8vh] max-h-[88vh] w-[min(34rem,92vw)] overflow-y-auto"
    @close="exchange.close()"
  >
    <template #description>
      {{
        isLive
          ? 'The run continues. The export contains everything recorded up to that point.'
          : 'Exporting does not change the run.'
      }}
    </template>
    <form class="grid gap-3" @submit.prevent="act()">
      <fieldset class="grid gap-2">
        <legend class="sr-only">Export as</legend>
        <label v-for="it in EXPORT_METHODS" :key="it.way" class="flex cursor-pointer items-start gap-2">
          <input
            v-model="exchange.way"
            type="radio"
            name="way"
            class="mt-0.5 accent-(--accent)"
            :value="it.way"
            :aria-labelledby="`way-${it.way}`"
            :aria-describedby="`needs-${it.way}`"
          />
          <span>
            <span :id="`way-${it.way}`">{{ it.title }}</span>
            <span :id="`needs-${it.way}`" class="block text-small text-t2">{{ it.needs }}</span>
          </span>
        </label>
      </fieldset>
      <div
        v-if="exchange.way === 'replay'"
        class="flex min-h-7 flex-wrap items-center gap-2 border-t border-line pt-3"
      >
        <label class="flex cursor-pointer items-center gap-2">
          <input v-model="exchange.range.isLimited" type="checkbox" class="accent-(--accent)" />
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
            <option v-for="it in exchange.formats" :key="it.format" :value="it.format">{{ it.title }}</option>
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
      <label v-if="isFile" class="flex items-start gap-2 border-t border-line pt-3">
        <input
          v-model="exchange.redact"
          type="checkbox"
          class="mt-0.5 accent-(--accent)"
          aria-describedby="export-redact"
        />
        <span>
          Redact
          <span id="export-redact" class="block text-small text-t2">
            Remove notes, log lines, host names and machine details, and replace keys and values with hashes.
            Equal values stay equal within the file, but the originals cannot be recovered.
          </span>
        </span>
      </label>
      <p v-if="exchange.error" role="alert" class="border-l-2 border-fault pl-3 break-words text-fault">
        {{ exchange.error }}
      </p>
      <div v-else-if="exchange.done" class="flex items-center gap-3 border-l-2 border-ok pl-3">
        <p class="min-w-0 flex-1 wrap-anywhere" data-testid="exported">{{ exchange.done }}</p>
        <button v-if="exchange.shownAs" type="button" class="button shrink-0" @click="exchange.show()">
          Show in folder
        </button>
      </div>
      <p v-else class="text-t2">
        <template v-if="exchange.exporting">{{ describeImportExportProgress(exchange.exporting) }}</template>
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
        <button type="submit" class="button button-primary" :disabled="!canAct">{{ action }}</button>
      </div>
    </form>
  </ModalDialog>
</template>
