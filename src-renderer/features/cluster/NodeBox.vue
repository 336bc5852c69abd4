<script setup lang="ts">
import { computed } from 'vue';
import type { ActiveFault, ActiveConfiguration, NodeState } from '../../../src-main/api/index.ts';
import RoleGlyph from '../../components/RoleGlyph.vue';
import { getTermCssColour } from '../../drawing/tokens.ts';
import { useRunStore } from '../../stores/run.ts';
import { describeFaultEffect } from '../../wording/faults.ts';
import { isNonMember, getMembershipLabel } from '../../wording/membership.ts';
import {
  CANNOT_COMMIT_LABEL,
  isNodeDown,
  getNodeDetailLine,
  getNodeAriaLabel,
  getRoleOrStatusLabel,
  describeUncommittedEntries,
} from '../../wording/nodes.ts';
import type { NodeBoxSize } from './topology/layout.ts';

/**
 * One node in the cluster diagram. The icon shows the node's role, the colour shows its term, and the bar
 * shows how much of the log it has committed.
 */
const props = defineProps<{
  node: NodeState;
  number: number;
  /** The cluster's current membership configuration. */
  configuration: ActiveConfiguration | null;
  form: NodeBoxSize;
  highestIndex: number;
  atNs: number;
  selected: boolean;
  /** The active faults on all nodes. The component picks out those that target its node. */
  faults?: readonly ActiveFault[];
  /** True if the node is a leader that cannot reach a quorum. */
  cutOff?: boolean;
  /** True while another node is being dragged over this one. */
  beside?: boolean;
}>();

const run = useRunStore();
const SIZES: Record<NodeBoxSize, string> = {
  full: 'h-21 w-36',
  compact: 'h-11.5 w-30',
  mini: 'h-11.5 w-22',
};

const membership = computed(() => getMembershipLabel(props.node, props.configuration));
/**
 * For a leader without a quorum, show a warning instead of the role. The star icon already marks it as the
 * leader.
 */
const word = computed(() =>
  [props.cutOff ? CANNOT_COMMIT_LABEL : getRoleOrStatusLabel(props.node, run.words), membership.value]
    .filter(Boolean)
    .join(' · '),
);
const outside = computed(() => isNonMember(props.node, props.configuration));
const waiting = computed(() => (props.cutOff ? describeUncommittedEntries(props.node, run.words) : null));
const detail = computed(
  () => waiting.value ?? getNodeDetailLine(props.node, props.highestIndex, props.atNs, run.words),
);
const down = computed(() => isNodeDown(props.node) || props.node.status === 'absent');
const paused = computed(() => props.node.status === 'paused');
const leads = computed(() => props.node.status === 'running' && props.node.role === 'leader');
const campaigns = computed(
  () =>
    props.node.status === 'running' &&
    (props.node.role === 'candidate' || props.node.role === 'pre-candidate'),
);
const learns = computed(() => props.node.status === 'running' && props.node.role === 'learner');
/** The number of characters that fit on the status line of a small box. */
const LINE_LENGTH = 16;
/**
 * The node's status line. It shows both the role and the detail text if they fit. Otherwise a follower shows
 * only the detail, because the icon already indicates its role.
 */
const line = computed(() => {
  if (props.form === 'mini' && props.cutOff) return { word: 'no quorum', detail: '' };
  if (props.form === 'mini' || membership.value !== null) return { word: word.value, detail: '' };
  if (`${word.value} ${detail.value}`.length <= LINE_LENGTH)
    return { word: word.value, detail: detail.value };
  const follows = props.node.status === 'running' && props.node.role === 'follower';
  return follows && detail.value !== '' && detail.value !== run.words.noVote
    ? { word: '', detail: detail.value }
    : { word: word.value, detail: '' };
});
/** If a node's name is longer than this, its box has no room for the word "term" before the term number. */
const NAME_LENGTH = 3;
/**
 * True if there is room for the word "term" or "ballot" before the number. "ballot" fits only in a full-size
 * box, next to a short number.
 */
const hasTermWord = computed(() => {
  // Nodes in imported traces can have long names, which leave no room for the word.
  if (props.node.id.length > NAME_LENGTH) return false;
  const { term: word, number } = run.words;
  if (word.length <= 4) return props.form !== 'mini';
  return props.form === 'full' && number(term.value).length <= 4;
});
/**
 * Basic Paxos has no shared term, so the box shows the ballot that this node last started, and each node has
 * a fixed colour.
 */
const term = computed(() => (run.words.isLed ? props.node.term : (props.node.ownBallot?.ballot ?? 0)));
const hue = computed(() =>
  getTermCssColour(run.words.isLed ? run.words.hue(props.node.term) : Number(props.node.id.slice(1))),
);
const IN_STATUS: ReadonlySet<string> = new Set(['pause', 'stop', 'crash']);
const faultText = computed(() => {
  const own = (props.faults ?? []).filter(
    ({ type, targets }) => targets.includes(props.node.id) && !IN_STATUS.has(type),
  );
  // Omit a kill fault while the node is down, because the node's status already shows that.
  return own
    .filter(({ type }) => type !== 'kill' || !isNodeDown(props.node))
    .map(describeFaultEffect)
    .join(' · ');
});
/** The node's problems, such as a lost quorum or active faults, for its screen reader description. */
const problems = computed(() =>
  [props.cutOff && CANNOT_COMMIT_LABEL, waiting.value, faultText.value].filter(Boolean),
);
const share = (index: number): string =>
  `scaleX(${props.highestIndex > 0 ? Math.min(1, index / props.highestIndex) : 0})`;
const wordTone = computed(() => {
  if (props.node.status === 'stopped') return 'text-t2';
  if (isNodeDown(props.node) || paused.value) return 'text-fault';
  if (leads.value) return 'text-leader';
  if (outside.value) return 'text-t2';
  if (learns.value) return 'text-learner';
  return campaigns.value ? 'text-candidate' : 'text-t1';
});
</script>

<template>
  <button
    type="button"
    class="absolute flex cursor-pointer flex-col rounded-lg border bg-s1 text-left"
    :class="[
      down
        ? 'border-dashed border-down'
        : outside
          ? 'border-dashed border-line'
          : campaigns
            ? 'border-dashed border-candidate'
            : learns
              ? 'border-2 border-dotted border-learner'
              : leads
                ? 'border-leader shadow-[inset_0_0_0_1px_var(--leader)]'
                : 'border-line',
      paused && 'paused',
      selected && 'outline-2 outline-offset-2 outline-accent outline-solid',
      beside && 'outline-2 outline-offset-4 outline-fault outline-dashed',
      SIZES[form],
    ]"
    :aria-pressed="selected"
    :aria-description="
      [getNodeAriaLabel(node, highestIndex, atNs, membership, run.words), ...problems].join(', ')
    "
    :data-node="node.id"
    :data-role="node.role"
    :data-status="node.status"
    :data-term="node.term"
    :data-standing="membership ?? undefined"
  >
    <span
      v-if="!down && !outside"
      class="absolute top-2 bottom-2 left-0.5 w-1 rounded-sm"
      :style="{ background: hue }"
    ></span>
    <span
      v-if="faultText"
      class="absolute top-full left-1/2 mt-1 max-w-48 -translate-x-1/2 truncate rounded-full border border-fault bg-s0 px-2 text-small text-fault"
      :title="faultText"
      aria-hidden="true"
      data-testid="node-fault"
      >{{ faultText }}</span
    >
    <span
      class="absolute -top-1 left-full ml-0.5 rounded-sm bg-s0 px-0.5 text-small text-t3"
      aria-hidden="true"
      >{{ number }}</span
    >
    <span class="flex items-center gap-1.5 pr-2.5 pl-3.5" :class="form === 'full' ? 'pt-2' : 'pt-1'">
      <RoleGlyph :node="node" :cut-off="cutOff" />
      <span
        class="min-w-0 flex-1 truncate font-semibold"
        :class="form === 'full' && node.id.length <= NAME_LENGTH && 'text-title'"
        :title="node.id.length > NAME_LENGTH ? node.id : undefined"
        >{{ node.id }}</span
      >
      <span v-if="run.words.isLed || term > 0" class="mono whitespace-nowrap text-t2"
        ><span v-if="hasTermWord" :class="run.words.term.length > 4 && 'font-sans text-small'">{{
          `${run.words.term} `
        }}</span
        >{{ run.words.number(term) }}</span
      >
    </span>
    <span v-if="form === 'full'" class="block truncate px-3.5" :class="wordTone">{{ word }}</span>
    <span v-if="form === 'full'" class="block truncate px-3.5 text-t2">{{ detail }}</span>
    <span v-else class="block truncate pr-1.5 pl-3.5 text-small text-t2">
      <span v-if="line.word" :class="wordTone">{{ line.word }}</span>
      {{ line.detail }}
    </span>
    <span
      v-if="form === 'full' && node.logUntold !== true"
      class="absolute right-3.5 bottom-2.5 left-3.5 block h-1 overflow-hidden rounded-sm bg-s3"
      :title="`${run.words.commit} ${node.commit} of ${highestIndex}`"
    >
      <span class="absolute inset-0 origin-left bg-t3" :style="{ transform: share(node.lastIndex) }"></span>
      <span
        class="absolute inset-0 origin-left"
        :style="{ background: hue, transform: share(node.commit) }"
      ></span>
    </span>
  </button>
</template>

<style scoped>
.paused {
  background: repeating-linear-gradient(135deg, var(--s1) 0 6px, var(--s2) 6px 12px);
}
</style>
