<script setup lang="ts">
import { computed } from 'vue';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { NO_BALLOT, type Step } from '../../../src-main/explain/exam-questions/acceptors.ts';
import type { AcceptorsAnswer } from '../../../src-main/explain/exam-questions/answer-question.ts';
import { formatStep } from '../../../src-main/explain/exam-questions/describe-steps.ts';
import type { PastedAcceptors } from '../../../src-main/explain/exam-questions/pasted/parse-pasted-acceptors.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** Shows how the text was read. With an answer, a chosen proposal is filled, and what breaks a rule is outlined. */
const props = defineProps<{ pasted: PastedAcceptors; answer: AcceptorsAnswer | null }>();
const appearance = useAppearanceStore();
const palette = computed(() => createPalette(appearance.tokens));

const steps = computed<readonly (readonly Step[])[]>(() =>
  props.pasted.form === 'messages'
    ? props.pasted.rows
    : props.pasted.states.map(({ accepted }) => (accepted ? [accepted] : [])),
);

const promises = computed(() => {
  const { pasted } = props;
  if (pasted.form === 'messages' || pasted.states.every(({ promised }) => promised === undefined))
    return null;
  return pasted.states.map(({ promised, isUnknown }) => {
    if (isUnknown) return 'unknown';
    if (promised === undefined) return 'not given';
    return promised === NO_BALLOT ? 'nothing' : pasted.formatBallot(promised);
  });
});

const rows = computed(() => {
  const { pasted, answer } = props;
  const values = [...new Set(steps.value.flat().flatMap(({ value }) => value ?? []))];
  return steps.value.map((row, acceptor) =>
    row.map((step, at) => {
      const { ballot, value } = step;
      const isMarked = answer?.marked.some((one) => one.acceptor === acceptor && one.at === at) ?? false;
      const isChosen = value !== undefined && !isMarked && (answer?.chosenBallots.includes(ballot) ?? false);
      const colour = value === undefined ? undefined : palette.value.term(values.indexOf(value) + 1).solid;
      return {
        text:
          pasted.form === 'messages' ? formatStep(step, pasted) : `${pasted.formatBallot(ballot)} ${value}`,
        remark: isMarked ? 'breaks a rule' : isChosen ? 'chosen' : undefined,
        isMarked,
        style: colour && {
          borderColor: colour.fill,
          ...(isChosen ? { background: colour.fill, color: colour.ink } : { borderStyle: 'dashed' }),
        },
      };
    }),
  );
});
</script>

<template>
  <table class="table-plain" aria-label="The given acceptors">
    <thead>
      <tr>
        <th scope="col" class="w-28">Acceptor</th>
        <th v-if="promises" scope="col" class="w-28">Promised</th>
        <th scope="col">{{ pasted.form === 'messages' ? 'Granted, in this order' : 'Accepted' }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(row, acceptor) in rows" :key="acceptor">
        <th scope="row" class="border-t border-line !text-body !font-semibold !text-t1">
          {{ pasted.names[acceptor] }}
        </th>
        <td v-if="promises">{{ promises[acceptor] }}</td>
        <td>
          <div class="flex min-h-8 flex-wrap py-1 items-center gap-x-2 gap-y-1.5">
            <span
              v-for="(cell, at) in row"
              :key="at"
              class="mono rounded-sm border border-line px-1.5 py-0.5 wrap-anywhere"
              :class="cell.isMarked && 'outline-2 outline-offset-1 outline-fault'"
              :style="cell.style"
              :title="cell.remark"
            >
              {{ cell.text }}<span v-if="cell.remark" class="sr-only">, {{ cell.remark }}</span>
            </span>
            <span v-if="row.length === 0" class="text-t2">{{
              pasted.form === 'states' && pasted.states[acceptor]?.isUnknown ? 'unknown' : 'nothing'
            }}</span>
          </div>
        </td>
      </tr>
    </tbody>
  </table>
</template>
