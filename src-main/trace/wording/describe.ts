/** Turns events into one-sentence descriptions for users. This module does no I/O. */
import { isRecord } from '../../text/records.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';
import { pluralizePlain, stripWorkloadValuePadding } from '../../text/words.ts';
import { describeOperatorEvent } from './describe-command.ts';
import { describeServerWarning } from './describe-server-warning.ts';
import { describeMembershipEvent, addThousandsSeparators } from './describe-membership.ts';
import { describePaxosEvent } from './describe-paxos.ts';
import { formatEventId, splitEventId, type EventId, type EventOf, type TraceEvent } from '../model/events.ts';
import { isRejectionByPeer } from '../model/rejections.ts';
import { describeErrorCode } from '../model/program-errors.ts';
import { describeMembers, NO_MEMBERS_TEXT } from '../model/state/members.ts';
import type { ProtocolVocabulary } from '../model/protocols/protocol-vocabulary.ts';
import { hasBallots, getVocabulary } from '../model/protocols/protocols.ts';
import { formatEntryTerm } from '../model/state/state.ts';
import { getFaultName, isInferredFault } from '../model/faults/inferred.ts';
import { describeRecordedFault } from './describe-fault.ts';
import { countOutcomes } from '../model/coverage/rule-outcome.ts';
import { formatDuration, formatMilliseconds } from '../../text/time-format.ts';

/** Finds the earlier events that a description depends on. */
interface EventLookup {
  /** Returns the start of a fault, for the events that have only its id. */
  findFault(id: string): EventOf<'fault-started'> | undefined;
  /** Returns the cause of a `refuse` event. Only a delivery is needed. */
  findCause(id: EventId): TraceEvent | undefined;
}

/**
 * Describes an event in one sentence.
 *
 * @param protocol The protocol id from the trace header.
 * @param lookup Required to describe a `refuse` event correctly.
 */
export function describeEvent(event: TraceEvent, protocol: string, lookup?: EventLookup): string {
  const words = getVocabulary(protocol);
  const text =
    describeRejectionByPeer(event, lookup) ??
    (hasBallots(protocol) ? describePaxosEvent(event, words) : undefined) ??
    describeReplica(event) ??
    describeMembershipEvent(event, words) ??
    describeNode(event, words) ??
    describeEnvironment(event, words);
  const fault = getReferencedFault(event);
  const started = fault === undefined ? undefined : lookup?.findFault(fault);
  const noted = text + describeTermOrigin(event) + (started ? `: ${describeStartedFault(started)}` : '');
  return event.via === 'derived' && event.kind !== 'notice' ? `${noted} (inferred)` : noted;
}

/** Returns a function that describes the events of a run, which it must receive in order. */
export function createEventDescriber(protocol: string): (event: TraceEvent) => string {
  const faults = new Map<string, EventOf<'fault-started'>>();
  const lastDeliveries = new Map<string, TraceEvent>();
  const lookup: EventLookup = {
    findFault: (id) => faults.get(id),
    findCause: (id) => [...lastDeliveries.values()].find((event) => formatEventId(event) === id),
  };
  return (event) => {
    if (event.kind === 'fault-started') faults.set(event.fault, event);
    if (event.kind === 'deliver') lastDeliveries.set(event.source, event);
    return describeEvent(event, protocol, lookup);
  };
}

function describeRejectionByPeer(event: TraceEvent, lookup: EventLookup | undefined): string | undefined {
  if (event.kind !== 'refuse' || event.cause === undefined) return undefined;
  const cause = lookup?.findCause(event.cause);
  if (cause?.kind !== 'deliver' || !isRejectionByPeer(event, cause.type)) return undefined;
  return `${event.source} learns that ${event.peer} rejected its ${event.what}: ${event.reason}`;
}

function getReferencedFault(event: TraceEvent): string | undefined {
  if (event.kind === 'fault-ended' || event.kind === 'fault-applied' || event.kind === 'fault-lifted')
    return event.fault;
  if (event.kind !== 'operator' || !isRecord(event.command)) return undefined;
  const { kind, fault } = event.command;
  return kind === 'end-fault' && typeof fault === 'string' ? fault : undefined;
}

/** Names a message with its term. A forwarded or unrecognised message on the wire has none. */
function nameMessage(
  { type, term, via }: Extract<TraceEvent, { kind: 'send' | 'deliver' | 'hold' }>,
  words: ProtocolVocabulary,
): string {
  return term === 0 && via === 'wire' ? type : `${type} (${words.named(term)})`;
}

function describeTermOrigin(event: TraceEvent): string {
  if (event.termAssumed !== true || ('term' in event && event.term === 0)) return '';
  return event.termCounted === true ? ' (term counted by the lab)' : ' (term assumed)';
}

/** Returns `term 5`, or `an unknown term` for the placeholder in an imported event. */
function nameTerm({ term, termAssumed }: Extract<TraceEvent, { kind: 'role' | 'leader' }>): string {
  return termAssumed === true ? formatEntryTerm(term) : `term ${term}`;
}

/** Describes a state change inside a replica. Returns undefined for any other event. */
function describeReplica(event: TraceEvent): string | undefined {
  const { source } = event;
  switch (event.kind) {
    case 'role':
      return describeRole(event);
    case 'term':
      // In server logs, term 0 also stands for a term that no line has given yet.
      if (event.from === 0 && event.via !== undefined)
        return `${source} enters term ${event.to}: ${event.reason}`;
      return `${source} moves from term ${event.from} to ${event.to}: ${event.reason}`;
    case 'vote':
      return event.candidate === source
        ? `${source} votes for itself in term ${event.term}`
        : `${source} votes for ${event.candidate} in term ${event.term}: ${event.reason}`;
    case 'leader':
      if (event.leader === null) return `${source} has no known leader in ${nameTerm(event)}`;
      return event.leader === source
        ? `${source} leads ${nameTerm(event)}`
        : `${source} follows ${event.leader} in ${nameTerm(event)}`;
    case 'tally': {
      const what = event.pre === true ? 'pre-vote' : 'vote';
      const whose = event.voter === source ? `its own ${what}` : `${event.voter}'s ${what}`;
      const count = `${event.votes} of ${event.needed} needed`;
      return event.granted
        ? `${source} counts ${whose} in term ${event.term}: ${count}`
        : `${source} is denied ${whose} in term ${event.term}: ${count}`;
    }
    case 'append':
      return `${source} appends ${positions(event.first, event.last)} of ${formatEntryTerm(event.term)}`;
    case 'truncate':
      return `${source} removes ${positions(event.first, event.last)} from its log: ${event.reason}`;
    case 'commit':
      return `${source} commits ${positions(event.from + 1, event.to)}`;
    case 'progress':
      return describeProgress(event);
    case 'timer-armed':
      return `${source} sets its ${event.timer} timer to ${formatMilliseconds(event.timeoutMs)}`;
    case 'sleep':
      return `${source} goes to sleep: ${event.reason}`;
    case 'wake':
      return `${source} wakes: ${event.reason}`;
    case 'refuse':
      return event.peer === source
        ? `${source} rejects ${event.what}: ${event.reason}`
        : `${source} rejects ${event.what} from ${event.peer}: ${event.reason}`;
    default:
      return undefined;
  }
}

function describeRole(event: Extract<TraceEvent, { kind: 'role' }>): string {
  const { source, to, from, term, reason } = event;
  if (to === 'leader') return `${source} becomes leader of ${nameTerm(event)}: ${reason}`;
  if (to === 'pre-candidate') {
    const verb = from === 'pre-candidate' ? 'starts another' : 'starts a';
    if (term === 0 && event.termAssumed === true) return `${source} ${verb} pre-vote: ${reason}`;
    return `${source} ${verb} pre-vote for term ${term + 1}: ${reason}`;
  }
  if (to === 'candidate' && from === 'candidate')
    return `${source} starts another election, in ${nameTerm(event)}: ${reason}`;
  return `${source} becomes ${to} in ${nameTerm(event)}: ${reason}`;
}

function describeProgress(event: Extract<TraceEvent, { kind: 'progress' }>): string {
  const { source, peer, match, next, state, inFlight } = event;
  const known = `${source} knows that ${peer}'s log matches up to entry ${match}`;
  if (state === 'snapshot') return `${known}, and sends it a snapshot`;
  if (state === 'probe') return `${known}, and probes from entry ${next}`;
  return `${known}, and sends from entry ${next}${inFlight === 0 ? '' : ` (${inFlight} in flight)`}`;
}

const RELEASED = {
  deliver: 'delivered',
  drop: 'dropped',
  twice: 'delivered, and a copy is still held',
} as const;

/** Describes a node's network, disk, timer and client activity. Returns undefined for any other event. */
function describeNode(event: TraceEvent, words: ProtocolVocabulary): string | undefined {
  const { source } = event;
  switch (event.kind) {
    case 'node-started':
      return describeStart(event, words);
    case 'node-stopped':
      return `${source} stops: ${event.reason}`;
    case 'timer-fired':
      return `${source}'s ${event.timer} timer fires, ${formatDuration(event.lateNs)} late`;
    case 'send':
      return `${source} sends ${nameMessage(event, words)} to ${event.to}`;
    case 'arrive':
      return `${event.type} from ${event.from} arrives at ${source}`;
    case 'deliver':
      return `${source} receives ${nameMessage(event, words)} from ${event.from}`;
    case 'hold':
      return `${nameMessage(event, words)} from ${event.from} is held for ${source}`;
    case 'release':
      return `A message from ${splitEventId(event.message)[0]} held for ${source} is ${RELEASED[event.how]}`;
    case 'drop':
      return `${source} drops a message${splitEventId(event.message)[0] === source ? '' : ` from ${splitEventId(event.message)[0]}`}: ${event.reason}`;
    case 'persist-begun':
      return `${source} starts writing ${pluralizePlain(event.rows, 'row')} to disk`;
    case 'persist-completed':
      return describeSync(event, words);
    case 'apply':
      return `${source} applies ${positions(event.from, event.to, words)}${describeSkipped(event.skipped, words)}`;
    case 'restore':
      return `${source} restores its state from the snapshot at ${words.entry} ${event.index}, ${addThousandsSeparators(event.bytes)} bytes`;
    case 'request':
      return `${source} receives operation ${event.operation}${describeReadMode(event.read)}`;
    case 'answer': {
      const answers = `${event.by ?? source} replies to operation ${event.operation}${describeReadMode(event.read)}`;
      if (event.code !== undefined) return `${answers}: ${describeErrorCode(event.code)}`;
      return `${answers}: ${withReason(event.outcome, event.reason, words)}`;
    }
    case 'link':
      return `${source}'s link to ${event.peer} is ${event.state}: ${event.reason}`;
    case 'said':
      return replaceUnprintable(`${event.source} prints: ${event.text}`);
    case 'mistake':
    case 'notice':
      return replaceUnprintable(String(event.text));
    case 'complaint':
      return describeServerWarning(event);
    default:
      return undefined;
  }
}

function describeSync(
  event: Extract<TraceEvent, { kind: 'persist-completed' }>,
  words: ProtocolVocabulary,
): string {
  const held = `${event.source} has synced its log to disk up to ${words.entry} ${event.lastIndex}`;
  return event.untold === undefined ? `${held}, in ${formatDuration(event.tookNs)}` : held;
}

function describeStart(
  event: Extract<TraceEvent, { kind: 'node-started' }>,
  words: ProtocolVocabulary,
): string {
  const { source, term, lastIndex, snapshot, configuration } = event;
  if (event.untold?.includes('disk') === true)
    return event.via === 'derived'
      ? `${source} is already running when it first appears in the trace`
      : `${source} starts`;
  if (lastIndex === 0 && term === 0) {
    const alone = configuration !== undefined && describeMembers(configuration) === NO_MEMBERS_TEXT;
    return `${source} starts with an empty disk${alone ? ' and waits to be added to the cluster' : ''}`;
  }
  const applied = event.untold?.includes('applied') === true ? '' : `, applied up to ${event.applied}`;
  const held = snapshot === undefined ? '' : `snapshot at ${words.entry} ${snapshot.index}, `;
  return `${source} starts from its disk: ${words.named(term)}, ${held}log up to ${lastIndex}${applied}`;
}

function describeSkipped(skipped: readonly number[] | undefined, words: ProtocolVocabulary): string {
  if (skipped === undefined || skipped.length === 0) return '';
  const which =
    skipped.length === 1
      ? `${words.entry} ${skipped[0]} is a duplicate`
      : `${words.entries} ${skipped.join(', ')} are duplicates`;
  return `; ${which} from a client retry, with no effect`;
}

/**
 * Returns a suffix such as ` (ReadIndex read)` that names the read mode, for reads that do not go through the
 * log.
 */
function describeReadMode(read: 'read-index' | 'lease' | 'stale' | undefined): string {
  switch (read) {
    case 'read-index':
      return ' (ReadIndex read)';
    case 'lease':
      return ' (lease read)';
    case 'stale':
      return ' (stale read)';
    case undefined:
      return '';
  }
}

/** Describes the actions of operators, clients and the supervisor. */
function describeEnvironment(event: TraceEvent, words: ProtocolVocabulary): string {
  switch (event.kind) {
    case 'process-spawned':
      return `${event.node} is launched as process ${event.pid}`;
    case 'process-ready':
      return `${event.node} is ready`;
    case 'process-exited':
      return describeExit(event);
    case 'process-paused':
      return event.via === 'derived' ? `${event.node} probably stalled` : `${event.node} is paused`;
    case 'process-resumed':
      return `${event.node} resumes`;
    case 'operator':
      return describeOperatorEvent(event, words);
    case 'fault-started':
      return `Fault ${event.fault} starts: ${describeStartedFault(event)}`;
    case 'fault-ended':
      return `Fault ${event.fault} ends`;
    case 'fault-applied':
      return `Fault ${event.fault} takes effect at ${event.source}`;
    case 'fault-lifted':
      return `Fault ${event.fault} is lifted at ${event.source}`;
    case 'invoke':
      return `Client ${event.client} starts operation ${event.operation}: ${stripWorkloadValuePadding(describeCall(event))}`;
    case 'complete':
      if (event.isRead === true && event.value === null)
        return `Operation ${event.operation}${describeReadMode(event.read)} completes: the key does not exist`;
      return `Operation ${event.operation}${describeReadMode(event.read)} completes: ${withReason(event.outcome, event.error, words)}${event.value === undefined ? '' : `, returning ${stripWorkloadValuePadding(event.value ?? 'no value')}`}`;
    case 'run-started':
      return `The run starts with ${pluralizePlain(event.nodes.length, 'node')}`;
    case 'run-stopped':
      return `The run stops: ${event.reason}`;
    case 'machine-slept':
      return `The machine slept for ${formatDuration(event.forNs)}, which does not count as run time`;
    case 'revealed':
      return `${event.source} sends the contents of ${positions(event.first, event.last, words)} for the first time`;
    case 'outside-request':
      return replaceUnprintable(
        event.index === undefined
          ? `Any key may have changed on ${event.source}: ${event.name}`
          : `Entry ${event.index}: outside ${event.name} ${event.detail ?? ''}`.trimEnd(),
      );
    case 'inherited':
      return `The nodes start with ${positions(event.first, event.last, words)} of ${words.named(event.term)} in their logs`;
    case 'gap': {
      const whose = `${event.of}, incarnation ${event.ofIncarnation}`;
      return `The trace is missing ${range('event', 'events', event.fromSeq, event.toSeq)} of ${whose}`;
    }
    case 'forgotten':
      return `Detailed events of the next ${formatDuration(event.toNs - event.atNs)} were discarded`;
    case 'verdict':
      return describeVerdict(event);
    default:
      return `${event.source} records ${event.kind}`;
  }
}

function describeVerdict({ rules }: Extract<TraceEvent, { kind: 'verdict' }>): string {
  const named = (wanted: string): string[] =>
    rules.flatMap(({ rule, verdict }) => (verdict === wanted ? [rule] : []));
  const holding = countOutcomes(rules).holds;
  const parts = [pluralizePlain(holding, 'rule holds', 'rules hold')];
  for (const wanted of ['violated', 'unknown'])
    if (named(wanted).length > 0) parts.push(`${wanted}: ${named(wanted).join(', ')}`);
  return `Result of the live checks: ${parts.join('; ')}`;
}

function describeStartedFault({
  type,
  targets,
  parameters,
}: Extract<TraceEvent, { kind: 'fault-started' }>): string {
  if (isInferredFault({ parameters }))
    return `${getFaultName({ type, parameters })} of ${abbreviateList(targets)}`;
  const isOnLinks = targets[0]?.includes('>') === true;
  const words =
    isOnLinks || targets.length === 1
      ? describeRecordedFault({
          type,
          ...(isOnLinks ? { links: targets } : { node: targets[0] }),
          ...parameters,
        })
      : undefined;
  return words ?? `${type} on ${abbreviateList(targets)}`;
}

const TARGETS_SHOWN = 4;

/** Abbreviates a long list of targets, such as the links of a partition in a large cluster. */
function abbreviateList(targets: readonly string[]): string {
  if (targets.length <= TARGETS_SHOWN) return targets.join(', ');
  return `${targets.slice(0, TARGETS_SHOWN - 1).join(', ')} and ${targets.length - TARGETS_SHOWN + 1} more`;
}

function describeExit(event: Extract<TraceEvent, { kind: 'process-exited' }>): string {
  switch (event.reason) {
    case 'killed':
      return `${event.node} is killed${event.signal === null ? '' : ` by ${event.signal}`}`;
    case 'stopped':
      return `${event.node} has stopped`;
    default: {
      const { node, reason, error } = event;
      const detail = error === undefined ? '' : `: ${error}`;
      if (event.untold?.includes('reason') === true)
        return `${node} went down, and its log does not show why`;
      if (event.via === 'derived' && event.signal === null && event.code === null)
        return `${node} probably ${reason}${detail}`;
      if (event.via === 'log') return `${node} ${reason}${detail}`;
      const how = event.signal ?? (event.code === null ? 'no exit code' : `exit code ${event.code}`);
      return `${node} ${reason} (${how})${detail}`;
    }
  }
}

function describeCall(event: Extract<TraceEvent, { kind: 'invoke' }>): string {
  const { call, key, value, expected, stale } = event;
  if (call === 'cas') return `cas ${key} ${expected ?? '(absent)'} → ${value ?? ''}`;
  if (call === 'put') return `put ${key} ${value ?? ''}`;
  return `${stale === true ? 'stale ' : ''}${call} ${key}`;
}

function withReason(outcome: string, reason: string | undefined, words: ProtocolVocabulary): string {
  return reason === undefined
    ? outcome
    : `${outcome} (${reason.replace('applied index', words.appliedIndex)})`;
}

/** Formats a range of log positions: `entry 5`, `slots 5–7`. */
function positions(
  first: number,
  last: number,
  { entry, entries }: Pick<ProtocolVocabulary, 'entry' | 'entries'> = { entry: 'entry', entries: 'entries' },
): string {
  return range(entry, entries, first, last);
}

function range(one: string, several: string, first: number, last: number): string {
  return first === last ? `${one} ${first}` : `${several} ${first}–${last}`;
}
