/** Loads what each node holds and what the clients saw at the end of a small run. */
import type { EndCall, EndNode, EndState } from '../../api/end-state.ts';
import type { RuleId } from '../../checks/model/rule-book.ts';
import { capitalize } from '../../text/words.ts';
import { LISTED_FATES_MAX, type WriteFates } from '../../trace/model/fates/write-fate.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { SHORT_LOG_ENTRIES_MAX, type NodeLogsSlice } from '../../trace/model/queries/log-window.ts';
import type { ManualOperation } from '../../trace/model/queries/manual-operations.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { isNodeDown, type NodeState } from '../../trace/model/state/state.ts';
import { formatValue, formatWrite } from '../../trace/wording/format-write.ts';
import { getFateTone, nameFate } from '../fates/describe-fate.ts';
import { describeHarm, findGravestRule } from '../findings/describe-harm.ts';
import { getRoleOrStatusLabel, namePromise } from '../wording/nodes.ts';
import { listShownNodes } from '../wording/shown-nodes.ts';
import { loadCaptions } from './load-captions.ts';

/** The rules whose violation the nodes' rows show. They come before those that the calls already show. */
const DISAGREEMENTS: readonly RuleId[] = ['chosen-once', 'one-value-a-ballot', 'election-safety'];

/**
 * The result names a violation only if the run has been checked.
 *
 * @param endNs Defaults to the time of the run's last caption.
 */
export async function loadEndState(ask: TraceQueryFunction, endNs?: number): Promise<EndState> {
  const { protocol, coverage, durationNs } = await ask('info', {});
  // After its last caption, a run waits for its clients and shuts the nodes down.
  const atNs = endNs ?? (await loadCaptions(ask, durationNs)).at(-1)?.atNs ?? durationNs;
  const words = getVocabulary(protocol, coverage);
  const nodes = listShownNodes((await ask('stateAt', { atNs })).nodes, coverage);
  const logs = await ask('logs', { atNs, firstIndex: 1, count: SHORT_LOG_ENTRIES_MAX });
  const { operations } = await ask('manualOperations', { limit: LISTED_FATES_MAX });
  const fates = await ask('fates', { operations: operations.map(({ id }) => id) });
  const { findings } = await ask('findings', {});
  const violated = findings.map((finding) => finding.rule);
  const rule = DISAGREEMENTS.find((id) => violated.includes(id)) ?? findGravestRule(violated);
  const length = Math.min(SHORT_LOG_ENTRIES_MAX, Math.max(0, ...nodes.map(({ lastIndex }) => lastIndex)));
  return {
    positions: Array.from({ length }, (_, at) => `${capitalize(words.entry)} ${at + 1}`),
    nodes: nodes.map((node) => ({
      id: node.id,
      state: describeState(node, words),
      cells: listCells(logs, node.id, length, words),
    })),
    calls: operations.map((operation) => describeCall(operation, fates, words)),
    harm: rule === undefined ? null : `${describeHarm(rule) ?? 'A rule was violated'}.`,
    committed: words.committed,
  };
}

function describeState(node: NodeState, words: ProtocolVocabulary): string {
  const { role, term, votedFor, leader } = node;
  if (isNodeDown(node)) return 'down';
  if (node.status !== 'running') return getRoleOrStatusLabel(node, words);
  if (role !== 'follower' && role !== 'proposer') return words.roleIn(role, term);
  if (words.promised) return namePromise(node, words) || words.noVote;
  // As in the Cluster view, a vote matters until the follower has heard from the winner.
  const vote = leader === null && votedFor !== null ? `, ${words.votedFor} ${votedFor}` : '';
  return `${words.roleIn(role, term)}${vote}`;
}

function listCells(
  logs: NodeLogsSlice,
  id: string,
  length: number,
  words: ProtocolVocabulary,
): EndNode['cells'] {
  const log = logs.nodes.find(({ node }) => node === id);
  return Array.from({ length }, (_, at) => {
    if (log === undefined) return null;
    if (at < log.compacted) return 'snapshot';
    const term = log.ballots?.[at] ?? log.cells[at] ?? null;
    if (term === null) return null;
    return {
      term: words.number(term),
      hue: words.hue(term),
      value: log.labels?.[at] ?? '?',
      isCommitted: log.known?.[at] ?? at < log.commit,
    };
  });
}

function describeCall(operation: ManualOperation, fates: WriteFates, words: ProtocolVocabulary): EndCall {
  const { id, command } = operation;
  const isLocal = command.kind === 'get' && (command.stale === true || command.read === 'stale');
  const what =
    command.kind === 'get'
      ? `${isLocal ? 'local ' : ''}get ${command.key}`
      : formatWrite({ ...command, call: command.kind }, 'label');
  const call = command.node === undefined ? what : `${what} at ${command.node}`;
  const reply = describeReply(operation);
  const write = fates.writes.find((one) => one.operation === id);
  if (write !== undefined) {
    const isBeaten = write.fate === 'pending' && write.replacedBy?.isCommitted === true;
    const fate = `${nameFate(write.fate, words)}${isBeaten ? `, but another ${words.value} is ${words.committed} there` : ''}`;
    return { call, reply, fate, tone: getFateTone(write.fate) };
  }
  const isStale = fates.staleReads.some((one) => one.operation === id);
  return { call, reply, fate: isStale ? 'stale' : '', tone: isStale ? 'fault' : 'plain' };
}

function describeReply({ command, result }: ManualOperation): string {
  if (result === null || result.outcome === 'unknown') return 'outcome unknown';
  if (result.outcome === 'fail') return 'failed';
  const other = command.node !== undefined && result.node !== command.node ? result.node : null;
  if (command.kind !== 'get') return other ? `acknowledged by ${other}` : 'acknowledged';
  return `${result.value === null ? 'no value' : formatValue(result.value)}${other ? ` from ${other}` : ''}`;
}
