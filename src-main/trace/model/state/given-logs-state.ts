/** Follows a run with given logs: the history that builds them, and then the votes of the latest candidate. */
import type { VoteLogComparison } from '../../../consensus/reasons.ts';
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { ParsedCommand } from '../commands/parse-recorded-command.ts';
import type { Nanoseconds, TraceEvent } from '../events.ts';
import type { GivenLogsStart } from '../given-logs-start.ts';

export interface RefusedVote {
  readonly voter: NodeId;
  readonly reason: string;
  /** Set if the voter's log was more up to date. */
  readonly logs?: VoteLogComparison;
}

/** The answers as the voters recorded them, even those that arrive after the candidate has won. */
export interface TrialElection {
  readonly candidate: NodeId;
  /** For a PreVote, the term that the candidate would enter. */
  readonly term: Term;
  readonly isPreVote?: true;
  readonly startedNs: Nanoseconds;
  /** True if the nodes still had the given logs at the start. */
  readonly usesGivenLogs: boolean;
  readonly isWon: boolean;
  /** The other nodes that voted for the candidate. */
  readonly granted: readonly NodeId[];
  readonly refused: readonly RefusedVote[];
}

export interface GivenLogsState extends GivenLogsStart {
  /** During the history, the description of its current term. */
  readonly caption?: string;
  readonly election?: TrialElection;
}

interface LoggedNode {
  readonly log: readonly { readonly first: LogIndex; readonly last: LogIndex; readonly term: Term }[];
}

/** Returns the term of each entry. */
export function listLogTerms({ log }: LoggedNode): Term[] {
  return log.flatMap(({ first, last, term }) => Array.from({ length: last - first + 1 }, () => term));
}

export function hasGivenLogs(nodes: readonly LoggedNode[], { logs }: GivenLogsStart): boolean {
  return (
    nodes.length === logs.length &&
    nodes.every((node, at) => {
      const given = logs[at] ?? [];
      return (node.log.at(-1)?.last ?? 0) === given.length && listLogTerms(node).join() === given.join();
    })
  );
}

/** Follows the history that builds the logs. Returns `state` itself if the command is not a part of it. */
export function reduceHistory(
  state: GivenLogsState | undefined,
  command: ParsedCommand,
  atNs: Nanoseconds,
): GivenLogsState | undefined {
  if (command.kind === 'build-logs') return { logs: command.logs, builtNs: null };
  if (state?.builtNs !== null) return state;
  if (command.kind === 'logs-built') return { logs: state.logs, builtNs: atNs };
  return command.kind === 'say' ? { ...state, caption: command.text } : state;
}

/** Follows the latest election after the history. Returns `state` itself if the event changes nothing. */
export function reduceTrialElection(
  state: GivenLogsState,
  event: TraceEvent,
  nodes: readonly LoggedNode[],
): GivenLogsState {
  if (state.builtNs === null) return state;
  const started = startTrialElection(event, state, nodes);
  const election =
    started && started.term >= (state.election?.term ?? 0)
      ? started
      : state.election && reduceAnswer(state.election, event);
  return election && election !== state.election ? { ...state, election } : state;
}

/** Returns the election or PreVote that the event starts, if any. */
export function startTrialElection(
  event: TraceEvent,
  start: GivenLogsStart,
  nodes: readonly LoggedNode[],
): TrialElection | undefined {
  if (event.kind !== 'role' || (event.to !== 'candidate' && event.to !== 'pre-candidate')) return undefined;
  return {
    candidate: event.source,
    ...(event.to === 'candidate' ? { term: event.term } : { term: event.term + 1, isPreVote: true }),
    startedNs: event.atNs,
    usesGivenLogs: hasGivenLogs(nodes, start),
    isWon: false,
    granted: [],
    refused: [],
  };
}

/** Returns `election` itself if the event is neither an answer to its candidate nor its victory. */
export function reduceAnswer(election: TrialElection, event: TraceEvent): TrialElection {
  const { candidate, term, isPreVote, granted, refused } = election;
  // A refusal records no term, so a later answer replaces one that was for an earlier request.
  const without = (voter: NodeId): RefusedVote[] => refused.filter((one) => one.voter !== voter);
  const grant = (voter: NodeId): TrialElection =>
    voter === candidate || granted.includes(voter)
      ? election
      : { ...election, granted: [...granted, voter], refused: without(voter) };
  const { source } = event;
  switch (event.kind) {
    case 'role':
      return source === candidate && event.to === 'leader' && event.term === term
        ? { ...election, isWon: true }
        : election;
    case 'vote':
      return event.candidate === candidate && event.term === term ? grant(source) : election;
    // A node that agrees to a PreVote records nothing, but the candidate does.
    case 'tally':
      return isPreVote && source === candidate && event.granted ? grant(event.voter) : election;
    case 'refuse': {
      const { what, peer, reason, logs } = event;
      const isAnswer = what === (isPreVote ? 'PreVote' : 'RequestVote') && peer === candidate;
      return isAnswer && !granted.includes(source)
        ? { ...election, refused: [...without(source), { voter: source, reason, ...(logs && { logs }) }] }
        : election;
    }
    default:
      return election;
  }
}
