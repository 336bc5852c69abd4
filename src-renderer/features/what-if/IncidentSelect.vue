<script setup lang="ts">
import { computed } from 'vue';
import { replaceUnprintable } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useRunStore } from '../../stores/run.ts';
import { useWhatIfPlaceStore, WHOLE_RUN } from '../../stores/place/what-if-place.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { useWhatIfStore } from './what-if-store.ts';

/** Chooses the incident, if the run has several. A replay page lists those with a saved result. */
const run = useRunStore();
const incidents = useIncidentsStore();
const place = useWhatIfPlaceStore();
const store = useWhatIfStore();
const chosen = computed({ get: () => store.incident, set: (number) => place.choose(number) });
const choices = computed(() => {
  const { effects } = incidents;
  // An incident without a row in Summary is listed only if a link or a saved result is about it.
  const listed = incidents.incidents.flatMap(({ number, row, why }) => {
    const effect = effects.find(({ incident }) => incident === number);
    if (!effect && number !== store.incident && !store.savedIncidents.includes(number)) return [];
    const parts = [effect?.when ?? row.when, effect?.label, why.title].filter(Boolean);
    return { number, label: replaceUnprintable(parts.join(' · ')) };
  });
  const all = run.hasServerClocks ? listed : [{ number: WHOLE_RUN, label: 'The whole run' }, ...listed];
  if (HAS_LAB) return incidents.incidents.length > 1 ? all : [];
  return all.filter(({ number }) => store.savedIncidents.includes(number));
});
</script>

<template>
  <label v-if="choices.length > 1" class="flex items-center gap-2">
    <span class="shrink-0 text-t2">Incident</span>
    <select v-model="chosen" class="field min-w-0">
      <option v-for="{ number, label } in choices" :key="number" :value="number">{{ label }}</option>
    </select>
  </label>
</template>
