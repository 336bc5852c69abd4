<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { findFaultCatalogueEntry, type FaultType } from '../../../src-main/api/index.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import AboutFault from './AboutFault.vue';
import type { FaultFormResult, FaultParameters } from './draft.ts';
import { defaultFaultParameters, buildFaultFromForm, hasConfigurableDuration } from './draft.ts';
import FaultFields from './FaultFields.vue';
import { useFaultsStore } from './faults-store.ts';

/**
 * The form for one fault, with the button that injects it. Validation errors are shown next to the button. An
 * invalid fault can still be submitted, and the backend then rejects it.
 */
const props = defineProps<{ type: FaultType; targets: readonly string[] }>();
const emit = defineEmits<{ close: [] }>();

const control = useClusterControlStore();
const faults = useFaultsStore();
const entry = computed(() => findFaultCatalogueEntry(props.type));
const parameters = ref<FaultParameters>({});
const seconds = ref<number | ''>('');
const refusal = ref<string | null>(null);
const busy = ref(false);

watch(
  () => props.type,
  () => {
    parameters.value = entry.value ? defaultFaultParameters(entry.value) : {};
    seconds.value = '';
  },
  { immediate: true },
);
watch([() => props.type, () => props.targets, parameters, seconds], () => (refusal.value = null));

const draft = computed<FaultFormResult>(() =>
  entry.value
    ? buildFaultFromForm(entry.value, props.targets, parameters.value)
    : { flaw: 'Choose a fault.' },
);
/**
 * The fault to send. It is sent even if the backend will reject it, so that the trace records the attempt.
 */
const asked = computed(() => ('fault' in draft.value ? draft.value.fault : draft.value.asked));
/** The reason why the form cannot be submitted at all, or null if it can. */
const obstacle = computed(() => {
  if (control.ready !== true)
    return control.ready === false ? 'No cluster is running.' : `Unavailable: ${control.ready}`;
  const lack = control.lacks(asked.value ?? props.type);
  if (lack !== null) return `Unavailable: ${lack}`;
  return asked.value === undefined && 'flaw' in draft.value ? draft.value.flaw : null;
});
/** The reason why the backend is expected to reject the fault, or null if the UI finds no problem. */
const flaw = computed(() => {
  if ('flaw' in draft.value) return draft.value.flaw;
  if (seconds.value !== '' && !(seconds.value > 0)) return 'The duration must be greater than 0 s.';
  return faults.conflict(draft.value.fault) ?? null;
});

async function begin(): Promise<void> {
  const fault = asked.value;
  if (fault === undefined || obstacle.value !== null || busy.value) return;
  const foreseen = flaw.value;
  busy.value = true;
  refusal.value = null;
  try {
    await faults.inject(fault, seconds.value === '' ? undefined : seconds.value * 1_000);
    emit('close');
  } catch (cause) {
    refusal.value = foreseen ?? formatError(cause);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <form v-if="entry" class="grid gap-2" :data-fault-form="type" @submit.prevent="begin">
    <p class="text-t2">{{ entry.does }} <AboutFault :type="type" /></p>
    <div class="grid grid-cols-[minmax(4rem,auto)_1fr] items-center gap-x-2 gap-y-1.5">
      <FaultFields v-model="parameters" :entry="entry" />
      <template v-if="hasConfigurableDuration(type)">
        <label :for="`${type}-length`" class="text-t2">duration</label>
        <div class="flex items-center gap-1.5">
          <input
            :id="`${type}-length`"
            v-model="seconds"
            type="number"
            step="any"
            class="field mono w-20"
            placeholder="∞"
            :aria-describedby="`${type}-length-unit`"
          />
          <span :id="`${type}-length-unit`" class="text-t2"
            >s (leave empty to keep the fault until you end it)</span
          >
        </div>
      </template>
    </div>
    <div class="flex items-start gap-2">
      <p
        v-if="refusal ?? obstacle ?? flaw"
        class="min-w-0 self-center"
        :class="refusal ? 'text-fault' : 'text-t2'"
        :role="refusal ? 'alert' : undefined"
        data-testid="refusal"
      >
        {{ refusal ?? obstacle ?? flaw }}
      </p>
      <button type="button" class="button ml-auto shrink-0" @click="emit('close')">Cancel</button>
      <button
        type="submit"
        class="button button-fault shrink-0"
        :aria-disabled="obstacle !== null || busy || undefined"
      >
        {{ busy ? 'Injecting…' : entry.title }}
      </button>
    </div>
  </form>
</template>
