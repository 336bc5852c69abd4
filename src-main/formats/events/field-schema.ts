/**
 * Field schemas for events. Each schema defines both how an untrusted value is validated and how it is
 * redacted for sharing. Keeping the two together ensures that redaction misses no field.
 */
import { CAS_MISMATCH_ERROR, OUTSIDE_CHANGE_ERROR } from '../../trace/model/events.ts';
import { SOURCE_NAME_PATTERN } from '../../trace/model/source-name.ts';
import { isRecord } from '../../text/records.ts';

/** The kinds of text that are redacted in different ways. */
type TextKind =
  | 'client'
  | 'command'
  | 'diagnostic'
  | 'eventId'
  | 'node'
  | 'operation'
  | 'sentence'
  | 'target';

/** Replaces sensitive values. `TraceRedactor` implements and documents the methods. */
export interface Redactor extends Record<TextKind | 'hash' | 'withoutAddresses', (text: string) => string> {
  chainHash(hash: number): number;
  tree(value: unknown, name?: string): unknown;
}

/** The schema of one field. */
export interface FieldSchema {
  /** Returns an error message to append to the field's name, or undefined if the value is valid. */
  validate(value: unknown): string | undefined;
  /** Returns the redacted value. The value must be valid. */
  redact(value: unknown, redaction: Redactor): unknown;
  readonly optional: boolean;
  /** The valid values, if they are a fixed list. */
  readonly words?: readonly string[];
}

export type FieldSchemas = Readonly<Record<string, FieldSchema>>;

const TEXT_LENGTH_MAX = 1_048_576;
export const LIST_LENGTH_MAX = 1_000_000;
const SOURCE = new RegExp(`^${SOURCE_NAME_PATTERN}$`);
const WORD = /^[A-Za-z][A-Za-z0-9 _.-]{0,63}$/;
const EVENT_ID = new RegExp(String.raw`^${SOURCE_NAME_PATTERN}/\d{1,15}/\d{1,15}$`);

export const isSourceName = (value: unknown): value is string =>
  typeof value === 'string' && SOURCE.test(value);
export const isEventId = (value: unknown): value is string =>
  typeof value === 'string' && EVENT_ID.test(value);

const asItIs = (value: unknown): unknown => value;

function form(
  what: string,
  holds: (value: unknown) => boolean,
  redact: FieldSchema['redact'] = asItIs,
): FieldSchema {
  return { validate: (value) => (holds(value) ? undefined : `must be ${what}`), redact, optional: false };
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isText = (value: unknown): boolean => typeof value === 'string' && value.length <= TEXT_LENGTH_MAX;

export const countField = form('a non-negative integer', isCount);
/** The hash of a log prefix. */
export const chainHashField = form('a non-negative integer', isCount, (value, redaction) =>
  redaction.chainHash(value as number),
);
export const numberField = form('a number', (value) => typeof value === 'number' && Number.isFinite(value));
export const booleanField = form('true or false', (value) => typeof value === 'boolean');
/** The source of an event: a node name, `lab` (the supervisor), `load` (the load generator) or `recorder`. */
export const sourceField = form('a node or process name', isSourceName, (value, redaction) =>
  redaction.node(value as string),
);
/** An identifier that needs no redaction, such as a role or a message type. */
export const identifierField = form('a word', (value) => typeof value === 'string' && WORD.test(value));
export const eventIdField = form('an event id, such as n1/1/7', isEventId, (value, redaction) =>
  redaction.eventId(value as string),
);
/** An operation id: `client/number`. */
export const operationIdField = form('an operation id', isText, (value, redaction) =>
  redaction.operation(value as string),
);
export const clientField = form('a client name', isText, (value, redaction) =>
  redaction.client(value as string),
);
/** Human-readable text that the protocol code generates, such as the reason for a vote. */
export const protocolTextField = form('a string', isText, (value, redaction) =>
  redaction.sentence(value as string),
);
/** Arbitrary text that may be sensitive: keys, values, errors and paths. Redaction hashes it. */
export const sensitiveField = form('a string', isText, (value, redaction) => redaction.hash(value as string));
/**
 * The schema of an operation's error message. Redaction hashes the message, like {@link sensitiveField}. The
 * only exceptions are the errors that the checks must still be able to recognise.
 */
export const errorField = form('a string', isText, (value, redaction) =>
  value === CAS_MISMATCH_ERROR || value === OUTSIDE_CHANGE_ERROR ? value : redaction.hash(value as string),
);
/** The reason why a run, process or connection ended. It may quote the operating system or a server's log. */
export const diagnosticField = form('a string', isText, (value, redaction) =>
  redaction.diagnostic(value as string),
);
/** The target of a fault: a node, or a link such as `n1>n2`. */
export const targetField = form('a string', isText, (value, redaction) => redaction.target(value as string));
/** The contents of a log entry. */
export const commandField = form('a string', isText, (value, redaction) =>
  redaction.command(value as string),
);
/** An object with arbitrary fields. */
export const objectField = form('an object', isRecord, (value, redaction) => redaction.tree(value));
/** A disk id. Equal ids stay equal after redaction. */
export const diskIdField = sensitiveField;

export function optional(inner: FieldSchema): FieldSchema {
  return { ...inner, optional: true };
}

export function orNull(inner: FieldSchema): FieldSchema {
  return {
    validate: (value) => (value === null ? undefined : inner.validate(value)),
    redact: (value, redaction) => (value === null ? null : inner.redact(value, redaction)),
    optional: inner.optional,
  };
}

export function oneOf(...words: readonly string[]): FieldSchema {
  return { ...form(`one of ${words.join(', ')}`, (value) => words.includes(value as string)), words };
}

export function listOf(inner: FieldSchema): FieldSchema {
  return {
    validate(value) {
      if (!Array.isArray(value)) return 'must be a list';
      if (value.length > LIST_LENGTH_MAX) return `has more than ${LIST_LENGTH_MAX} items`;
      for (let at = 0; at < value.length; at++) {
        const flaw = inner.validate(value[at]);
        if (flaw !== undefined) return `[${at}] ${flaw}`;
      }
      return undefined;
    },
    redact: (value, redaction) => (value as unknown[]).map((item) => inner.redact(item, redaction)),
    optional: false,
  };
}

export function recordOf(forms: FieldSchemas): FieldSchema {
  return {
    validate(value) {
      if (!isRecord(value)) return 'must be an object';
      const flaw = validateFields(forms, value as Readonly<Record<string, unknown>>);
      return flaw === undefined ? undefined : `.${flaw}`;
    },
    redact: (value, redaction) => redactFields(forms, value as Readonly<Record<string, unknown>>, redaction),
    optional: false,
  };
}

/** An object that maps node names to values of the given schema. */
export function perNodeField(inner: FieldSchema): FieldSchema {
  return {
    validate(value) {
      if (!isRecord(value)) return 'must be an object';
      for (const [node, item] of Object.entries(value)) {
        const flaw = isSourceName(node) ? inner.validate(item) : 'is not a valid node name';
        if (flaw !== undefined) return `.${node} ${flaw}`;
      }
      return undefined;
    },
    redact: (value, redaction) =>
      Object.fromEntries(
        Object.entries(value as object).map(([node, item]) => [
          redaction.node(node),
          inner.redact(item, redaction),
        ]),
      ),
    optional: false,
  };
}

/**
 * Returns the first validation error, or undefined. Unknown fields are allowed, because a later version may
 * add some.
 */
export function validateFields(
  forms: FieldSchemas,
  fields: Readonly<Record<string, unknown>>,
): string | undefined {
  for (const name in forms) {
    const wanted = forms[name];
    if (wanted === undefined) continue;
    const value = fields[name];
    if (value === undefined) {
      if (!wanted.optional) return `${name} is missing`;
      continue;
    }
    const flaw = wanted.validate(value);
    if (flaw !== undefined) return /^[.[]/.test(flaw) ? name + flaw : `${name} ${flaw}`;
  }
  return undefined;
}

/** Redacts each field according to its schema. Unknown fields are treated as sensitive. */
export function redactFields(
  forms: FieldSchemas,
  fields: Readonly<Record<string, unknown>>,
  redaction: Redactor,
): Record<string, unknown> {
  const shown: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(fields)) {
    const known = forms[name];
    shown[name] = known === undefined ? redaction.tree(value, name) : known.redact(value, redaction);
  }
  return shown;
}
