<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import InspectorSection from '../../components/InspectorSection.vue';
import { useQueryStore } from './query-store.ts';

/** The presets, the user's earlier queries and the tables of the trace. Choosing a query runs it. */
const query = useQueryStore();
const ROW =
  'block w-full cursor-pointer rounded px-1.5 py-1 text-left hover:bg-s2 focus-visible:-outline-offset-2 aria-[current]:bg-s3';
const PRESETS_SHOWN = 5;
const showsAll = ref(false);
const all = computed(() => query.description?.presets ?? []);
const presets = computed(() => (showsAll.value ? all.value : all.value.slice(0, PRESETS_SHOWN)));
const list = useTemplateRef('list');

/** The button disappears, so the focus moves to the first preset that it reveals. */
async function showAll(): Promise<void> {
  showsAll.value = true;
  await nextTick();
  list.value?.querySelectorAll('button')[PRESETS_SHOWN]?.focus();
}

function choose(sql: string): void {
  query.sql = sql;
  void query.execute();
}
</script>

<template>
  <InspectorSection title="Presets">
    <ul ref="list" class="-mx-1.5">
      <li v-for="{ title, sql } in presets" :key="title">
        <button
          type="button"
          :class="ROW"
          :aria-current="sql === query.sql || undefined"
          @click="choose(sql)"
        >
          {{ title }}
        </button>
      </li>
    </ul>
    <button v-if="presets.length < all.length" type="button" class="link mt-1" @click="showAll">
      Show all {{ all.length }} presets
    </button>
  </InspectorSection>
  <InspectorSection v-if="query.history.length > 0" title="History">
    <template #aside>
      <button type="button" class="link" @click="query.history = []">Clear</button>
    </template>
    <ul class="-mx-1.5 max-h-44 overflow-y-auto">
      <li v-for="sql in query.history" :key="sql">
        <button type="button" class="mono truncate" :class="ROW" :title="sql" @click="choose(sql)">
          {{ sql }}
        </button>
      </li>
    </ul>
  </InspectorSection>
  <InspectorSection>
    <details>
      <summary class="heading cursor-pointer">Tables</summary>
      <details v-for="(columns, table) in query.description?.tables" :key="table" class="mono pl-3.5">
        <summary class="cursor-pointer py-1">{{ table }}</summary>
        <p class="pb-1 pl-3.5 text-t2">{{ columns.join(', ') }}</p>
      </details>
    </details>
  </InspectorSection>
</template>
