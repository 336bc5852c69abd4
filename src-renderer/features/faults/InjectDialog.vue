<script setup lang="ts">
import { ListboxContent, ListboxFilter, ListboxGroup, ListboxGroupLabel, ListboxItem } from 'reka-ui';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { formatShortcut } from '../../commands/keys.ts';
import { rankMatches } from '../../commands/match.ts';
import {
  getCommandAvailability,
  getCommandShortcut,
  isCommandHidden,
  runCommand,
} from '../../commands/registry.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import SearchList from '../../components/SearchList.vue';
import { useClusterControlStore } from '../../stores/control.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import {
  FAULT_CATALOGUE,
  FAULT_GROUPS,
  findFaultCatalogueEntry,
  getFaultSearchText,
} from '../../../src-main/api/index.ts';
import { formatFaultTargets } from '../../../src-main/explain/wording/faults.ts';
import FaultForm from './FaultForm.vue';
import { useFaultsStore } from './faults-store.ts';
import LinkChoice from './LinkChoice.vue';
import { NODE_OPERATIONS } from './node-operations.ts';

/**
 * The dialog for injecting a fault: choose the fault, then its target, then its parameters. Enter advances to
 * the next step. With a node selected, the list also has the operator's commands for that node.
 */
const faults = useFaultsStore();
const query = ref('');
const control = useClusterControlStore();
const selection = useSelectionStore();
const details = useTemplateRef('details');

const entry = computed(() =>
  faults.dialogType === null ? undefined : findFaultCatalogueEntry(faults.dialogType),
);

interface Choice {
  readonly command: string;
  readonly group: string;
  readonly label: string;
  readonly does: string;
  /** Further words under which a search finds the choice. */
  readonly keywords: string;
  readonly obstacle: string | null;
}

const MANAGE = 'Manage the node';
const choices = computed<Choice[]>(() =>
  [
    ...FAULT_CATALOGUE.filter((one) => selection.links.length === 0 || one.scope === 'links').map((one) => ({
      command: `fault.${one.type}`,
      group: one.group,
      label: one.listTitle ?? one.title,
      does: one.does,
      keywords: getFaultSearchText(one),
      // A plain kill is in the node's menu, so this one is for crash points.
      obstacle: control.lacks(one.type === 'kill' ? 'crash-points' : one.type),
    })),
    ...(selection.nodeId === null ? [] : NODE_OPERATIONS).flatMap((one) => {
      const state = getCommandAvailability(one.command);
      return state === false
        ? []
        : { ...one, group: MANAGE, keywords: one.label, obstacle: state === true ? null : state };
    }),
  ].filter(({ command }) => !isCommandHidden(command)),
);
const groups = computed(() => {
  const found = rankMatches(query.value, choices.value, (one) => `${one.keywords} ${one.group} ${one.does}`);
  // Search results are sorted by relevance. Without a query, faults are listed by group.
  if (query.value.trim() !== '') return [{ name: 'Results', entries: found }];
  return [...FAULT_GROUPS, MANAGE]
    .map((name) => ({ name, entries: found.filter((one) => one.group === name) }))
    .filter(({ entries }) => entries.length > 0);
});
const title = computed(() => {
  if (entry.value) return entry.value.fullTitle;
  const target = selection.nodeId ?? formatFaultTargets(selection.links);
  return target === '' ? 'Inject a fault' : `Inject a fault on ${target}`;
});

watch(
  () => faults.dialogOpen,
  async (open) => {
    if (!open) return;
    query.value = '';
    if (faults.dialogType !== null) await toDetails();
  },
);

/** Focuses the next input: the target if none is chosen yet, otherwise the parameters. */
async function toDetails(): Promise<void> {
  await nextTick();
  await nextTick();
  const selector =
    faults.dialogTargets.length === 0
      ? '[data-targets] button'
      : '[data-fault-form] :is(input, select, button[type=submit])';
  details.value?.querySelector<HTMLElement>(selector)?.focus();
}

function choose(command: unknown): void {
  if (typeof command !== 'string') return;
  const chosen = FAULT_CATALOGUE.find(({ type }) => `fault.${type}` === command);
  if (chosen) {
    faults.ask(chosen.type);
    void toDetails();
  } else if (runCommand(command)) faults.dialogOpen = false;
}

function back(): void {
  faults.dialogType = null;
  query.value = '';
}

function keyOf({ command }: Choice): string | undefined {
  const key = getCommandShortcut(command);
  return key === undefined ? undefined : formatShortcut(key);
}
function setNode(node: string): void {
  faults.dialogTargets = [node];
  void toDetails();
}
</script>

<template>
  <ModalDialog
    :open="faults.dialogOpen"
    :title="title"
    class="top-[10vh] max-h-[82vh] w-[min(38rem,94vw)] overflow-y-auto"
    data-testid="inject-dialog"
    @close="faults.dialogOpen = false"
  >
    <template #description>
      <template v-if="entry">
        <button type="button" class="cursor-pointer text-accent hover:underline" @click="back">
          Choose another fault
        </button>
      </template>
      <template v-else>Choose a fault from the list, or type to search.</template>
    </template>
    <SearchList v-if="!entry" @choose="choose">
      <ListboxFilter
        v-model="query"
        auto-focus
        class="field mb-2 w-full"
        placeholder="delay, kill, clock…"
        aria-label="Find a fault"
      />
      <ListboxContent class="max-h-[52vh] overflow-y-auto" aria-label="Faults" tabindex="-1">
        <ListboxGroup v-for="group in groups" :key="group.name" class="mb-1">
          <ListboxGroupLabel class="heading px-2 pt-1">{{ group.name }}</ListboxGroupLabel>
          <ListboxItem
            v-for="one in group.entries"
            :key="one.command"
            :value="one.command"
            :disabled="one.obstacle !== null"
            :title="one.obstacle ?? one.does"
            :data-command="one.command"
            class="menu-item"
          >
            <span class="min-w-0 truncate"
              >{{ one.label }}
              <span class="ml-1 text-t2">{{
                one.obstacle === null ? one.does : `Unavailable: ${one.obstacle}`
              }}</span></span
            >
            <kbd v-if="keyOf(one)" class="key shrink-0">{{ keyOf(one) }}</kbd>
          </ListboxItem>
        </ListboxGroup>
      </ListboxContent>
    </SearchList>
    <div v-else ref="details" class="grid gap-3">
      <div data-targets>
        <p class="mb-1 text-t2">
          On
          <strong v-if="faults.dialogTargets.length > 0" class="font-semibold text-t1">{{
            formatFaultTargets(faults.dialogTargets)
          }}</strong>
          <template v-else>{{ entry.scope === 'node' ? 'which node?' : 'which links?' }}</template>
        </p>
        <div v-if="entry.scope === 'node'" class="flex flex-wrap gap-1" role="group" aria-label="Node">
          <button
            v-for="node in faults.nodes"
            :key="node"
            type="button"
            class="button mono"
            :aria-pressed="faults.dialogTargets.includes(node)"
            :class="faults.dialogTargets.includes(node) && '!border-t3 !bg-s3'"
            @click="setNode(node)"
          >
            {{ node }}
          </button>
        </div>
        <LinkChoice v-else v-model="faults.dialogTargets" :nodes="faults.nodes" />
      </div>
      <FaultForm :type="entry.type" :targets="faults.dialogTargets" @close="faults.dialogOpen = false" />
    </div>
  </ModalDialog>
</template>
