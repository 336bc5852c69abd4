<script setup lang="ts">
import { useElementSize } from '@vueuse/core';
import { computed, useTemplateRef, watch } from 'vue';
import { selectClaims } from '../../../../src-main/api/index.ts';
import type { ElectionRow, Slowdown } from '../../../../src-main/api/index.ts';
import { describeGivenLogsState } from '../../../../src-main/explain/elections/describe-trial-election.ts';
import { describeNarration } from '../../../../src-main/explain/narration/describe-narration.ts';
import { joinSentences } from '../../../../src-main/explain/narration/happening.ts';
import { describeOngoingSlowdown } from '../../../../src-main/explain/slowdowns/describe-slowdowns.ts';
import { isAboutLeader } from '../../../../src-main/explain/summary/describe-claims.ts';
import { findCompetingProposers } from '../../../../src-main/explain/wording/ballots.ts';
import { getRuleName } from '../../../../src-main/explain/wording/verdicts.ts';
import { runCommand } from '../../../commands/registry.ts';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useElectionsAndFaultsStore } from '../../../stores/history.ts';
import { usePanel } from '../../../stores/panels.ts';
import { useWritesPlaceStore } from '../../../stores/place/writes-place.ts';
import { replayElection } from '../../../stores/replays.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useSelectionStore } from '../../../stores/selection.ts';
import { useViewStore } from '../../../stores/view.ts';
import { useChecksStore } from '../../checks/checks-store.ts';
import { useFaultsStore } from '../../faults/faults-store.ts';
import { useHeldMessagesStore } from '../../faults/held-store.ts';
import { useIncidentsStore } from '../../incidents/incidents-store.ts';
import NamedText from '../../../components/NamedText.vue';
import { useCurrentNarration } from './current-narration.ts';
import { useCurrentSlowdown } from './current-slowdown.ts';

/** Says what has just happened at the cursor, or else what state the cluster is in, and links to the next step. */
interface Statement {
  readonly text: string;
  readonly links: readonly { readonly label: string; readonly run: () => unknown }[];
}

const run = useRunStore();
const cursor = useCursorStore();
const control = useClusterControlStore();
const displayed = useThrottledClusterStateStore();
const history = useElectionsAndFaultsStore();
const incidents = useIncidentsStore();
const selection = useSelectionStore();
const checks = useChecksStore();
const faults = useFaultsStore();
const held = useHeldMessagesStore();
const view = useViewStore();
const writes = useWritesPlaceStore();
const slowdown = useCurrentSlowdown();
const narration = useCurrentNarration();

const isFrozen = computed(() => faults.frozen || held.isAwaitingMessage);
const linkTo = (label: string, command: string): Statement['links'][number] => ({
  label,
  run: () => runCommand(command),
});

function describeFreeze(): Statement {
  const finding = cursor.atEdge ? (checks.live?.frozenAt ?? null) : null;
  const resume = control.ready === true ? [linkTo('Resume', 'held.freeze')] : [];
  if (held.isAwaitingMessage) return { text: 'The clocks run until a node sends a message…', links: resume };
  if (finding === null) {
    // The user can still deliver messages, and the nodes then vote and commit.
    const since = narration.value?.happenings.at(-1)?.text;
    return { text: joinSentences('The cluster is frozen: its clocks are stopped.', since), links: resume };
  }
  return {
    text: `The cluster is frozen at a violation: ${getRuleName(finding.rule)}.`,
    links: [linkTo('Show violation', 'go.checks'), ...resume],
  };
}

function listBallotLinks(): Statement['links'] {
  const contest = findCompetingProposers(displayed.nodes);
  return contest
    ? [{ label: 'Show the ballot', run: () => selection.select('ballot', String(contest.highest)) }]
    : [];
}

/** Returns the election that ends the current incident, or else the one that the current leader won. */
function findElection(): ElectionRow | null {
  const { current } = incidents;
  // The first election has nothing to do with a later fault.
  const isUnrelated = history.latest?.number === 1 && (current !== null || displayed.faults.length > 0);
  if (current === null || !isAboutLeader(current))
    return history.interruption || isUnrelated ? null : history.latest;
  const won = selectClaims(current.claims, 'leader-elected');
  const claim = won.find(({ atNs }) => atNs === history.latest?.electedNs) ?? won.at(-1);
  return history.elections.find(({ electedNs }) => electedNs === claim?.atNs) ?? null;
}

function listElectionLinks(): Statement['links'] {
  const election = run.words.isLed ? findElection() : null;
  if (election === null) return [];
  const replay = (): void => {
    void replayElection(election, cursor, run);
    selection.select('election', String(election.number));
  };
  return [{ label: 'Replay the election', run: replay }];
}

function listSlowdownLinks(slow: Slowdown): Statement['links'] {
  const isOffered = !view.isGuided && (view.lessonTabs?.includes('latency') ?? true);
  return isOffered ? [{ label: 'Show the writes', run: () => writes.showRange(slow) }] : [];
}

const statement = computed<Statement>(() => {
  const { state, nodes, atNs } = displayed;
  if (run.info === null || state === null || nodes.length === 0) return { text: '', links: [] };
  if (nodes.every(({ status }) => status === 'absent'))
    return {
      text: 'No node has started yet.',
      links: cursor.atEdge ? [] : [linkTo(`Go to the first ${run.words.contest}`, 'playback.next-election')],
    };
  // A caption says how a round ended, so it gives way to the next round.
  const latest = narration.value?.happenings.at(-1);
  const isNextRound = latest?.topic === 'candidacy' && latest.atNs > cursor.captionNs;
  if (cursor.caption !== undefined && !isNextRound)
    return { text: cursor.caption, links: listElectionLinks() };
  if (isFrozen.value) return describeFreeze();
  const given = describeGivenLogsState(state, run.info.options);
  if (given) return { text: given, links: state.givenLogs?.election?.isWon ? listElectionLinks() : [] };
  // The user may just have delivered enough messages for a commit, so do not claim that none was possible.
  const isInterrupted = history.interruption !== null && (history.interruption.toNs ?? Infinity) > atNs;
  const isHeld = isInterrupted && displayed.faults.some(({ type }) => type === 'hold');
  const next = run.words.isLed ? listElectionLinks() : listBallotLinks();
  const isContested = !run.words.isLed && next.length > 0;
  const slow = isInterrupted || isContested ? undefined : slowdown.value;
  if (slow) return { text: describeOngoingSlowdown(slow, displayed.faults), links: listSlowdownLinks(slow) };
  const { current, sentence } = incidents;
  const incident = current && sentence !== null ? { ...current, sentence } : null;
  const text = describeNarration({ info: run.info, state, narration: narration.value, incident, isHeld });
  return { text, links: isHeld ? [] : next };
});

const names = computed(() => [...run.nodes, ...(narration.value?.labels ?? [])]);
const links = computed(() => [
  ...statement.value.links,
  ...(run.live && !cursor.atEdge ? [linkTo('Back to live', 'playback.end')] : []),
]);

/** The hint is shown until the user selects a node for the first time. */
const isHintOpen = usePanel('nodeHint', true);
watch(
  () => selection.nodeId,
  (node) => {
    if (node !== null) isHintOpen.value = false;
  },
);
const hasHint = computed(
  () => isHintOpen.value && cursor.atEdge && control.ready === true && displayed.faults.length === 0,
);

// The row has room for two lines, or for three in a smaller font. A longer sentence would move the picture.
const paragraph = useTemplateRef('paragraph');
const { width } = useElementSize(paragraph);
watch(
  [() => statement.value.text, () => links.value.length, hasHint, width],
  () => {
    const element = paragraph.value;
    if (element === null) return;
    element.toggleAttribute('data-dense', false);
    const lines = element.offsetHeight / parseFloat(getComputedStyle(element).lineHeight);
    element.toggleAttribute('data-dense', lines > 2.5);
  },
  { flush: 'post' },
);
</script>

<template>
  <p
    ref="paragraph"
    class="min-h-10 content-center text-title data-dense:-my-1 data-dense:min-h-12 data-dense:text-body data-dense:leading-4"
    :data-testid="isFrozen ? 'frozen' : 'cluster-sentence'"
  >
    <span class="mr-2"><NamedText :text="statement.text" :names="names" /></span>{{ ' ' }}
    <button
      v-for="link in links"
      :key="link.label"
      type="button"
      class="link mr-3 text-body leading-4"
      @click="link.run"
    >
      {{ link.label }}
    </button>
    <span v-if="hasHint" class="inline-block text-body leading-4 text-t2">Click a node to act on it.</span>
  </p>
</template>
