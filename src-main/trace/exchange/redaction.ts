/**
 * Removes sensitive data from a trace. All user-written text and machine details are replaced with a keyed
 * hash. Equal values stay equal within one export, so checks and links still work. The key is discarded after
 * the export, so values cannot be recovered by guessing.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { decodeCommand, isCommandDecodeFailure } from '../../consensus/kv/command.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { EventId, EventPayload, TraceEvent } from '../model/events.ts';
import type { RunHeader } from '../trace-messages.ts';
import { EVENT_FIELD_SCHEMAS } from './event-field-schemas.ts';
import { validateFields, isEventId, redactFields } from './field-schema.ts';

const HASH_DIGITS = 16;
const SENTENCE_LENGTH_MAX = 1_000;
/** Matches the client names that Quorum Lab generates. */
const OWN_CLIENT = /^(c\d{1,6}|console|probe|load)$/;
const NODE = /^(n\d{1,4}|lab|load|recorder)$/;
const WORD = /^[A-Za-z][A-Za-z0-9-]{0,39}$/;
/**
 * Matches names that look like the protocol's own field names. Any other name may be a user's key, and is
 * redacted.
 */
const FIELD = /^[a-z][A-Za-z]{0,39}$/;
/** The fields whose values are always fixed keywords, never user data. */
const WORD_FIELDS: ReadonlySet<string> = new Set([
  'kind',
  'node',
  'to',
  'from',
  'peer',
  'as',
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
/** The subset of `WORD_FIELDS` that hold a node name. */
const PLACE_FIELDS: ReadonlySet<string> = new Set(['node', 'to', 'from', 'peer', 'as']);
/** The fields that hold a node, or a list or set of nodes. */
const NODE_FIELDS: ReadonlySet<string> = new Set([
  'id',
  'votedFor',
  'leader',
  'voters',
  'outgoing',
  'learners',
  'learnersNext',
  'votes',
  'nodes',
  'targets',
  'candidates',
  'group',
  'groups',
  'sides',
]);

const EVENT_FIELDS: ReadonlySet<string> = new Set(['event', 'events', 'cause']);

/** Redacts one export. Each instance has its own key, so two exports of the same trace share no hashes. */
export class TraceRedactor {
  readonly #key = randomBytes(32);
  /** Maps the member names of external systems, which are often host names, to `n1`, `n2` and so on. */
  readonly #nodes: ReadonlyMap<NodeId, NodeId>;
  readonly #named: RegExp | undefined;

  /**
   * Creates a redactor with a new random hash key.
   *
   * @param nodes Every node of the run. Node names from external systems are replaced with `n1`, `n2` and so
   *   on.
   */
  constructor(nodes: readonly NodeId[] = []) {
    const foreign = nodes.filter((node) => !NODE.test(node));
    const numbers = nodes.map((_node, at) => `n${at + 1}`).filter((name) => !nodes.includes(name));
    this.#nodes = new Map(foreign.map((node, at) => [node, numbers[at] ?? `n${nodes.length + at + 1}`]));
    // Try the longest names first, because one name may be a prefix of another.
    const names = [...foreign].sort((a, b) => b.length - a.length).join('|');
    this.#named = names === '' ? undefined : new RegExp(`(?<![\\w-])(?:${names})(?![\\w-])`, 'g');
  }

  /** Redacts a node name. Names that Quorum Lab generated, such as `n1`, are kept. */
  node(name: NodeId): NodeId {
    return this.#nodes.get(name) ?? name;
  }

  eventId(id: EventId): EventId {
    const slash = id.indexOf('/');
    return slash === -1 ? id : this.node(id.slice(0, slash)) + id.slice(slash);
  }

  hash(text: string): string {
    return `#${createHmac('sha256', this.#key).update(text).digest('hex').slice(0, HASH_DIGITS)}`;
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
    const command = decodeCommand(text);
    if (!isCommandDecodeFailure(command)) {
      const { op, key } = command;
      const shown: Record<string, string> = { op, key: this.hash(key) };
      if ('value' in command) shown['value'] = this.hash(command.value);
      if ('expected' in command && command.expected !== undefined)
        shown['expected'] = this.hash(command.expected);
      return JSON.stringify(shown);
    }
    const configuration = parsed(text);
    if (configuration === undefined) return this.hash(text);
    const fields = { stage: 'adopted', index: 0, configuration };
    if (validateFields(EVENT_FIELD_SCHEMAS.configuration, fields) !== undefined) return this.hash(text);
    return JSON.stringify(redactFields(EVENT_FIELD_SCHEMAS.configuration, fields, this)['configuration']);
  }

  /**
   * Redacts a sentence generated by the protocol. Anything that looks like a path, an address or a quotation
   * is hashed.
   */
  sentence(text: string): string {
    // Hash an overlong text as a whole. Quorum Lab never generates a sentence this long, and searching it for
    // paths would be slow.
    if (text.length > SENTENCE_LENGTH_MAX) return this.hash(text);
    const named = this.#named === undefined ? text : text.replaceAll(this.#named, (name) => this.node(name));
    return named
      .replaceAll(/".*"|“.*”/gs, (quoted) => this.hash(quoted))
      .replaceAll(/\S*[/\\]\S*|\S*[A-Za-z_]\S*@\S+|\S+\.\S+\.\S+/g, (token) => {
        const bare = token.replace(/[.,;:)]+$/, '');
        return isEventId(bare) || /^(c\d+|console|probe)\/\d+$/.test(bare) ? token : this.hash(token);
      });
  }

  /**
   * Redacts a value of unknown structure. Numbers are kept, and so are fixed keywords in the fields that are
   * known to hold them.
   */
  tree(value: unknown, name = ''): unknown {
    if (typeof value === 'string') return this.#leaf(value, name);
    if (Array.isArray(value)) return value.map((item) => this.tree(item, name));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([field, item]) => [
        this.#nodes.get(field) ?? (FIELD.test(field) || NODE.test(field) ? field : this.hash(field)),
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
    const { kind, ...fields }: EventPayload & { sourceLines?: unknown } = payload;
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
    const { os, cpu, cores } = header.machine;
    return {
      ...header,
      runId,
      title: 'Redacted trace',
      nodes: header.nodes.map((node) => this.node(node)),
      profile: WORD.test(header.profile) ? header.profile : this.hash(header.profile),
      options: this.tree(withoutImportSummary(header.options)) as object,
      scenario: header.scenario === null ? null : this.hash(header.scenario),
      versions: Object.fromEntries(
        Object.entries(header.versions).map(([name, version]) => [
          name,
          /^[\w.+-]{1,40}$/.test(version) ? version : this.hash(version),
        ]),
      ),
      machine: { os: this.hash(os), cpu: this.hash(cpu), cores },
    };
  }

  #leaf(text: string, name: string): string {
    if (name === 'reason') return this.sentence(text);
    if (NODE_FIELDS.has(name) || PLACE_FIELDS.has(name)) {
      const node = this.#nodes.get(text);
      if (node !== undefined) return node;
    }
    if (WORD_FIELDS.has(name) && WORD.test(text)) return text;
    if (EVENT_FIELDS.has(name) && isEventId(text)) return this.eventId(text);
    if (NODE_FIELDS.has(name) && NODE.test(text)) return text;
    return this.hash(text);
  }
}

function withoutImportSummary(options: object): object {
  const { imported } = options as { imported?: unknown };
  if (typeof imported !== 'object' || imported === null) return options;
  const kept = Object.entries(imported).filter(([name]) => name !== 'summary');
  return { ...options, imported: Object.fromEntries(kept) };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
