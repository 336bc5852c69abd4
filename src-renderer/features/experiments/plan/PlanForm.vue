<script setup lang="ts">
import { X } from '@lucide/vue';
import { storeToRefs } from 'pinia';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { PLAN_LIMITS, PLAN_SYSTEM_NAMES, PLAN_SYSTEMS } from '../../../../src-main/api/index.ts';
import { formatCount } from '../../../../src-main/explain/wording/format.ts';
import ChoiceRow from '../../../components/ChoiceRow.vue';
import FileInput from '../../../components/FileInput.vue';
import ProgressBar from '../../../components/ProgressBar.vue';
import { addZone, listZonePairs, removeZone } from './plan-draft.ts';
import { usePlanStore } from './plan-store.ts';
import PlanFormRow from './PlanFormRow.vue';
import PlanNumberField from './PlanNumberField.vue';
import ErrorMessage from '../../../components/ErrorMessage.vue';

/** Asks for the system, the network and the disk, and shows the progress of the plan. */
const store = usePlanStore();
const { draft, progress, problem } = storeToRefs(store);
const form = useTemplateRef('form');
const fileField = useTemplateRef('fileField');
const submitButton = useTemplateRef('submitButton');

const SYSTEMS = PLAN_SYSTEMS.map((value) => ({ value, label: PLAN_SYSTEM_NAMES[value] }));
const DISKS = [
  { value: 'time', label: 'Fsync time' },
  { value: 'scrape', label: 'Prometheus scrape' },
] as const;

const pairs = computed(() => listZonePairs(draft.value.zones));

watch(problem, () => form.value?.querySelector('[role=alert]')?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
});

function submit(): void {
  if (progress.value !== null) {
    store.cancel();
    return;
  }
  store.compute();
  // The fields are disabled during the computation, and would lose the focus.
  if (problem.value === null) submitButton.value?.focus();
}

/** Applies a change that may remove the focused button, and moves the focus to the last zone. */
async function changeZones(change: () => void): Promise<void> {
  change();
  await nextTick();
  [...(form.value?.querySelectorAll<HTMLElement>('[data-zone-name]') ?? [])].at(-1)?.focus();
}
</script>

<template>
  <form ref="form" class="grid max-w-4xl gap-3" aria-label="Your cluster" novalidate @submit.prevent="submit">
    <p class="text-t2">
      Describe your cluster. The lab searches for the shortest safe timeout, and simulates it. It does not
      contact your cluster.
    </p>
    <fieldset class="grid min-w-0 gap-3" :disabled="progress !== null">
      <PlanFormRow label="System" :fields="['system']">
        <ChoiceRow v-model="draft.system" label="System" bare :choices="SYSTEMS" />
      </PlanFormRow>
      <PlanFormRow label="Zones and nodes" :fields="['zones']">
        <div v-for="(zone, at) in draft.zones" :key="zone.key" class="flex items-center gap-1">
          <input
            v-model="zone.name"
            class="field w-20"
            spellcheck="false"
            data-zone-name
            :aria-label="`Name of zone ${at + 1}`"
          />
          <input
            v-model.number="zone.members"
            type="number"
            min="0"
            :max="PLAN_LIMITS.members"
            class="field mono w-13 text-right"
            :aria-label="`Nodes in zone ${at + 1}`"
          />
          <button
            v-if="draft.zones.length > 1"
            type="button"
            class="button button-bare !px-1 text-t2"
            :aria-label="`Remove zone ${at + 1}`"
            @click="changeZones(() => removeZone(draft, zone.key))"
          >
            <X class="size-3.5" aria-hidden="true" />
          </button>
        </div>
        <button
          v-if="draft.zones.length < PLAN_LIMITS.zones"
          type="button"
          class="link"
          @click="changeZones(() => addZone(draft))"
        >
          Add a zone
        </button>
      </PlanFormRow>
      <PlanFormRow
        v-if="pairs.length > 0"
        label="Round-trip times"
        :fields="['roundTrips']"
        hint="As ping reports them. Times within a zone are optional. With one or two zones, an etcd scrape can supply the time."
      >
        <PlanNumberField
          v-for="{ key, between, isWithinZone } in pairs"
          :key="key"
          v-model="draft.roundTripMs[key]"
          :label="isWithinZone ? `Within ${between[0]}` : between.join(' to ')"
          unit="ms"
        />
      </PlanFormRow>
      <PlanFormRow label="Clients" :fields="['clientsIn']">
        <select v-model="draft.clientsIn" class="field" aria-label="Zone of the clients">
          <option :value="null">In the leader’s zone</option>
          <option v-for="zone in draft.zones" :key="zone.key" :value="zone.key">In {{ zone.name }}</option>
        </select>
        <span class="text-small text-t3">For clients elsewhere, add a zone with 0 nodes.</span>
      </PlanFormRow>
      <PlanFormRow
        label="Disk"
        :fields="['fsync', 'fsyncsPerSecond']"
        :hint="
          draft.disk === 'time'
            ? 'Optional. Enter the time of the slowest disk. Only a scrape shows the rare slow fsyncs that cause needless elections.'
            : 'The output of etcd’s /metrics: the whole page, several of them, or only the lines of the fsync histogram.'
        "
      >
        <ChoiceRow v-model="draft.disk" label="What you know about the disk" bare :choices="DISKS" />
        <PlanNumberField
          v-if="draft.disk === 'time'"
          v-model="draft.fsyncMs"
          label="Typical fsync"
          unit="ms"
        />
        <template v-else>
          <PlanNumberField v-model="draft.fsyncsPerSecond" label="Fsyncs per second" />
          <button
            type="button"
            class="button"
            @click="draft.scrapeFile ? (draft.scrapeFile = null) : fileField?.click()"
          >
            {{ draft.scrapeFile ? 'Remove the file' : 'Open a file…' }}
          </button>
          <p v-if="draft.scrapeFile" class="mono w-full wrap-anywhere">{{ draft.scrapeFile.name }}</p>
          <textarea
            v-else
            v-model="draft.pastedScrape"
            class="field mono w-full !py-1 text-small"
            rows="3"
            wrap="off"
            spellcheck="false"
            aria-label="Scrape"
            placeholder='etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 819'
          ></textarea>
        </template>
      </PlanFormRow>
      <PlanFormRow label="Your timers" :fields="['timers']">
        <template v-if="draft.system === 'etcd'">
          <PlanNumberField v-model="draft.heartbeatMs" label="Heartbeat interval" unit="ms" />
          <PlanNumberField v-model="draft.electionMs" label="Election timeout" unit="ms" />
        </template>
        <PlanNumberField v-else v-model="draft.multiplier" label="Multiplier" />
        <span class="text-small text-t3">Optional</span>
      </PlanFormRow>
      <PlanFormRow label="One disk stall" :fields="['stallMs']">
        <PlanNumberField v-model="draft.stallMs" label="The leader’s disk stalls for" unit="ms" />
        <span class="text-small text-t3">Optional</span>
      </PlanFormRow>
    </fieldset>
    <div class="flex min-h-8 items-center gap-3">
      <button ref="submitButton" type="submit" class="button shrink-0" :class="!progress && 'button-primary'">
        {{ progress ? 'Cancel' : 'Recommend timeouts' }}
      </button>
      <template v-if="progress">
        <ProgressBar label="Trials completed" :share="progress.done / (progress.wanted || 1)" />
        <span class="text-t2 tabular-nums">{{
          progress.wanted > 0
            ? `${formatCount(progress.done)} of ${formatCount(progress.wanted)} trials`
            : 'Starting the trials…'
        }}</span>
      </template>
      <ErrorMessage v-else-if="problem?.field === null" class="error-text" :text="problem.text" />
    </div>
    <FileInput ref="fileField" aria-label="Scrape file" @choose="store.openScrape($event[0])" />
  </form>
</template>
