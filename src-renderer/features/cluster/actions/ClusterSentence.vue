<script setup lang="ts">
import { computed } from 'vue';
import { selectClaims } from '../../../../src-main/api/index.ts';
import type { ElectionRow, Slowdown } from '../../../../src-main/api/index.ts';
import { describeGivenLogsState } from '../../../../src-main/explain/elections/describe-trial-election.ts';
import { describeOngoingSlowdown } from '../../../../src-main/explain/slowdowns/describe-slowdowns.ts';
import { isAboutLeader, isOutage } from '../../../../src-main/explain/summary/describe-claims.ts';
import { findCompetingProposers } from '../../../../src-main/explain/wording/ballots.ts';
import {
  describeClusterState,
  describeMissingQuorum,
} from '../../../../src-main/explain/wording/cluster-state.ts';
import { formatList } from '../../../../src-main/explain/wording/format.ts';
import { getRuleName } from '../../../../src-main/explain/wording/verdicts.ts';
import { runCommand } from '../../../commands/registry.ts';
import { useClusterControlStore } from '../../../stores/control.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useElectionsAndFaultsStore } from '../../../stores/history.ts';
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

const isFrozen = computed(() => faults.frozen || held.isAwaitingMessage);
const linkTo = (label: string, command: string): Statement['links'][number] => ({
  label,
  run: () => runCommand(command),
});

function describeFreeze(): Statement {
  const finding = cursor.atEdge ? (checks.live?.frozenAt ?? null) : null;
  const resume = control.ready === true ? [linkTo('Resume', 'held.freeze')] : [];
  if (held.isAwaitingMessage) return { text: 'The clocks run until a node sends a message…', links: resume };
  if (finding === null) return { text: 'The cluster is frozen: its clocks are stopped.', links: resume };
  return {
    text: `The cluster is frozen at a finding: ${getRuleName(finding.rule)}.`,
    links: [linkTo('Show finding', 'go.checks'), ...resume],
  };
}

function describeContest(): Statement | null {
  const contest = run.words.isLed ? null : findCompetingProposers(displayed.nodes);
  return (
    contest && {
      text: `${formatList(contest.nodes)} are competing for slot ${contest.slot}; the highest ballot is ${run.words.number(contest.highest)}.`,
      links: [{ label: 'Show the ballot', run: () => selection.select('ballot', String(contest.highest)) }],
    }
  );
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
  const { nodes, atNs } = displayed;
  if (run.info === null || nodes.length === 0) return { text: '', links: [] };
  if (nodes.every(({ status }) => status === 'absent'))
    return {
      text: 'No node has started yet.',
      links: cursor.atEdge ? [] : [linkTo(`Go to the first ${run.words.contest}`, 'playback.next-election')],
    };
  if (cursor.caption !== undefined) return { text: cursor.caption, links: listElectionLinks() };
  if (isFrozen.value) return describeFreeze();
  const given = displayed.state && describeGivenLogsState(displayed.state);
  if (given)
    return { text: given, links: displayed.state?.givenLogs?.election?.isWon ? listElectionLinks() : [] };
  // The user may just have delivered enough messages for a commit, so do not claim that none was possible.
  const isInterrupted = history.interruption !== null && (history.interruption.toNs ?? Infinity) > atNs;
  if (isInterrupted && displayed.faults.some(({ type }) => type === 'hold'))
    return {
      text: `Messages are held: the leader can ${run.words.toCommit} only as you deliver them.`,
      links: [],
    };
  const contest = describeContest();
  if (contest) return contest;
  const slow = isInterrupted ? undefined : slowdown.value;
  if (slow) return { text: describeOngoingSlowdown(slow, displayed.faults), links: listSlowdownLinks(slow) };
  // An incident that is no outage leaves open whether the cluster works.
  const { current, sentence } = incidents;
  const describeState = current && isOutage(current) ? describeMissingQuorum : describeClusterState;
  const state = describeState(displayed, run.info);
  return { text: [sentence, state].filter((part) => part !== null).join(' '), links: listElectionLinks() };
});
</script>

<template>
  <p class="text-title" :data-testid="isFrozen ? 'frozen' : 'cluster-sentence'">
    <span class="mr-2"><NamedText :text="statement.text" /></span>{{ ' ' }}
    <button
      v-for="link in statement.links"
      :key="link.label"
      type="button"
      class="link mr-3 text-body"
      @click="link.run"
    >
      {{ link.label }}
    </button>
  </p>
</template>
