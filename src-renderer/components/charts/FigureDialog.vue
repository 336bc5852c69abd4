<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue';
import {
  COLUMN_WIDTHS,
  cropFigure,
  drawFigure,
  renderFigureCsv,
  renderFigureSvg,
} from '../../../src-main/api/index.ts';
import type { Figure, FigureKind, FigureStyle } from '../../../src-main/api/index.ts';
import { downloadFile } from '../../bridge/download.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { toSvgDataUrl } from '../../../src-main/explain/drawing/svg-image.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import ChoiceRow from '../ChoiceRow.vue';
import ModalDialog from '../ModalDialog.vue';
import { convertToPrintPng } from './rasterize.ts';
import renderPdf from './render-pdf.ts';
import ErrorMessage from '../ErrorMessage.vue';

/** Exports a figure for a paper. The user sets its size, labels and style, and sees a preview. */
const props = defineProps<{ open: boolean; figures: readonly Figure[]; initial: Figure; stem: string }>();
const emit = defineEmits<{ close: [] }>();
const { error, attempt } = useActionWithError();

/** The height of the text on a typical page: 9 inches, in points. */
const PAGE_HEIGHT = 648;
const FORMATS = ['csv', 'png', 'svg', ...(HAS_LAB ? (['pdf'] as const) : [])] as const;
const LABELS = {
  title: 'Title',
  xLabel: 'X axis',
  yLabel: 'Y axis',
  note: 'Note',
  legendTitle: 'Legend',
} as const;

const KIND_NAMES: Record<FigureKind, string> = {
  parameter: 'Statistic',
  cdf: 'CDF',
  histogram: 'Histogram',
  boxes: 'Boxes',
  lines: 'Lines',
  dots: 'Dots',
  bars: 'Bars',
  stacks: 'Stacked bars',
};
const kind = ref(props.initial.kind);
watch(
  () => props.initial,
  (initial) => (kind.value = initial.kind),
);
const whole = computed(() => props.figures.find((one) => one.kind === kind.value) ?? props.initial);
const canCrop = computed(() => whole.value.kind === 'lines' || whole.value.kind === 'dots');
/** The ends of the x axis. An empty field sets no limit. */
const range = reactive<Record<'from' | 'to', number | ''>>({ from: '', to: '' });
const figure = computed(() => {
  const { from, to } = range;
  return canCrop.value
    ? cropFigure(whole.value, from === '' ? -Infinity : from, to === '' ? Infinity : to)
    : whole.value;
});
const columns = ref<1 | 2>(1);
const style = ref<FigureStyle>('dashes');
const isGrey = ref(false);
/** The user's texts, keyed by the default that they replace, so that they do not carry over to other data. */
const edits = reactive(new Map<string, string>());
const toField = (place: string, label: string, text: string) => {
  const key = `${place}:${text}`;
  return { key, place, label, value: edits.get(key) ?? text };
};
const labelField = (place: keyof typeof LABELS) => toField(place, LABELS[place], figure.value[place] ?? '');
const seriesField = (name: string, at: number) => toField(`series ${at}`, `Series ${at + 1}`, name);
const fields = computed(() => [
  ...(['title', 'xLabel', 'yLabel', 'note'] as const).map(labelField),
  ...(figure.value.legendTitle ? [labelField('legendTitle')] : []),
  ...figure.value.series.flatMap(({ name }, at, all) =>
    name === '' && all.length === 1 ? [] : [seriesField(name, at)],
  ),
]);
const edited = computed<Figure>(() => ({
  ...figure.value,
  title: labelField('title').value,
  xLabel: labelField('xLabel').value,
  yLabel: labelField('yLabel').value,
  note: labelField('note').value,
  legendTitle: labelField('legendTitle').value,
  series: figure.value.series.map((one, at) => ({ ...one, name: seriesField(one.name, at).value })),
}));
const drawing = computed(() =>
  drawFigure(edited.value, { width: COLUMN_WIDTHS[columns.value], style: style.value }),
);
const svg = computed(() => renderFigureSvg(drawing.value));
const size = computed(() =>
  [drawing.value.width, drawing.value.height].map((points) => (points / 72).toFixed(2)).join(' × '),
);

/** A label that was cleared keeps its default in the CSV, which needs names for its columns and series. */
function renderData(): string {
  const { xLabel, yLabel, series } = edited.value;
  return renderFigureCsv({
    ...edited.value,
    xLabel: xLabel || figure.value.xLabel,
    yLabel: yLabel || figure.value.yLabel,
    series: series.map((one, at) => ({ ...one, name: one.name || (figure.value.series[at]?.name ?? '') })),
  });
}

function reset(): void {
  edits.clear();
  Object.assign(range, { from: '', to: '' });
}

function edit(key: string, event: Event): void {
  edits.set(key, (event.target as HTMLInputElement).value);
}

async function encode(format: (typeof FORMATS)[number]): Promise<Blob> {
  if (format === 'csv') return new Blob([renderData()], { type: 'text/csv' });
  if (format === 'pdf') return renderPdf(drawing.value);
  const image = new Blob([svg.value], { type: 'image/svg+xml' });
  return format === 'svg' ? image : convertToPrintPng(image);
}

function save(format: (typeof FORMATS)[number]): void {
  void attempt(async () => downloadFile(`${props.stem}.${format}`, await encode(format)));
}
</script>

<template>
  <ModalDialog
    :open="open"
    title="Export figure"
    class="top-[6vh] w-[min(64rem,94vw)]"
    @close="emit('close')"
  >
    <template #description
      >The figure is {{ size }} inches{{
        drawing.height > PAGE_HEIGHT
          ? ', which is too tall for a page. Plot fewer rows.'
          : '. Insert it in your paper without scaling.'
      }}</template
    >
    <div class="flex max-h-[66vh] gap-4">
      <div class="grid w-80 shrink-0 content-start gap-2 overflow-y-auto p-0.5">
        <ChoiceRow
          v-if="figures.length > 1"
          v-model="kind"
          label="Chart"
          :choices="figures.map((one) => ({ value: one.kind, label: KIND_NAMES[one.kind] }))"
        />
        <ChoiceRow
          v-model="columns"
          label="Width"
          :choices="[
            { value: 1, label: 'One column' },
            { value: 2, label: 'Two columns' },
          ]"
        />
        <ChoiceRow
          v-model="style"
          label="Style"
          :choices="[
            { value: 'dashes', label: 'Black and white' },
            { value: 'colour', label: 'Colour' },
          ]"
        />
        <label class="flex cursor-pointer items-center gap-1.5 text-t2">
          <input v-model="isGrey" type="checkbox" /> Preview in greyscale
        </label>
        <div
          v-if="canCrop"
          class="flex items-center gap-2 text-t2"
          role="group"
          aria-label="Range of the X axis"
        >
          <span class="w-16 shrink-0">X range</span>
          <input
            v-model.number="range.from"
            type="number"
            step="any"
            class="field w-0 flex-1"
            aria-label="From"
            placeholder="start"
          />
          to
          <input
            v-model.number="range.to"
            type="number"
            step="any"
            class="field w-0 flex-1"
            aria-label="To"
            placeholder="end"
          />
        </div>
        <label v-for="{ key, place, label, value } in fields" :key="key" class="flex items-center gap-2">
          <span class="w-16 shrink-0 text-t2">{{ label }}</span>
          <component
            :is="place === 'note' ? 'textarea' : 'input'"
            class="field min-w-0 flex-1"
            :rows="place === 'note' ? 3 : undefined"
            maxlength="500"
            :value="value"
            @input="edit(key, $event)"
          />
        </label>
      </div>
      <div
        class="min-w-0 flex-1 overflow-auto rounded border border-line bg-s0 p-2"
        role="group"
        aria-label="Preview"
        tabindex="0"
      >
        <img
          :src="toSvgDataUrl(svg)"
          alt="Preview of the figure"
          class="mx-auto"
          :class="isGrey && 'grayscale'"
        />
      </div>
    </div>
    <ErrorMessage v-if="error" class="mt-2" :text="error" />
    <div class="mt-3 flex justify-end gap-2">
      <button type="button" class="button" @click="emit('close')">Close</button>
      <button
        type="button"
        class="button mr-auto"
        title="Restore the default labels and range"
        @click="reset"
      >
        Reset
      </button>
      <button
        v-for="format in FORMATS"
        :key="format"
        type="button"
        class="button"
        :class="format === FORMATS.at(-1) && 'button-primary'"
        @click="save(format)"
      >
        Save {{ format === 'csv' ? 'data as CSV' : format.toUpperCase() }}
      </button>
    </div>
  </ModalDialog>
</template>
