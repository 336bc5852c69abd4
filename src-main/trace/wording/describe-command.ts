/** Describes operator commands and annotations as sentences. This module does no I/O. */
import type { TraceEvent } from '../model/events.ts';
import { describeRecordedFault } from './describe-fault.ts';
import type { ProtocolVocabulary } from '../model/protocols/protocol-vocabulary.ts';
import { isRecord } from '../../text/records.ts';
import { capitalize } from '../../text/words.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { parseRecordedCommand } from '../model/commands/parse-recorded-command.ts';
import { formatFieldValue } from './format-field-value.ts';

/** The fields of a recorded command. They may come from an untrusted trace, so each one is checked before use. */
type Fields = Readonly<Record<string, unknown>>;

/** A verb and the rest of the phrase, such as `['kill', 'n3']`. */
type Action = readonly [verb: keyof typeof PAST_TENSE, rest: string];

const PAST_TENSE = {
  add: 'added',
  answer: 'answered',
  ask: 'asked',
  change: 'changed',
  confirm: 'confirmed',
  copy: 'copied',
  deliver: 'delivered',
  demote: 'demoted',
  drop: 'dropped',
  end: 'ended',
  force: 'forced',
  fork: 'forked',
  freeze: 'froze',
  heal: 'healed',
  inject: 'injected',
  kill: 'killed',
  note: 'noted',
  open: 'opened',
  pause: 'paused',
  promote: 'promoted',
  remove: 'removed',
  replace: 'replaced',
  restart: 'restarted',
  resume: 'resumed',
  run: 'ran',
  send: 'sent',
  set: 'set',
  show: 'showed',
  skip: 'skipped',
  start: 'started',
  stop: 'stopped',
  submit: 'submitted',
  turn: 'turned',
  withdraw: 'withdrew',
} as const;

/**
 * Maps the origin of a command to the subject of the sentence that describes it. An origin that is not listed
 * is shown as is.
 */
const SUBJECTS: ReadonlyMap<string, string> = new Map([
  ['window', 'You'],
  ['console', 'You'],
  ['cli', 'You'],
  ['scenario', 'The scenario'],
  ['schedule', 'The simulation'],
  ['checker', 'The checker'],
  ['nemesis', 'The nemesis'],
  ['lab', 'The lab'],
  ['fork', 'The lab'],
]);

/** Describes an `operator` event: `You delivered all messages held for n3`. */
export function describeOperatorEvent(
  { command, origin, source, refused }: Extract<TraceEvent, { kind: 'operator' }>,
  words: ProtocolVocabulary,
): string {
  const subject = SUBJECTS.get(origin) ?? origin;
  // If a node recorded the command, the command has no `node` field, so use the event's source as the node.
  const [verb, rest] = toAction(source === 'lab' ? command : { node: source, ...command }, words);
  if (refused !== undefined) return `${subject} could not ${verb} ${rest}: ${refused}`;
  return `${subject} ${PAST_TENSE[verb]} ${rest}`;
}

/** Describes a command in the imperative, without its origin or result: `Deliver all messages held for n3`. */
export function describeCommand(command: object, words: ProtocolVocabulary): string {
  return capitalize(toAction(command, words).join(' '));
}

function toAction(command: object, words: ProtocolVocabulary): Action {
  const fields = command as Fields;
  try {
    const action =
      nodeAction(fields, words) ??
      membershipAction(fields) ??
      faultAction(fields) ??
      clientAction(fields) ??
      runAction(fields, words) ??
      exerciseAction(fields);
    if (action !== undefined) return action;
  } catch {
    // A field is missing or has the wrong type, so use the generic description.
  }
  const { kind, ...rest } = fields;
  const name = typeof kind === 'string' ? `the command “${kind}”` : 'an unknown command';
  return ['run', Object.keys(rest).length === 0 ? name : `${name} (${formatFieldValue(rest)})`];
}

function nodeAction(
  { kind, node, to, options, count }: Fields,
  { isLed, contest }: ProtocolVocabulary,
): Action | undefined {
  switch (kind) {
    case 'kill':
    case 'pause':
    case 'resume':
    case 'restart':
    case 'stop':
      return [kind, text(node)];
    case 'copy-disk':
      return ['copy', `the disk of ${text(node)}`];
    case 'campaign':
      return ['ask', `${text(node)} to start ${isLed ? 'an' : 'a'} ${contest}`];
    case 'transfer':
      return ['ask', `the leader to transfer leadership to ${text(node)}`];
    case 'transfer-leadership':
      return ['ask', `${text(node)} to transfer leadership to ${text(to)}`];
    case 'snapshot':
      return ['ask', `${text(node)} to save a snapshot`];
    case 'forget-leader':
      return ['ask', `${text(node)} to forget its leader`];
    case 'append-no-ops':
      return ['ask', `${text(node)} to append ${count === 1 ? 'an entry' : `${text(count)} entries`}`];
    case 'set-options':
      return ['change', `the options of ${text(node ?? 'all nodes')}: ${formatFieldValue(options)}`];
    default:
      return undefined;
  }
}

function membershipAction({ kind, node, as, changes, transition }: Fields): Action | undefined {
  switch (kind) {
    case 'add-node':
      return ['add', `${text(node)} as a ${text(as)}`];
    case 'remove-node':
      return ['remove', `${text(node)} from the cluster`];
    case 'promote':
      return ['promote', `${text(node)} to voter`];
    case 'demote':
      return ['demote', `${text(node)} to learner`];
    case 'force-new-cluster':
      return ['force', `${text(node)} to form a new cluster`];
    case 'replace-node':
      return ['replace', `the disk of ${text(node)} with an empty one`];
    case 'change-membership': {
      const list = listOf(changes).map(describeChange).join(' and ');
      const how = transition === 'joint' || transition === 'joint-explicit' ? ', using joint consensus' : '';
      return ['ask', `${text(node ?? 'the leader')} to ${list}${how}`];
    }
    case 'leave-joint':
      return ['ask', `${text(node ?? 'the leader')} to leave the joint configuration`];
    default:
      return undefined;
  }
}

function describeChange(change: unknown): string {
  const { kind, node } = change as Fields;
  if (kind === 'add-voter') return `make ${text(node)} a voter`;
  if (kind === 'add-learner') return `make ${text(node)} a learner`;
  return `${text(kind)} ${text(node)}`;
}

function faultAction(fields: Fields): Action | undefined {
  const { kind, fault, forMs, on } = fields;
  switch (kind) {
    case 'inject': {
      const duration = forMs === undefined ? '' : ` for ${text(forMs)} ms`;
      return ['inject', `a fault${duration}: ${text(describeRecordedFault(fault))}`];
    }
    case 'end-fault':
      return ['heal', `fault ${text(fault)}`];
    case 'heal':
      return ['heal', 'all faults'];
    case 'release':
      return releaseAction(fields);
    case 'stepping':
      return [on === true ? 'freeze' : 'resume', 'the cluster'];
    case 'step':
      return ['deliver', 'the oldest held message'];
    case 'stop-at-finding':
      return ['turn', `${on === true ? 'on' : 'off'} freezing the cluster at the next violation`];
    default:
      return undefined;
  }
}

function releaseAction({ node, which, how }: Fields): Action {
  let messages: string;
  if (which === 'all') messages = 'all messages';
  else if (which === 'next') messages = 'the oldest message';
  else messages = listOf(which).length === 1 ? 'a message' : `${listOf(which).length} messages`;
  const held = `${messages} held for ${text(node)}`;
  return how === 'drop' ? ['drop', held] : ['deliver', how === 'twice' ? `a copy of ${held}` : held];
}

function clientAction(fields: Fields): Action | undefined {
  const { kind, key, value, expected, node, only, read, stale, clients, perSecond } = fields;
  const send = (request: string): Action => [
    'send',
    node === undefined ? request : `${request} to ${text(node)}${only === true ? ' only' : ''}`,
  ];
  switch (kind) {
    case 'put':
      return send(`“put ${text(key)} ${text(value)}”`);
    case 'get': {
      const mode = stale === true ? 'stale' : read;
      return send(`“get ${text(key)}”${mode === undefined ? '' : ` (${text(mode)} read)`}`);
    }
    case 'delete':
      return send(`“delete ${text(key)}”`);
    case 'cas':
      return send(`“cas ${text(key)} ${text(expected)} ${text(value)}”`);
    case 'workload': {
      if (clients === 0) return ['stop', 'the workload'];
      const rate = perSecond === undefined ? '' : ` at ${text(perSecond)} operations per second`;
      const pause = perSecond === undefined ? describePause(fields['pauseMs']) : '';
      const reads = read === undefined ? '' : `, with ${text(read)} reads`;
      return [
        'set',
        `the workload to ${text(clients)} ${clients === 1 ? 'client' : 'clients'}${rate}${pause}${reads}`,
      ];
    }
    default:
      return undefined;
  }
}

function runAction(fields: Fields, { entries, committed }: ProtocolVocabulary): Action | undefined {
  const command = parseRecordedCommand(fields);
  if (command?.kind === 'fork' && command.from !== undefined)
    return ['fork', `this run from “${command.from.title}” at ${formatTimestamp(command.from.atNs, 3)}`];
  if (command?.kind === 'fork-checked')
    return [
      'confirm',
      `that the ${committed} ${entries} up to ${command.index} match the original run on ${command.same.join(', ')}`,
    ];
  switch (fields['kind']) {
    case 'wait':
      return ['start', `waiting until ${text(fields['until'])}`];
    case 'backlog':
      return [
        'note',
        `that the clients sent ${text(fields['sent'])} of the ${text(fields['due'])} operations that were due`,
      ];
    case 'fork-resumed':
      return ['resume', 'the run from the fork point'];
    case 'zero-fault':
      return ['skip', 'a fault of size zero'];
    case 'measure':
      return [fields['edge'] === 'stop' ? 'stop' : 'start', 'the measurement'];
    case 'build-logs':
      return ['start', 'a history that builds the given logs'];
    case 'logs-built':
      return ['end', 'the history that builds the given logs'];
    case 'end':
      return ['end', 'the run'];
    case 'stable-phase':
      return ['start', `a stable phase for ${listOf(fields['healthy']).map(text).join(', ')}`];
    case 'say':
      return ['show', `the caption “${text(fields['text'])}”`];
    case 'scenario-step':
      return ['run', `the step “${text(fields['step'])}”`];
    case 'unreadable':
      return ['run', 'an invalid command'];
    default:
      return undefined;
  }
}

function exerciseAction({ kind, event, hint, on }: Fields): Action | undefined {
  switch (kind) {
    case 'hand-over':
      return ['start', 'the exercise'];
    case 'answer':
      return ['answer', 'a question'];
    case 'point':
      return event === undefined ? ['ask', 'for the solution'] : ['submit', 'an event as the answer'];
    case 'hint':
      return ['open', `hint ${text(hint)}`];
    case 'stuck':
      return on === true ? ['ask', 'for help'] : ['withdraw', 'the request for help'];
    default:
      return undefined;
  }
}

/**
 * Converts a field to a string.
 *
 * @throws TypeError unless the value is a string or a finite number.
 */
function text(value: unknown): string {
  if (typeof value === 'string' || Number.isFinite(value)) return String(value);
  throw new TypeError('A field of the command is missing or has the wrong type.');
}

/**
 * Returns a field as an array.
 *
 * @throws TypeError if the value is not an array.
 */
function listOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw new TypeError('A field of the command is not a list.');
}

function describePause(range: unknown): string {
  if (!isRecord(range)) return '';
  return ` with a pause of ${[...new Set([range['min'], range['max']].map(text))].join(' to ')} ms`;
}
