/** Explains a harmful run beside the run of the same steps with the standard rules. */
import type { HarmRun, Harm } from '../../api/rule-answer.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import { getHarmKind, type HarmKind } from '../../checks/model/harms.ts';
import type { ChangedRules } from '../../consensus/changed-rules/catalog.ts';
import { capitalize, formatList, spellCount } from '../../text/words.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { readQuorums } from '../../trace/model/quorums.ts';
import { listDecisions, type Decision, type Value } from './decisions.ts';
import { findDifference } from './describe-difference.ts';
import { describeSteps } from './describe-steps.ts';
import { countElections, describeElections } from './describe-timeouts.ts';

interface CheckedRun {
  readonly events: readonly TraceEvent[];
  readonly findings: readonly { readonly rule: string; readonly atNs: Nanoseconds; readonly text: string }[];
}

interface HarmfulRun {
  readonly protocol: string;
  readonly rules: ChangedRules;
  /** The options that the run sets. */
  readonly options: object;
  readonly nodes: number;
  readonly messages: number;
  readonly isSchedule: boolean;
  /** The gravest harm that the checks found. */
  readonly kind: HarmKind;
  readonly changed: CheckedRun;
  readonly standard: CheckedRun;
}

export type ExplainedRun = Pick<HarmRun, 'steps' | 'outcome'>;
type ExplainedHarm = Pick<Harm, 'kind' | 'headline' | 'needs' | 'index'> &
  Readonly<Record<'changed' | 'standard', ExplainedRun>>;

/** The harm, how each run ends, and the last decision that the story needs. */
interface Verdict {
  readonly kind: HarmKind;
  readonly harm: string;
  readonly outcomes: readonly [changed: string, standard: string];
  readonly last?: Decision | undefined;
  readonly index?: number;
}

export function explainHarm(run: HarmfulRun): ExplainedHarm {
  const { rules, options, nodes, messages } = run;
  const subject = `With your rule${Object.keys(rules).length > 1 ? 's' : ''}`;
  const hasTimeout = 'rules' in options && 'timeout' in (options.rules as object);
  if (run.kind === 'no-progress' && hasTimeout) return explainTimeouts(run, subject);
  const words = getVocabulary(run.protocol);
  const [changed, standard] = [
    listDecisions(run.changed.events, words),
    listDecisions(run.standard.events, words),
  ];
  const { kind, harm, outcomes, last, index } = judge(run, changed, standard, words);
  const difference = findDifference(changed, standard, {
    words,
    rules,
    quorums: readQuorums(options),
  });
  // The answer to the client follows the commit within the same step.
  const end = changed.findIndex(
    (one) => last !== undefined && one.atNs > last.atNs && one.kind !== 'acknowledge',
  );
  const told = end < 0 ? changed : changed.slice(0, end);
  const stableNs =
    kind === 'no-progress' ? (findStablePhase(run.changed.events)?.atNs ?? Infinity) : Infinity;
  const leases =
    'reads' in options && options.reads === 'lease' && kind === 'stale-read' ? ', and lease reads' : '';
  return {
    kind,
    index,
    headline: `${subject}, ${harm}`,
    needs: `It takes ${spellCount(nodes, 'node')} and ${messages === 0 ? 'no message' : spellCount(messages, 'message')}${leases}.`,
    changed: { steps: describeSteps({ decisions: told, difference, stableNs }, words), outcome: outcomes[0] },
    standard: {
      steps: describeSteps({ decisions: standard, difference, stableNs }, words),
      outcome: outcomes[1],
    },
  };
}

function explainTimeouts(
  { changed, standard, nodes, options, isSchedule }: HarmfulRun,
  subject: string,
): ExplainedHarm {
  const size = spellCount(nodes, 'node');
  const heartbeat = formatMilliseconds('heartbeatMs' in options ? Number(options.heartbeatMs) : 0);
  const [harm, setting] = isSchedule
    ? ['a healthy quorum cannot commit', `with ${size} after random faults`]
    : changed.events.some((event) => event.kind === 'process-exited' && event.reason === 'killed')
      ? ['no new leader gets anything committed', `with ${size} after the leader has crashed`]
      : ['no leader lasts', `without any fault, with ${size} and a heartbeat every ${heartbeat}`];
  return {
    kind: 'no-progress',
    headline: `${subject}, ${countElections(changed.events).leaders === 0 ? 'no leader is elected' : harm}`,
    needs: `It happens ${setting}.`,
    changed: { steps: [], outcome: describeElections(changed.events) },
    standard: { steps: [], outcome: describeElections(standard.events) },
  };
}

function judge(
  run: HarmfulRun,
  changed: readonly Decision[],
  standard: readonly Decision[],
  words: ProtocolVocabulary,
): Verdict {
  if (run.kind === 'no-progress') return judgeStall(run, words);
  const found =
    run.kind === 'two-leaders'
      ? judgeLeaders(changed, standard, words)
      : run.kind === 'stale-read'
        ? undefined
        : judgeValues(changed, standard, words);
  if (found !== undefined) return found;
  const finding = run.changed.findings.find(({ rule }) => getHarmKind(rule) === run.kind);
  return {
    kind: run.kind,
    harm: nameHarm(run.kind, words),
    outcomes: [finding?.text ?? '', 'The checks find no harm.'],
    last: changed.findLast(({ atNs }) => atNs <= (finding?.atNs ?? Infinity)),
  };
}

function nameHarm(kind: HarmKind, { promised, term, toCommit }: ProtocolVocabulary): string {
  const names: Record<HarmKind, string> = {
    'lost-write': 'an acknowledged write is lost',
    'two-values': promised
      ? 'two values are chosen for one slot'
      : 'two different entries are committed at one index',
    'stale-read': 'a read returns an outdated value',
    'two-leaders': `one ${term} has two leaders`,
    'no-progress': `a healthy quorum cannot ${toCommit}`,
  };
  return names[kind];
}

function listCommits(decisions: readonly Decision[]): { value: Value; by: Decision }[] {
  return decisions.flatMap((by) => (by.kind === 'commit' ? by.values.map((value) => ({ value, by })) : []));
}

function judgeValues(
  changed: readonly Decision[],
  standard: readonly Decision[],
  words: ProtocolVocabulary,
): Verdict | undefined {
  const commits = listCommits(changed);
  const firstAt = new Map(commits.toReversed().map((commit) => [commit.value.index, commit]));
  const second = commits.find(({ value }) => firstAt.get(value.index)?.value.term !== value.term);
  const first = second && firstAt.get(second.value.index);
  if (first === undefined || second === undefined) return undefined;
  const { index } = first.value;
  const position = `${words.promised ? 'for' : 'as'} ${words.entry} ${index}`;
  const kept = listCommits(standard).find(({ value }) => value.index === index)?.value;
  const fixed = kept
    ? `In the end, only ${kept.name} is ${words.committed} ${position}.`
    : `Nothing is ${words.committed} ${position} yet.`;
  // In Raft, the entry that a later leader commits is the one that remains.
  const [{ value: older }, { value: newer, by }] =
    first.by.term < second.by.term ? [first, second] : [second, first];
  const isAcknowledged = changed.some(
    (one) =>
      one.kind === 'acknowledge' &&
      one.values.some((value) => value.index === index && value.term === older.term),
  );
  const isLost =
    !words.promised && isAcknowledged && by.node === by.owner && first.by.term !== second.by.term;
  const outcome = isLost
    ? `${older.name} was acknowledged, and is lost: ${newer.name} is committed in its place.`
    : `${capitalize(words.entry)} ${index} is ${first.value.name} on ${first.by.node}, and ${second.value.name} on ${second.by.node}.`;
  const kind = isLost ? 'lost-write' : 'two-values';
  return { kind, harm: nameHarm(kind, words), outcomes: [outcome, fixed], last: second.by, index };
}

function judgeLeaders(
  changed: readonly Decision[],
  standard: readonly Decision[],
  words: ProtocolVocabulary,
): Verdict | undefined {
  const listWinners = (decisions: readonly Decision[], term: number): string[] =>
    decisions.filter((one) => one.kind === 'win' && one.term === term).map(({ node }) => node);
  const last = changed.findLast((one) => one.kind === 'win' && listWinners(changed, one.term).length > 1);
  if (last === undefined) return undefined;
  const named = words.named(last.term);
  const [winner] = listWinners(standard, last.term);
  return {
    kind: 'two-leaders',
    harm: nameHarm('two-leaders', words),
    outcomes: [
      `${formatList(listWinners(changed, last.term))} both lead ${named}.`,
      winner ? `Only ${winner} leads ${named}.` : `No node wins ${named}.`,
    ],
    last,
  };
}

function findStablePhase(
  events: readonly TraceEvent[],
): { atNs: Nanoseconds; healthy: readonly string[] } | undefined {
  for (const event of events) {
    const command = event.kind === 'operator' ? parseRecordedCommand(event.command) : undefined;
    if (command?.kind === 'stable-phase') return { atNs: event.atNs, healthy: command.healthy };
  }
  return undefined;
}

function judgeStall({ changed, nodes }: HarmfulRun, words: ProtocolVocabulary): Verdict {
  const { healthy = [] } = findStablePhase(changed.events) ?? {};
  const who =
    healthy.length === 0 || healthy.length === nodes
      ? 'All nodes are'
      : `${formatList(healthy)} ${healthy.length === 1 ? 'is' : 'are'}`;
  return {
    kind: 'no-progress',
    harm: nameHarm('no-progress', words),
    outcomes: [
      `${who} up and connected, but no new write is ${words.committed}, even after further timeouts and retries.`,
      `The next write is ${words.committed}.`,
    ],
  };
}
