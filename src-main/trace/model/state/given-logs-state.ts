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
  readonly term: Term;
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
  if (event.kind === 'role' && event.to === 'candidate' && event.term >= (state.election?.term ?? 0)) {
    const { source: candidate, term, atNs: startedNs } = event;
    const votes = { isWon: false, granted: [], refused: [] };
    return {
      ...state,
      election: { candidate, term, startedNs, usesGivenLogs: hasGivenLogs(nodes, state), ...votes },
    };
  }
  const change = state.election && readAnswer(state.election, event);
  return state.election && change ? { ...state, election: { ...state.election, ...change } } : state;
}

function readAnswer(election: TrialElection, event: TraceEvent): Partial<TrialElection> | undefined {
  const { candidate, term, granted, refused } = election;
  const { source: voter } = event;
  if (voter === candidate)
    return event.kind === 'role' && event.to === 'leader' && event.term === term
      ? { isWon: true }
      : undefined;
  // A refusal records no term, so a later answer replaces one that was for an earlier request.
  const others = refused.filter((one) => one.voter !== voter);
  if (event.kind === 'vote' && event.candidate === candidate && event.term === term)
    return { granted: [...granted, voter], refused: others };
  if (event.kind !== 'refuse' || event.what !== 'RequestVote' || event.peer !== candidate) return undefined;
  const { reason, logs } = event;
  return granted.includes(voter)
    ? undefined
    : { refused: [...others, { voter, reason, ...(logs && { logs }) }] };
}
