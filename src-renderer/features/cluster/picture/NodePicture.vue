<script setup lang="ts">
import { computed } from 'vue';
import { isNodeDown, measureColumns } from '../../../../src-main/api/index.ts';
import type { Palette } from '../../../../src-main/explain/drawing/palette.ts';
import RoleShape from '../../../components/RoleShape.vue';
import type { TopologyLayout } from '../topology/layout.ts';
import type { NodeModel } from '../topology/node-model.ts';
import LogTail from './LogTail.vue';
import TimerRing from './TimerRing.vue';
import { fitName } from '../../../../src-main/explain/wording/member-names.ts';

/**
 * The picture of one node as SVG elements, in the layout's `units`. It uses no store and no CSS class, so the
 * window and exported images share it.
 */
const props = defineProps<{
  model: NodeModel;
  layout: Pick<TopologyLayout, 'form' | 'units'>;
  palette: Palette;
  /** How much time has passed since `model` was computed. */
  aheadNs?: number | undefined;
}>();

/** The centre and radius of the ring, the left edge and baselines of the text, and the row of log cells. */
const PLACES = {
  full: { x: 24, y: 26, radius: 10.5, left: 44, name: 22, role: 38, log: { x: 13, y: 48, height: 17 } },
  compact: { x: 19, y: 22, radius: 9.5, left: 36, name: 18, role: 33, log: { x: 8, y: 41, height: 16 } },
  mini: { x: 16, y: 21, radius: 8, left: 30, name: 18, role: 33, log: { x: 8, y: 38, height: 4 } },
} as const;
const SANS = "'Inter Variable', Inter, system-ui, sans-serif";
const MONO = "'JetBrains Mono Variable', 'JetBrains Mono', ui-monospace, monospace";
/** The average width of a character in the name and in the other text. */
const CHARACTER_PX = { name: 8.2, text: 5.9 };
const PADDING = 8;

const place = computed(() => PLACES[props.layout.form]);
const node = computed(() => props.model.node);
const hasRing = computed(() => props.model.timer !== null && !props.model.isTimerOff);

function shorten(text: string, widthPx: number): string {
  const length = Math.max(2, Math.floor(widthPx / CHARACTER_PX.text));
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`;
}

const look = computed(() => {
  const { palette, model } = props;
  const { status, role } = node.value;
  const plain = { fill: palette.s1, stroke: palette.line, width: 1, dash: undefined, ink: palette.t2 };
  const absent = { ...plain, fill: palette.s0, stroke: palette.down, dash: '4 3' };
  if (status === 'stopped' || status === 'absent') return absent;
  if (isNodeDown(node.value)) return { ...absent, ink: palette.fault };
  if (status === 'paused') return { ...plain, stroke: palette.fault, ink: palette.fault };
  if (status !== 'running') return plain;
  if (role === 'leader') return { ...plain, stroke: palette.leader, width: 2, ink: palette.leader };
  if (model.isOutside) return absent;
  if (role === 'learner') return { ...plain, stroke: palette.learner, dash: '2 2', ink: palette.learner };
  if (role === 'follower' || role === 'proposer') return plain;
  return { ...plain, stroke: palette.candidate, width: 2, dash: '6 3', ink: palette.candidate };
});

/**
 * Fits the text into two lines: the name with the note, and the role with the term. The term moves up if the second
 * line is too short for it. A note that does not fit beside the name replaces the role, which the icon also shows.
 */
const text = computed(() => {
  const { role, term, note } = props.model;
  const width = props.layout.units.width - place.value.left - PADDING / 2;
  const name = fitName(
    node.value.id,
    props.model.members,
    (part) => measureColumns(part) * CHARACTER_PX.name <= width,
  );
  const fitsBelow = (line: string): boolean => line.length * CHARACTER_PX.text <= width;
  const fitsAbove = (line: string): boolean =>
    measureColumns(name) * CHARACTER_PX.name + line.length * CHARACTER_PX.text + PADDING <= width;
  const isNoteBelow = note !== '' && !fitsAbove(note) && node.value.status === 'running';
  const first = shorten(isNoteBelow ? note : role, width);
  const isTermBelow = term !== '' && fitsBelow(`${first}, ${term}`);
  const noteAbove = fitsAbove(note) ? note : '';
  const termAbove = !isTermBelow && noteAbove === '' && fitsAbove(term) ? term : '';
  return { name, first, isNoteBelow, noteAbove, termAbove, termBelow: isTermBelow ? `, ${term}` : '' };
});
const noteInk = computed(() => {
  const { palette, model } = props;
  return model.isCutOff ? palette.fault : model.votes ? palette.candidate : palette.t2;
});
</script>

<template>
  <g :font-family="SANS" font-size="12">
    <rect
      :x="look.width / 2"
      :y="look.width / 2"
      :width="layout.units.width - look.width"
      :height="layout.units.height - look.width"
      rx="10"
      :fill="look.fill"
      :stroke="look.stroke"
      :stroke-width="look.width"
      :stroke-dasharray="look.dash"
    />
    <g :transform="`translate(${place.x} ${place.y})`">
      <g :transform="`scale(${place.radius / 7.5}) translate(-8 -8)`">
        <RoleShape :node="node" :cut-off="model.isCutOff" />
      </g>
      <!-- The ring covers the role's icon, which shows again when a tour hides the ring. -->
      <TimerRing
        v-if="hasRing && model.timer"
        data-tour-part="timer"
        :timer="model.timer"
        :ahead-ns="aheadNs"
        :radius="place.radius"
        :colour="node.role === 'follower' ? palette.follower : palette.candidate"
        :track="palette.s3"
        :fill="look.fill"
      />
    </g>
    <text :x="place.left" :y="place.name" font-size="14" font-weight="600" :fill="palette.t1">{{
      `${text.name} `
    }}</text>
    <text
      v-if="text.noteAbove || text.termAbove"
      :data-tour-part="text.termAbove ? 'term' : 'votes'"
      :x="layout.units.width - PADDING"
      :y="place.name"
      text-anchor="end"
      :fill="text.termAbove ? palette.t2 : noteInk"
      >{{ `${text.noteAbove || text.termAbove} ` }}</text
    >
    <text :x="place.left" :y="place.role" :fill="look.ink">
      <tspan :data-tour-part="text.isNoteBelow ? 'votes' : 'role'">{{ text.first }}</tspan>
      <tspan v-if="text.termBelow" data-tour-part="term">{{ text.termBelow }}</tspan>
    </text>
    <LogTail
      v-if="model.log && node.status !== 'absent'"
      data-tour-part="log"
      :transform="`translate(${place.log.x} ${place.log.y})`"
      :font-family="MONO"
      :log="model.log"
      :width="layout.units.width - 2 * place.log.x"
      :height="place.log.height"
      :palette="palette"
      :is-faded="isNodeDown(node)"
    />
  </g>
</template>
