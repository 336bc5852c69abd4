<script setup lang="ts">
import { runCommand } from '../../commands/registry.ts';

/**
 * A miniature Timeline of the sample run, with one row per node and one colour per term. Clicking it opens
 * the sample run. Keyboard users can use the button next to it instead.
 */
const KILLED = 190;
const ELECTED = 330;
const RESTARTED = 450;
const END = 576;
const LANE = 26;

/** Returns the vertical centre of a lane. */
const middle = (lane: number): number => lane * LANE + LANE / 2;
const followers = [0, 1, 2, 4].map((lane) => ({ lane, from: 0, to: ELECTED, term: 1 }));
const later = [
  ...[0, 1, 2].map((lane) => ({ lane, from: ELECTED + 2, to: END, term: 2 })),
  { lane: 3, from: RESTARTED, to: END, term: 2 },
];
const leaders = [
  { lane: 3, from: 0, to: KILLED, term: 1, text: '★ leader' },
  { lane: 4, from: ELECTED + 2, to: END, term: 2, text: '★ new leader' },
];
</script>

<template>
  <svg
    :viewBox="`0 0 ${END} ${5 * LANE}`"
    class="block w-full cursor-pointer"
    aria-hidden="true"
    @click="runCommand('run.sample')"
  >
    <rect
      v-for="{ lane, from, to, term } in [...followers, ...later]"
      :key="`${lane} ${from}`"
      :x="from"
      :y="middle(lane) - 5"
      :width="to - from"
      height="10"
      rx="2"
      :fill="`var(--term-${term})`"
      fill-opacity="0.4"
    />
    <template v-for="{ lane, from, to, term, text } in leaders" :key="text">
      <rect
        :x="from"
        :y="middle(lane) - 10"
        :width="to - from"
        height="20"
        rx="2"
        :fill="`var(--term-${term})`"
      />
      <text :x="from + 8" :y="middle(lane) + 4" fill="var(--on-term)" class="text-small font-semibold">
        {{ text }}
      </text>
    </template>
    <g stroke="var(--fault)" stroke-width="2">
      <path :d="`M${KILLED + 5} ${middle(3) - 5} l10 10 m0 -10 l-10 10`" stroke-linecap="round" fill="none" />
      <path
        :d="`M${KILLED + 62} ${middle(3)} H${RESTARTED - 6}`"
        stroke="var(--down)"
        stroke-width="1"
        stroke-dasharray="2 4"
      />
    </g>
    <text :x="KILLED + 22" :y="middle(3) + 4" fill="var(--fault)" class="text-small">killed</text>
  </svg>
</template>
