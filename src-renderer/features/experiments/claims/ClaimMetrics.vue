<script setup lang="ts">
import { computed } from 'vue';
import type { ClaimMetric } from '../../../../src-main/api/index.ts';
import { formatMilliseconds, formatPercent, formatUnansweredShare } from '../../../../src-main/api/index.ts';
import InspectorSection from '../../../components/InspectorSection.vue';
import { formatExpectedMetricRange, formatMetricWithUnit } from '../../../wording/claims.ts';
import { pluralize } from '../../../../src-main/explain/wording/format.ts';

/** Lists a claim's metrics. Values of the same metric are grouped, with bars on a common scale. */
const props = defineProps<{ figures: readonly ClaimMetric[]; title?: string }>();

const ENGINE = { process: 'on real processes', simulation: 'in the simulation' } as const;
/**
 * The engine (simulation or real processes) on which all the metrics were measured, or null if they used
 * different engines.
 */
const engine = computed(() => {
  const [first, ...others] = new Set(props.figures.map((figure) => figure.engine));
  return first !== undefined && others.length === 0 ? ENGINE[first] : null;
});
const groups = computed(() => {
  const kinds = new Map<string, ClaimMetric[]>();
  for (const figure of props.figures) {
    const key = engine.value === null ? `${figure.text}, ${ENGINE[figure.engine]}` : figure.text;
    kinds.set(key, [...(kinds.get(key) ?? []), figure]);
  }
  return [...kinds].map(([text, figures]) => {
    const [demand = null, ...others] = new Set(figures.map(({ wanted }) => wanted));
    const most = Math.max(...figures.map(({ value, to }) => Math.max(value ?? 0, to ?? 0)));
    return {
      text,
      figures,
      /**
       * The range that the values must be in for the claim to hold, if it is the same for the whole group.
       */
      demand: others.length === 0 ? demand : null,
      isJudged: figures.some(({ met }) => met !== null),
      most,
      // Draw bars if there are several values to compare. For a single value, a bar is useful only if it
      // shows a confidence interval.
      hasBars: most > 0 && (figures.length > 1 || figures.some(isRange)),
    };
  });
});

/** The worst machine noise (such as late timers) seen while the metrics were measured on real processes. */
const noise = computed(() => {
  const all = props.figures.flatMap((figure) => figure.noise ?? []);
  if (all.length === 0) return null;
  const lateMs = all.flatMap(({ timerLateMsP50 }) => timerLateMsP50 ?? []);
  const late = lateMs.length === 0 ? '' : `timers ${formatMilliseconds(Math.max(...lateMs))} late, `;
  const stolen = Math.max(...all.map((one) => one.stolen ?? 0));
  return `Worst-case noise: ${late}${formatPercent(stolen)} of CPU time stolen.`;
});

function isRange({ from, to }: ClaimMetric): boolean {
  return from !== null && to !== null && to > from;
}
const share = (value: number | null, most: number): string =>
  `${Math.min(100, (100 * (value ?? 0)) / most)}%`;
</script>

<template>
  <InspectorSection :title="title ?? 'Measured'">
    <template v-if="engine && !title" #aside>
      <span class="text-small text-t2">{{ engine }}</span>
    </template>
    <div v-for="group in groups" :key="group.text" class="mb-3 last:mb-0">
      <div class="mb-1 flex flex-wrap justify-between gap-x-3 text-t2">
        <p>{{ group.text }}</p>
        <p v-if="group.demand">{{ formatExpectedMetricRange(group.demand) }}</p>
      </div>
      <ul class="grid gap-1.5">
        <li v-for="(figure, at) in group.figures" :key="at">
          <div class="flex items-baseline gap-2">
            <span class="min-w-0 truncate">{{ figure.at || pluralize(figure.trials, 'trial') }}</span>
            <span v-if="figure.wanted !== null && group.demand === null" class="text-small text-t2">{{
              formatExpectedMetricRange(figure.wanted)
            }}</span>
            <span class="mono ml-auto whitespace-nowrap">{{ formatMetricWithUnit(figure) }}</span>
            <span
              v-if="group.isJudged"
              class="w-3 text-center font-semibold"
              :class="figure.met === false ? 'text-fault' : 'text-ok'"
            >
              <template v-if="figure.met !== null">
                <span aria-hidden="true">{{ figure.met ? '✓' : '✗' }}</span>
                <span class="sr-only">{{ figure.met ? 'requirement met' : 'requirement not met' }}</span>
              </template>
            </span>
          </div>
          <div v-if="group.hasBars" class="relative mt-0.5 h-1 bg-s3" aria-hidden="true">
            <div
              class="absolute inset-y-0 left-0 bg-follower"
              :style="{ width: share(figure.value, group.most) }"
            ></div>
            <div
              v-if="isRange(figure)"
              class="absolute -inset-y-0.5 border-x border-t1"
              :style="{
                left: share(figure.from, group.most),
                right: `calc(100% - ${share(figure.to, group.most)})`,
              }"
            ></div>
          </div>
          <p v-if="figure.unansweredShare" class="mt-1 text-small text-t2">
            {{ formatUnansweredShare(figure.unansweredShare) }} of the writes got no answer.
          </p>
          <p v-if="figure.warning" class="mt-1 text-small text-leader">{{ figure.warning }}</p>
        </li>
      </ul>
    </div>
    <p v-if="figures.some(isRange)" class="text-small text-t2">
      The two marks on a bar show the 95% confidence interval.
    </p>
    <p v-if="noise" class="text-small text-t2">{{ noise }}</p>
    <slot />
  </InspectorSection>
</template>
