/**
 * A frozen copy of the event descriptions that `quorum-lab trace events` printed in earlier releases. Older
 * exercise files identify an event by quoting the start of its description in their `culprit` field, so these
 * strings must never change.
 */
import { isJointConfiguration } from '../consensus/members.ts';
import type { Configuration } from '../consensus/replica.ts';
import type { TraceEvent, EventOf } from '../trace/model/events.ts';

interface LegacyEventDescription {
  /** The part that is generated from the event's fields. */
  readonly head: string;
  /**
   * The free text that came after the generated part of the description, such as a reason. Its wording
   * depends on the version that recorded the event.
   */
  readonly tail?: string;
}

/**
 * Returns the description that earlier releases printed for an event. Covers only the event kinds that the
 * grader reads.
 */
export function getLegacyEventDescription(event: TraceEvent): LegacyEventDescription {
  const sentence = ofLog(event) ?? ofElection(event) ?? ofNode(event) ?? ofLab(event);
  return typeof sentence === 'string' ? { head: sentence } : sentence;
}

type Sentence = string | LegacyEventDescription;

function because(head: string, tail: string): LegacyEventDescription {
  return { head: `${head}: `, tail };
}

function ofElection(event: TraceEvent): Sentence | undefined {
  const { source } = event;
  switch (event.kind) {
    case 'role':
      return because(`${source} ${roleChange(event)}`, event.reason);
    case 'term':
      return because(`${source} enters term ${event.to} from ${event.from}`, event.reason);
    case 'vote':
      if (event.candidate === source) return `${source} votes for itself in term ${event.term}`;
      return because(`${source} votes for ${event.candidate} in term ${event.term}`, event.reason);
    case 'leader':
      if (event.leader === null) return `${source} knows no leader in term ${event.term}`;
      if (event.leader === source) return `${source} leads term ${event.term}`;
      return `${source} follows ${event.leader} in term ${event.term}`;
    case 'tally': {
      const what = event.pre === true ? 'promise' : 'vote';
      const whose = event.voter === source ? `its own ${what}` : `the ${what} of ${event.voter}`;
      const verb = event.granted ? 'counts' : 'is refused';
      return `${source} ${verb} ${whose} in term ${event.term}: ${event.votes} of ${event.needed} needed`;
    }
    case 'refuse':
      return because(
        `${source} refuses ${event.what}${event.peer === source ? '' : ` of ${event.peer}`}`,
        event.reason,
      );
    case 'lease': {
      const held = `holds a lease for ${Math.round(event.forMs)} ms, and longer while it is renewed`;
      return because(`${source} ${event.held ? held : 'loses its lease'}`, event.reason);
    }
    case 'transfer': {
      const stages = {
        started: `begins to hand the leadership to ${event.to}`,
        'timeout-now': `tells ${event.to} to time out now`,
        ended: `has ended handing the leadership to ${event.to}`,
      };
      return because(`${source} ${stages[event.stage]}`, event.reason);
    }
    default:
      return undefined;
  }
}

function roleChange({ from, to, term }: EventOf<'role'>): string {
  if (to === 'leader') return `becomes leader of term ${term}`;
  if (to === 'pre-candidate')
    return `asks${from === to ? ' again' : ''} whether it could win term ${term + 1}`;
  return to === 'candidate' && from === to
    ? `stands again, in term ${term}`
    : `becomes ${to} in term ${term}`;
}

function ofLog(event: TraceEvent): Sentence | undefined {
  const { source } = event;
  switch (event.kind) {
    case 'append':
      return `${source} appends ${entries(event.first, event.last)} of term ${event.term}`;
    case 'truncate':
      return because(`${source} removes ${entries(event.first, event.last)} from its log`, event.reason);
    case 'commit':
      return `${source} commits ${entries(event.from + 1, event.to)}`;
    case 'apply': {
      const { skipped = [] } = event;
      const applies = `${source} applies ${entries(event.from, event.to)}`;
      const which =
        skipped.length === 1 ? `entry ${skipped[0]} changes` : `entries ${skipped.join(', ')} change`;
      return skipped.length === 0
        ? applies
        : `${applies}; ${which} nothing, a retry of what was applied before`;
    }
    case 'progress': {
      const knows = `${source} knows that ${event.peer} holds its log up to ${event.match}, and`;
      if (event.state === 'snapshot') return `${knows} sends it a snapshot`;
      if (event.state === 'probe') return `${knows} probes from ${event.next}`;
      return `${knows} sends from ${event.next}${event.inFlight === 0 ? '' : `, ${event.inFlight} unanswered`}`;
    }
    case 'compact':
      return `${source} removes ${event.to === 1 ? 'entry 1' : `the entries up to ${event.to}`} from its log: a snapshot holds what they led to`;
    case 'restore':
      return `${source} takes over the state of the snapshot of entry ${event.index}, ${grouped(event.bytes)} bytes`;
    case 'snapshot':
      return ofSnapshot(event);
    case 'configuration':
      return ofConfiguration(event);
    default:
      return undefined;
  }
}

function ofSnapshot({ source, stage, index, peer, bytes, total, reason }: EventOf<'snapshot'>): Sentence {
  const size = bytes === undefined ? '' : `, ${grouped(bytes)} bytes`;
  const snapshot = `snapshot of entry ${index}`;
  switch (stage) {
    case 'saved':
      return `${source} saves a snapshot of everything up to entry ${index}${size}`;
    case 'sending':
      return `${source} begins to send ${peer ?? 'a follower'} its ${snapshot}: the entries that it lacks are gone`;
    case 'sent':
      return `${source} has sent ${peer ?? 'a follower'} its ${snapshot}`;
    case 'receiving':
      return `${source} has ${grouped(bytes ?? 0)} of ${grouped(total ?? 0)} bytes of the ${snapshot} from ${peer ?? 'the leader'}`;
    case 'installed':
      return `${source} installs the ${snapshot} from ${peer ?? 'the leader'}${size}: its log begins behind it`;
    case 'abandoned':
      return because(
        `${source} gives up the ${snapshot}${peer === undefined ? '' : ` for ${peer}`}`,
        reason ?? 'no reason said',
      );
  }
}

function ofConfiguration({ source, stage, index, configuration }: EventOf<'configuration'>): string {
  const kind = isJointConfiguration(configuration) ? 'joint configuration' : 'configuration';
  const which = index === 0 ? `the first ${kind}` : `the ${kind} of entry ${index}`;
  const stages = {
    adopted: `adopts ${which}`,
    committed: `commits ${which}`,
    'rolled-back': `goes back to ${which}, because the entry behind it was removed`,
    restored: 'takes its configuration from a snapshot',
  };
  return `${source} ${stages[stage]}: ${members(configuration)}`;
}

function members({ voters, outgoing, learners, learnersNext }: Configuration): string {
  if (voters.length + outgoing.length + learners.length === 0) return 'nobody';
  const halves = `${outgoing.length === 0 ? '' : `${outgoing.join(' ')} → `}${voters.join(' ')}`;
  const others = [...learners, ...learnersNext];
  return others.length === 0
    ? halves
    : `${halves}, learner${others.length === 1 ? '' : 's'} ${others.join(' ')}`;
}

const READS = {
  'read-index': ', a read by ReadIndex',
  lease: ', a read by the lease',
  stale: ', a stale read',
};
const RELEASES = { deliver: 'delivered', drop: 'dropped', twice: 'delivered, and kept' };

function ofNode(event: TraceEvent): Sentence | undefined {
  const { source } = event;
  switch (event.kind) {
    case 'node-started': {
      const { term, lastIndex, snapshot, applied, configuration } = event;
      const isAlone = configuration !== undefined && members(configuration) === 'nobody';
      if (lastIndex === 0 && term === 0)
        return `${source} starts on an empty disk${isAlone ? ', to be told who takes part' : ''}`;
      const held = snapshot === undefined ? '' : `snapshot of entry ${snapshot.index}, `;
      return `${source} starts from its disk: term ${term}, ${held}log up to ${lastIndex}, applied up to ${applied}`;
    }
    case 'node-stopped':
      return because(`${source} stops`, event.reason);
    case 'timer-armed':
      return `${source} arms its ${event.timer} timer: ${rounded(event.timeoutMs)} ms`;
    case 'timer-fired':
      return `${source}'s ${event.timer} timer fires, ${rounded(event.lateNs / 1e6)} ms late`;
    case 'persist-completed':
      return `${source}'s disk holds its log up to ${event.lastIndex} after ${rounded(event.tookNs / 1e6)} ms`;
    case 'hold':
      return `${source} holds ${event.type} of term ${event.term} from ${event.from}`;
    case 'release':
      return `${source} releases message ${event.message}: ${RELEASES[event.how]}`;
    case 'link':
      return because(`${source}'s link to ${event.peer} is ${event.state}`, event.reason);
    default:
      return undefined;
  }
}

function ofLab(event: TraceEvent): Sentence {
  switch (event.kind) {
    case 'invoke': {
      const { call, key, value = '', expected = '(absent)' } = event;
      const calls = {
        put: `put ${key} ${value}`,
        cas: `cas ${key} ${expected} → ${value}`,
        get: `get ${key}`,
        delete: `delete ${key}`,
      };
      return `client ${event.client} begins ${event.operation}: ${event.stale === true ? 'stale ' : ''}${calls[call]}`;
    }
    case 'complete': {
      const ends = `operation ${event.operation}${event.read === undefined ? '' : READS[event.read]} ends: ${event.outcome}`;
      const value = event.value === undefined ? '' : `, with ${event.value ?? 'nothing'}`;
      return event.error === undefined
        ? ends + value
        : { head: `${ends} (`, tail: `${event.error})${value}` };
    }
    case 'process-spawned':
      return `${event.node} is started as process ${event.pid}`;
    case 'process-ready':
      return `${event.node} is ready`;
    case 'process-paused':
      return `${event.node} is paused`;
    case 'process-resumed':
      return `${event.node} goes on`;
    case 'process-exited':
      return ofExit(event);
    case 'operator':
      return because(`${event.origin} asks`, commandOf(event.command));
    case 'fault-started':
      return because(`fault ${event.fault} begins`, event.type);
    case 'fault-ended':
      return `fault ${event.fault} ends`;
    case 'run-started':
      return `the run starts with ${event.nodes.length} ${event.nodes.length === 1 ? 'node' : 'nodes'}`;
    default:
      return `${event.source} records ${event.kind}`;
  }
}

function ofExit({ node, reason, signal, code, error }: EventOf<'process-exited'>): Sentence {
  if (reason === 'killed') return `${node} is dead: killed${signal === null ? '' : ` by ${signal}`}`;
  if (reason === 'stopped') return `${node} has stopped`;
  const head = `${node} has ${reason} (${signal ?? (code === null ? 'no exit code' : `exit code ${code}`)})`;
  return error === undefined ? head : because(head, error);
}

/** Formats a command's kind and arguments, such as `kill n1`. */
function commandOf(command: object): string {
  const { kind, node, key, value } = command as Readonly<Record<string, unknown>>;
  return (key === undefined ? [kind, node] : [kind, key, value])
    .filter((word) => typeof word === 'string')
    .join(' ');
}

function entries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}

function grouped(value: number): string {
  return value.toLocaleString('en-US');
}

function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}
