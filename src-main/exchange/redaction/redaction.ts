/**
 * Removes sensitive data from a trace. User-written text and machine details are removed or replaced with a keyed
 * hash. Equal values stay equal within one export, so checks and links still work. The key is discarded after
 * the export, so values cannot be recovered by guessing.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { EMPTY_LOG_HASH } from '../../consensus/chain-hash.ts';
import {
  decodeCommand,
  encodeInternalEntry,
  encodeOutsideEntry,
  encodeProgramEntry,
  isCommandDecodeFailure,
  readInternalEntryName,
  readOutsideEntry,
  readProgramEntry,
} from '../../consensus/kv/command.ts';
import type { ChainHash, NodeId } from '../../consensus/replica.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import { isRecord } from '../../text/records.ts';
import { hasImportedHistory } from '../../trace/model/coverage/coverage.ts';
import { splitEventId, type EventId, type EventPayload, type TraceEvent } from '../../trace/model/events.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import { parseRecordedFault } from '../../trace/model/faults/recorded-fault.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { isUserProgram, readRunSystem, toSystemVersions } from '../../trace/model/coverage/run-system.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { parseStoredJson } from '../../trace/stored-json.ts';
import { EVENT_FIELD_SCHEMAS } from '../../formats/events/event-field-schemas.ts';
import { validateFields, isEventId, redactFields, type Redactor } from '../../formats/events/field-schema.ts';
import type { NodeAliases } from './node-aliases.ts';
import { redactImportDescription } from './redact-annotations.ts';
import { keepStandardWords } from './standard-names.ts';
import { isChangeableRuleName } from '../../consensus/changed-rules/catalog.ts';
import { findRuleMistake } from '../../consensus/changed-rules/changed-rules.ts';

const HASH_DIGITS = 16;
const SENTENCE_LENGTH_MAX = 1_000;
/** Matches the client names that Quorum Lab generates. */
const OWN_CLIENT = /^(c\d{1,6}|console|probe|load|system|outside)$/;
const REDACTED_TITLE = 'Redacted trace';
const REDACTED_PROGRAM = 'redacted-program';
const FAULT_ID = /^[a-z]\d{1,9}$/;
/** Matches a word that looks like a path, a mail address, a host name, or an IP address. */
const ADDRESS =
  /[/\\]|[A-Za-z_]\S*@\S|\S\.\S+\.\S|[A-Za-z]\w+\.[A-Za-z]{2}|[A-Za-z][\w-]*:\d{2}|::|(?::\w+){4}/;
/** Matches the section of a paper that a finding cites, and the ids of the lab's own operations. */
const HARMLESS_WORD = /^(?:§[\d.]+|(?:c\d+|console|probe)\/\d+)$/;
/** Matches the diagnostics that Quorum Lab itself words, and that quote nothing. */
const OWN_DIAGNOSTIC = new RegExp(
  `^(?:inbound: )?(?:${[
    'connected',
    'stopped by the lab',
    'the other end closed the connection',
    'the connection was aborted',
    'the peer is accepting entries',
    'no response(?: for (?:\\d+ ms|too long))?',
    'its log stops with no shutdown message',
    'the scenario finished',
    'stopped by the user',
    'imported',
    'the schedule has ended',
    'end of the (?:logs|history)',
  ].join('|')})$`,
);
/** Matches the standard part of a network error, which is surrounded by addresses. */
const NETWORK_ERROR =
  /\b(?:ECONNREFUSED|ECONNRESET|EPIPE|ETIMEDOUT|EOF|connection refused|connection reset by peer|broken pipe|i\/o timeout|no route to host|no such host)\b/;
const INTERNAL_ENTRY_NAME = /^[A-Za-z][A-Za-z -]{0,39}$/;
const WORD = /^[A-Za-z][A-Za-z0-9-]{0,39}$/;
/**
 * Matches names that look like the protocol's own field names. Any other name may be a user's key, and is
 * redacted.
 */
const FIELD = /^[a-z][A-Za-z]{0,39}$/;
/** The fields whose values are always fixed keywords, never user data. */
const WORD_FIELDS: ReadonlySet<string> = new Set([
  'kind',
  'as',
  'how',
  'untold',
  'bug',
  'learning',
  'point',
  'messages',
  'transition',
  'read',
  'reads',
  'origin',
  'stage',
  'mode',
  'type',
  'role',
  'status',
  'state',
  // The `what` field holds the type of a rejected message.
  'what',
  // The `via` field says how the event was obtained.
  'via',
]);
/** The fields that hold a node or a link, or a list or set of them. */
const NODE_FIELDS: ReadonlySet<string> = new Set([
  'id',
  'node',
  'to',
  'from',
  'peer',
  'healthy',
  'rest',
  'same',
  'links',
  'votedFor',
  'leader',
  'voters',
  'outgoing',
  'learners',
  'learnersNext',
  'votes',
  'nodes',
  'otherNodes',
  'targets',
  'candidates',
  'group',
  'groups',
  'sides',
]);

const EVENT_FIELDS: ReadonlySet<string> = new Set(['event', 'events', 'cause']);

/** Redacts one export. Each instance has its own key, so two exports of the same trace share no hashes. */
export class TraceRedactor implements Redactor {
  readonly #key = randomBytes(32);
  readonly #aliases: NodeAliases;
  readonly #hasHistory: boolean;
  readonly #isProgram: boolean;

  /** Creates a redactor with a new random hash key. */
  constructor(aliases: NodeAliases, { coverage, system }: Pick<TraceInfo, 'coverage' | 'system'>) {
    this.#aliases = aliases;
    this.#hasHistory = hasImportedHistory(coverage);
    this.#isProgram = isUserProgram(system);
  }

  /** Redacts the type of a message or fault, or a fault's id. In a history or a program, a user chooses these. */
  name(text: string): string {
    return this.#hasHistory || this.#isProgram
      ? keepStandardWords(text, (rest) => this.hash(rest).replace('#', 'x'))
      : text;
  }

  /** Redacts a node name. Names that Quorum Lab generated, such as `n1`, are kept. */
  node(name: NodeId): NodeId {
    return this.#aliases.of(name);
  }

  /** Redacts a node name, or a link such as `n1>n2`. */
  target(text: string): string {
    return text
      .split('>')
      .map((name) => this.node(name))
      .join('>');
  }

  /** Keeps Quorum Lab's own wording and the standard part of a network error. Anything else is hashed. */
  diagnostic(text: string): string {
    return OWN_DIAGNOSTIC.test(text) ? text : (NETWORK_ERROR.exec(text)?.[0] ?? this.hash(text));
  }

  eventId(id: EventId): EventId {
    const slash = id.indexOf('/');
    return slash === -1 ? id : this.node(id.slice(0, slash)) + id.slice(slash);
  }

  hash(text: string): string {
    return `#${createHmac('sha256', this.#key).update(text).digest('hex').slice(0, HASH_DIGITS)}`;
  }

  /** Redacts the hash of a log prefix, with which a recipient could otherwise test guesses of its commands. */
  chainHash(hash: ChainHash): ChainHash {
    return hash === EMPTY_LOG_HASH ? hash : Number.parseInt(this.hash(String(hash)).slice(1, 14), 16);
  }

  /** Redacts the name of a profile, unless it is built in. */
  profile(name: string): string {
    return isBuiltInProfile(name) ? name : 'custom';
  }

  /** Redacts a client name. Names that Quorum Lab generated, such as `c1`, are kept. */
  client(name: string): string {
    return OWN_CLIENT.test(name) ? name : this.hash(name);
  }

  /** Redacts an operation id of the form `client/number`. */
  operation(id: string): string {
    const slash = id.lastIndexOf('/');
    const number = id.slice(slash + 1);
    if (slash <= 0 || !/^\d+$/.test(number)) return this.hash(id);
    return `${this.client(id.slice(0, slash))}/${number}`;
  }

  /**
   * Redacts the contents of a log entry. Key-value commands and configurations keep their structure, with
   * sensitive parts hashed. Anything else is hashed as a whole.
   */
  command(text: string): string {
    if (text === '') return '';
    if (readProgramEntry(text) !== undefined)
      return encodeProgramEntry({ name: this.hash(text), text: this.hash(text) });
    const internal = readInternalEntryName(text);
    if (internal !== undefined) return encodeInternalEntry(this.#entryName(internal));
    const outside = readOutsideEntry(text);
    if (outside !== undefined) {
      const { name, detail } = outside;
      return encodeOutsideEntry({ name: this.#entryName(name), detail: detail && this.hash(detail) });
    }
    const command = decodeCommand(text);
    if (!isCommandDecodeFailure(command)) {
      const { op, key } = command;
      const shown: Record<string, string> = { op, key: this.hash(key) };
      if ('value' in command) shown['value'] = this.hash(command.value);
      if ('expected' in command && command.expected !== undefined)
        shown['expected'] = this.hash(command.expected);
      return JSON.stringify(shown);
    }
    const configuration = parseStoredJson(text);
    if (configuration === undefined) return this.hash(text);
    const fields = { stage: 'adopted', index: 0, configuration };
    if (validateFields(EVENT_FIELD_SCHEMAS.configuration, fields) !== undefined) return this.hash(text);
    return JSON.stringify(redactFields(EVENT_FIELD_SCHEMAS.configuration, fields, this)['configuration']);
  }

  /** Redacts a sentence that Quorum Lab generated, which may name nodes. */
  sentence(text: string): string {
    return this.withoutAddresses(this.#aliases.replaceIn(text));
  }

  /** Hashes anything in a text that looks like a path, an address or a quotation. */
  withoutAddresses(text: string): string {
    // Hash an overlong text as a whole. Quorum Lab never generates a sentence this long, and searching it for
    // paths would be slow.
    if (text.length > SENTENCE_LENGTH_MAX) return this.hash(text);
    return text
      .replaceAll(/".*"|“.*”/gs, (quoted) => this.hash(quoted))
      .replaceAll(/\S+/g, (word) => {
        if (!ADDRESS.test(word)) return word;
        const bare = word.replaceAll(/^\(|[.,;:)]+$/g, '');
        const isEvent = isEventId(bare) && this.#aliases.isRedacted(splitEventId(bare)[0]);
        return isEvent || HARMLESS_WORD.test(bare) ? word : this.hash(word);
      });
  }

  /**
   * Redacts a value of unknown structure. Numbers are kept, and so are fixed keywords in the fields that are
   * known to hold them.
   */
  tree(value: unknown, name = ''): unknown {
    if (typeof value === 'string') return this.#leaf(value, name);
    if (typeof value === 'number' && /^hash$|Hash$/.test(name)) return this.chainHash(value);
    if (Array.isArray(value)) return value.map((item) => this.tree(item, name));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([field, item]) => [
        this.#aliases.find(field) ?? (FIELD.test(field) ? field : this.hash(field)),
        this.tree(item, field),
      ]),
    );
  }

  event(event: TraceEvent): TraceEvent {
    const { source, incarnation, seq, atNs, step, cause, ...payload } = event;
    const by = cause === undefined ? {} : { cause: this.eventId(cause) };
    const head = { source: this.node(source), incarnation, seq, atNs, step, ...by };
    return { ...head, ...this.payload(payload as EventPayload) } as TraceEvent;
  }

  payload(payload: EventPayload): EventPayload {
    const { kind, ...fields }: EventPayload & { sourceLines?: unknown } = withoutOwnLine(
      this.#withoutUserNames(payload),
    );
    delete fields.sourceLines;
    const forms = EVENT_FIELD_SCHEMAS[kind];
    // If any field does not match its schema, ignore the schema and redact the whole payload as a value of
    // unknown structure.
    const shown =
      validateFields(forms, fields) === undefined
        ? redactFields(forms, fields, this)
        : (this.tree(fields) as Record<string, unknown>);
    return { kind, ...shown } as EventPayload;
  }

  /** Redacts the run header. It gets a new run id, because the result is a different trace. */
  header(header: RunHeader, runId: string): RunHeader {
    const { imported, ...options } = header.options as { imported?: unknown };
    const { coverage } = header;
    const reasons = Object.entries(coverage.excludedRules ?? {}).map(
      ([rule, reason]) => [rule, this.sentence(reason)] as const,
    );
    return {
      ...header,
      coverage: {
        ...coverage,
        ...(coverage.excludedRules && { excludedRules: Object.fromEntries(reasons) }),
      },
      runId,
      title: REDACTED_TITLE,
      nodes: header.nodes.map((node) => this.node(node)),
      profile: this.profile(header.profile),
      options: {
        ...(this.tree(options) as object),
        ...(typeof imported === 'object' &&
          imported !== null && { imported: redactImportDescription({ ...imported }, this) }),
      },
      scenario: null,
      versions: this.#versions(header.versions),
      machine: { os: 'unknown', cpu: 'unknown', cores: 0 },
    };
  }

  #entryName(name: string): string {
    return INTERNAL_ENTRY_NAME.test(name) ? name : this.hash(name);
  }

  #versions(versions: RunHeader['versions']): RunHeader['versions'] {
    const system = readRunSystem(versions);
    // The version of a user's program is its file name, and a private build may add a name to its number.
    const version = isUserProgram(system) ? REDACTED_PROGRAM : /^[\d.]*\d/.exec(system?.version ?? '')?.[0];
    return Object.fromEntries(
      Object.entries({
        ...versions,
        ...toSystemVersions(system && { ...system, version: version ?? 'unknown' }),
      }).map(([name, text]) => [name, /^[\w.+-]{1,40}$/.test(text) ? text : this.hash(text)]),
    );
  }

  /** Redacts the fields that hold keywords in other runs, but a user's names in a history or a program. */
  #withoutUserNames(payload: EventPayload): EventPayload {
    if (this.#isProgram) {
      if (payload.kind === 'fault-started') return payload;
      if ('type' in payload) return { ...payload, type: this.name(payload.type) };
      // The rest of such a notice lists the program's field names.
      if (payload.kind === 'notice' && payload.about.endsWith('-raft'))
        return { ...payload, text: payload.text.split('. ')[0] ?? '' };
    }
    if (!this.#hasHistory) return payload;
    switch (payload.kind) {
      case 'fault-started': {
        const { fault, type } = payload;
        return {
          ...payload,
          fault: this.name(fault),
          type: this.name(type),
          parameters: collapseParameters(payload),
        };
      }
      case 'fault-ended':
        return { ...payload, fault: this.name(payload.fault) };
      case 'operator': {
        const { command, origin } = payload;
        const kind = 'kind' in command ? { kind: this.name(String(command.kind)) } : {};
        return { ...payload, command: { ...command, ...kind }, origin: this.name(origin) };
      }
      case 'invoke': {
        const { written } = payload;
        return written === undefined
          ? payload
          : { ...payload, written: { ...written, f: this.name(written.f) } };
      }
      default:
        return payload;
    }
  }

  #leaf(text: string, name: string): string {
    if (name === 'reason' || name === 'shape') return this.sentence(text);
    // A valid expression has only numbers and the rule's variables, and the checks need it.
    if (isChangeableRuleName(name) && findRuleMistake(name, text) === undefined) return text;
    if (name === 'title') return REDACTED_TITLE;
    if (name === 'fault' && FAULT_ID.test(text)) return text;
    if (NODE_FIELDS.has(name) && text.split('>').every((node) => this.#aliases.find(node) !== undefined))
      return this.target(text);
    if (WORD_FIELDS.has(name) && WORD.test(text)) return text;
    if (EVENT_FIELDS.has(name) && isEventId(text)) return this.eventId(text);
    return this.hash(text);
  }
}

/**
 * Collapses the parameters of a fault from an imported history into one value. A nemesis chooses their names, so
 * even the names may be hosts.
 */
function collapseParameters(fault: Extract<EventPayload, { kind: 'fault-started' }>): object {
  const { type, targets, parameters } = fault;
  const count = Object.keys(parameters).length;
  const isOwn =
    (count === 1 && isInferredFault(fault)) ||
    'via' in fault ||
    parseRecordedFault(type, targets, parameters) !== undefined;
  return isOwn || count === 0 ? parameters : { value: JSON.stringify(parameters) };
}

/** Removes the line that a user's program wrote from a `send` event. */
function withoutOwnLine(payload: EventPayload): EventPayload {
  if (payload.kind !== 'send' || !isRecord(payload.body)) return payload;
  const { own: _own, ...body } = payload.body;
  return { ...payload, body };
}

/** True unless a user chose the profile's name. */
function isBuiltInProfile(name: string): boolean {
  const files = readdirSync(join(getResourceFolder(), 'profiles'));
  return name === 'imported' || name === 'simulation' || files.includes(`${name}.yaml`);
}
