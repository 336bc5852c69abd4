<script setup lang="ts">
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import type { EventFilter, EventKind, RowPosition } from '../../../../src-main/api/index.ts';
import {
  compareRowPositions,
  EVENT_KINDS,
  getPositionAt,
  parseEventId,
} from '../../../../src-main/api/index.ts';
import { pluralize } from '../../../../src-main/explain/wording/format.ts';
import { getDecimalsForRows } from '../../../../src-main/explain/wording/time.ts';
import ChoiceRow from '../../../components/ChoiceRow.vue';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useTimestampFormatter } from '../../../stores/run-clock.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useSelectionStore } from '../../../stores/selection.ts';
import { useTimelineFilterStore } from '../../../stores/timeline-filter.ts';
import { useTimelineStore } from '../../../stores/timeline.ts';
import { formatLogCause } from '../../../../src-main/explain/timeline/faults/log-causes.ts';
import { useLogCausesStore } from '../../incidents/log-causes-store.ts';
import { useThrottledRef } from '../throttled-ref.ts';
import { EVENT_GROUPS } from './event-groups.ts';
import { PAGE_ROWS, useRowWindow } from './row-window.ts';
import { matchesFilter, toTableRow, type TableRow } from './table-rows.ts';

/** The table of all events, messages, operations or ballots. It follows the cursor, and loads rows as the user scrolls. */
const run = useRunStore();
const when = useTimestampFormatter();
const cursor = useCursorStore();
const selection = useSelectionStore();
const timeline = useTimelineStore();
const timelineFilter = useTimelineFilterStore();
const diagnosis = useLogCausesStore();
const scroller = useTemplateRef('scroller');
const body = useTemplateRef('body');

const TYPE_HEADS = { events: 'kind', messages: 'type', operations: 'call', ballots: 'ballot' } as const;
/** The page size for rows that are filtered after they are read. */
const SEARCHED_ROWS = 2_000;
/** More rows are loaded when the user scrolls this close to the first or last one. */
const MARGIN_PX = 1_000;
const CURSOR_INTERVAL_MS = 150;
const LIVE_INTERVAL_MS = 1_000;

const what = computed({ get: () => timeline.table ?? 'events', set: (name) => (timeline.table = name) });
const choices = computed(() => [
  ...(run.words.isLed ? [] : [{ value: 'ballots', label: 'Ballots' } as const]),
  { value: 'events', label: 'Events' } as const,
  { value: 'messages', label: 'Messages' } as const,
  ...(run.hasClients ? [{ value: 'operations', label: 'Operations' } as const] : []),
]);
const filter = computed<EventFilter>(() => {
  const kinds: readonly EventKind[] | undefined =
    EVENT_GROUPS.find(({ name }) => name === timeline.eventGroup)?.kinds ??
    (run.isProgram && !timeline.standardError ? EVENT_KINDS.filter((kind) => kind !== 'said') : undefined);
  return { ...timelineFilter.filter, ...(kinds && { kinds: [...kinds] }) };
});
const request = computed(() => ({
  table: what.value,
  filter: filter.value,
  heartbeats: timeline.heartbeats,
  limit: timelineFilter.active && ['operations', 'ballots'].includes(what.value) ? SEARCHED_ROWS : PAGE_ROWS,
}));
const { loaded, isLoading, error, open, extend, covers } = useRowWindow(async (start, isBackward) => {
  const { items, next } = await run.query('tablePage', { ...request.value, start, isBackward });
  const all = items.map((item) => toTableRow(item, run.words));
  return { rows: all.filter((row) => matchesFilter(row, filter.value)), next };
});
const rows = computed(() => loaded.value?.rows ?? []);
/** The diagnosed causes, by the events that are their evidence. */
const causesByEvent = computed(() =>
  Map.groupBy(
    diagnosis.causes.flatMap((cause) => cause.events.map((id) => ({ id, title: formatLogCause(cause) }))),
    ({ id }) => id,
  ),
);
const isComplete = computed(() => loaded.value?.earlier === null && loaded.value.later === null);
const decimals = computed(() => getDecimalsForRows(rows.value.map(({ position }) => position[0])));
const status = computed(() => {
  if (loaded.value === null) return '';
  if (isComplete.value) return pluralize(rows.value.length, what.value.slice(0, -1));
  return rows.value.length < PAGE_ROWS && isLoading.value ? 'Searching…' : `Scroll for more ${what.value}`;
});

/** The cursor as a row position. Among the events of one timestamp, it is at the selected one. */
const cursorPosition = computed<RowPosition>(() => {
  const atNs = Math.round(cursor.atNs);
  const event =
    what.value === 'events' && selection.item?.kind === 'event' && parseEventId(selection.item.id);
  return event ? [atNs, event.source, event.incarnation, event.seq] : getPositionAt(atNs);
});
const chosen = computed(() => {
  const { kind, id } = selection.item ?? {};
  return (
    rows.value.find((row) => row.selects === kind && row.id === id) ??
    (kind === 'message' ? rows.value.find((row) => row.messageId === id) : undefined)
  );
});
/** The first row at or after the cursor, or else the last row. Undefined if that row is not loaded. */
const current = computed(() => {
  if (chosen.value?.position[0] === cursorPosition.value[0]) return chosen.value;
  if (!covers(cursorPosition.value)) return undefined;
  return (
    rows.value.find(({ position }) => compareRowPositions(position, cursorPosition.value) >= 0) ??
    rows.value.at(-1)
  );
});
/** The one row that is reachable with Tab. */
const tabStop = computed(() => chosen.value ?? current.value ?? rows.value[0]);

/** True until the user scrolls away from the cursor, and again when the cursor moves. */
let followsCursor = true;
/** The last known scroll position, which distinguishes the user's scrolling from the table's own. */
let scrollTop = 0;

function findElement(id: string | undefined): HTMLElement | undefined {
  return [...(body.value?.rows ?? [])].find(({ dataset }) => dataset['id'] === id);
}
function findTopElement(): HTMLElement | undefined {
  return [...(body.value?.rows ?? [])].find(({ offsetTop }) => offsetTop >= (scroller.value?.scrollTop ?? 0));
}
function scrollTo(top: number): void {
  if (!scroller.value) return;
  scroller.value.scrollTop = top;
  scrollTop = scroller.value.scrollTop;
}
function revealCurrent(): void {
  const [row, pane] = [findElement(current.value?.id), scroller.value];
  if (!row || !pane) return;
  const top = row.offsetTop - pane.scrollTop;
  const headerPx = body.value?.offsetTop ?? 0;
  if (top < headerPx - 1 || top + row.offsetHeight > pane.clientHeight + 1)
    scrollTo(row.offsetTop - pane.clientHeight / 3);
}

/** Brings the cursor's row into view if the table follows it, and loads the rows that will be visible next. */
function update(): void {
  const pane = scroller.value;
  if (!pane || isLoading.value || loaded.value === null) return;
  if (followsCursor) revealCurrent();
  const isNearEnd = pane.scrollHeight - pane.scrollTop - pane.clientHeight < MARGIN_PX;
  if (loaded.value.later && isNearEnd) void extend('later');
  else if (pane.scrollTop < MARGIN_PX) void extend('earlier');
}
function onScroll(): void {
  const pane = scroller.value;
  if (!pane) return;
  // The browser also scrolls when the rows become shorter than the scroll position.
  if (Math.abs(pane.scrollTop - Math.min(scrollTop, pane.scrollHeight - pane.clientHeight)) > 1) {
    cursor.pause();
    followsCursor = false;
  }
  scrollTop = pane.scrollTop;
  update();
}

// Keep the visible rows in place while rows are added or dropped above them.
watch(loaded, async () => {
  const anchor = findTopElement();
  const offset = (anchor?.offsetTop ?? 0) - (scroller.value?.scrollTop ?? 0);
  await nextTick();
  scrollTo(anchor?.isConnected ? anchor.offsetTop - offset : 0);
  update();
});
watch(
  () => run.info && JSON.stringify([run.runId, request.value]),
  (key) => {
    followsCursor = true;
    loaded.value = null;
    if (key !== null) void open(cursorPosition.value);
  },
  { immediate: true },
);
watch(
  () => cursorPosition.value.join(),
  () => {
    // A scroll event arrives with the next frame. One from before this move must not cancel the return to the cursor.
    if (!followsCursor) scrollTop = scroller.value?.scrollTop ?? scrollTop;
    followsCursor = true;
  },
);
// A cursor that moves during a read is followed when the read has ended, so that reads do not queue up.
watch(
  useThrottledRef(() => [cursorPosition.value, isLoading.value], CURSOR_INTERVAL_MS),
  () => {
    if (isLoading.value || loaded.value === null) return;
    if (followsCursor && !covers(cursorPosition.value)) void open(cursorPosition.value);
    else update();
  },
);
// In a live run, the last rows are read again, because more follow and their outcomes change.
watch(
  useThrottledRef(() => `${run.endNs} ${run.live}`, LIVE_INTERVAL_MS),
  () => {
    if (loaded.value?.later !== null || (isLoading.value && run.live)) return;
    const topId = followsCursor ? undefined : findTopElement()?.dataset['id'];
    void open(rows.value.find(({ id }) => id === topId)?.position ?? cursorPosition.value);
  },
);

function go(row: TableRow): void {
  cursor.pauseAt(row.position[0]);
  selection.select(row.selects, row.id);
}
function move(row: TableRow, by: number): void {
  const next = rows.value[rows.value.indexOf(row) + by];
  if (!next) return;
  go(next);
  findElement(next.id)?.focus();
}
function onKeydown(event: KeyboardEvent, row: TableRow): void {
  if (event.key === 'ArrowDown') move(row, 1);
  else if (event.key === 'ArrowUp') move(row, -1);
  else if (event.key === 'Enter' || event.key === ' ') go(row);
  else return;
  event.preventDefault();
}
</script>

<template>
  <div class="flex h-full min-h-0 flex-col bg-s0">
    <div class="flex min-h-9 flex-wrap items-center gap-x-3 gap-y-1 border-b border-line px-3 py-1">
      <ChoiceRow v-model="what" label="Rows" :choices="choices" />
      <select v-if="what === 'events'" v-model="timeline.eventGroup" class="field" aria-label="Event kind">
        <option :value="null">all kinds</option>
        <option
          v-for="choice in EVENT_GROUPS.filter(({ isOfProgram }) => run.isProgram || !isOfProgram)"
          :key="choice.name"
          :value="choice.name"
        >
          {{ choice.name === 'elections' && !run.words.isLed ? 'ballots' : choice.name }}
        </option>
      </select>
      <span class="ml-auto text-t3" role="status">{{ status }}</span>
    </div>
    <p v-if="error" class="px-3.5 py-2 text-fault" role="alert">
      {{ error }} <button type="button" class="link" @click="open(cursorPosition)">Try again</button>
    </p>
    <div
      ref="scroller"
      class="min-h-0 flex-1 scroll-pt-7 overflow-auto [overflow-anchor:none]"
      @scroll.passive="onScroll"
    >
      <table class="table-plain" role="grid" :aria-label="`${what} of the run`">
        <thead class="sticky top-0 bg-s0">
          <tr>
            <th scope="col" class="w-32 text-right">time</th>
            <th scope="col" class="w-24">{{ what === 'messages' ? 'link' : 'source' }}</th>
            <th scope="col" class="w-40">{{ TYPE_HEADS[what] }}</th>
            <th scope="col">description</th>
          </tr>
        </thead>
        <tbody ref="body">
          <tr
            v-for="row in rows"
            :key="row.id"
            :data-id="row.id"
            class="cursor-pointer hover:bg-s2 focus-visible:-outline-offset-2"
            :class="[row === chosen && 'bg-s3', row === current && 'shadow-[inset_3px_0_var(--accent)]']"
            :aria-selected="row === chosen"
            :aria-current="row === current ? 'time' : undefined"
            :tabindex="row === tabStop ? 0 : -1"
            @click="go(row)"
            @keydown="onKeydown($event, row)"
          >
            <td class="mono text-right whitespace-nowrap text-t2">{{ when(row.position[0], decimals) }}</td>
            <td class="mono whitespace-nowrap">{{ row.source }}</td>
            <td class="mono whitespace-nowrap text-t2">{{ row.kind }}</td>
            <td class="wrap-anywhere">
              <span :class="row.kind === 'said' && 'line-clamp-3'">{{ row.text }}</span>
              <span v-for="({ title }, at) in causesByEvent.get(row.id)" :key="at" class="block text-fault"
                >Evidence for: {{ title }}</span
              >
            </td>
          </tr>
        </tbody>
      </table>
      <p v-if="rows.length === 0 && isComplete" class="px-3.5 py-3 text-t2">
        {{
          Object.keys(filter).length > 0 ? `No ${what} in this run match the filter.` : `No ${what} to show.`
        }}
      </p>
    </div>
  </div>
</template>
