/** Chooses which of a schema's issues to report, and finds the word that the author probably meant. */
import { z } from 'zod';
import { describeViolatedSchemaLimit } from '../../text/limit-errors.ts';
import { isRecord } from '../../text/records.ts';
import { capitalize } from '../../text/words.ts';
import { describeUnknownWord, type FieldFlaw, type Flaw } from './flaw.ts';

type Issue = z.core.$ZodIssue & { readonly knownKeys?: readonly string[] };
type Path = readonly PropertyKey[];

/** The default zod message for a union that has no custom error. */
const DEFAULT_UNION_MESSAGE = 'Invalid input';
/** A longer description of the valid values goes into the details. */
const MESSAGE_CHARS_MAX = 110;
const FILE_FIELDS: ReadonlySet<unknown> = new Set(['format', 'version']);
/** The keys with which an author may try to select nodes. */
const NODE_KEY = /^(nodes?|on|n\d+|leader|followers?)$/;

/** Like `safeParse`, but returns the one error that the author should fix first. */
export function parseOrFindFlaw<T>(
  schema: z.ZodType<T>,
  value: unknown,
): { readonly data: T; readonly flaw?: undefined } | { readonly flaw: FieldFlaw } {
  const result = schema.safeParse(value, { error: attachKnownKeys });
  return result.success ? { data: result.data } : { flaw: chooseFlaw(result.error.issues, [], value) };
}

/** Only an error map sees the schema that rejected a key. Zod keeps the fields that it adds to the issue. */
function attachKnownKeys(issue: z.core.$ZodRawIssue): undefined {
  if (issue.code !== 'unrecognized_keys') return;
  const { inst } = issue;
  if (inst instanceof z.ZodObject) Object.assign(issue, { knownKeys: Object.keys(inst.shape) });
  if (inst instanceof z.ZodRecord && inst.keyType instanceof z.ZodEnum)
    Object.assign(issue, { knownKeys: inst.keyType.options });
}

/** @param base The path to which the paths of `issues` are relative. */
function chooseFlaw(issues: readonly Issue[], base: Path, root: unknown): FieldFlaw {
  const [first] = issues;
  if (first === undefined) return { path: base, message: 'the value does not have the expected format' };
  const flaw = describeIssue(first, base, root);
  const path = [...base, ...first.path];
  const name = path.at(-1);
  if (readPath(root, path) !== undefined) return flaw;
  // A mistyped key is reported twice: first as a missing field, and then as an unknown one.
  const parent = first.path.slice(0, -1).join();
  const unknown = issues.find(({ code, path }) => code === 'unrecognized_keys' && path.join() === parent);
  const unknownFlaw = unknown && describeIssue(unknown, base, root);
  if (unknownFlaw?.suggestion !== undefined) return unknownFlaw;
  // Refinements and the fields that identify a file have their own messages about a missing field.
  const isRefined = first.code === 'custom' && !flaw.message.endsWith('the value is missing');
  const isExplained = isRefined || (path.length === 1 && FILE_FIELDS.has(name));
  return isExplained || typeof name !== 'string' ? flaw : describeMissingField(name, flaw, unknownFlaw);
}

/**
 * Names a missing field, because an editor has nothing to mark but its parent.
 *
 * @param flaw What the field's own schema says about the missing value.
 * @param unknown An unknown key beside it, which the author may have written instead.
 */
function describeMissingField(name: string, flaw: FieldFlaw, unknown: FieldFlaw | undefined): FieldFlaw {
  const missing = `the field ${name} is missing`;
  const expected = flaw.message.endsWith(' is missing') ? undefined : flaw.message;
  if (unknown === undefined)
    return { ...flaw, message: expected === undefined ? missing : `${missing}; ${expected}` };
  const message = `${unknown.message}, and ${missing}`;
  const details = [expected && `${capitalize(expected)}.`, flaw.details, unknown.details];
  return { ...unknown, message, label: message, details: details.filter(Boolean).join(' ') };
}

function describeIssue(issue: Issue, base: Path, root: unknown): FieldFlaw {
  const path = [...base, ...issue.path];
  const value = readPath(root, path);
  switch (issue.code) {
    case 'custom':
      return { ...issue.params, path, message: issue.message };
    case 'unrecognized_keys':
      return describeUnknownKey(path, issue.keys[0] ?? '', issue.knownKeys ?? [], value);
    case 'invalid_key': {
      const [inner = issue] = issue.issues;
      return { path, isKey: true, ...describeWrongValue(inner, path.at(-1)) };
    }
    case 'invalid_union':
      return chooseBranch(issue.errors, issue, path, root) ?? { path, ...describeWrongValue(issue, value) };
    case 'invalid_value':
      return { path, ...describeWrongValue(issue, value) };
    default:
      if (typeof value === 'string' && listValidWords(issue).length > 0)
        return { path, ...describeWrongValue(issue, value) };
      return {
        path,
        message: rewordIssue(
          issue,
          String(path.findLast((part) => typeof part === 'string') ?? 'the value'),
          value,
        ),
      };
  }
}

function describeUnknownKey(path: Path, key: string, known: readonly string[], mapping: unknown): FieldFlaw {
  if (NODE_KEY.test(key) && path.slice(-2).includes('options'))
    return { ...describeOptionOfOneNode(key), path: [...path, key] };
  if (key === 'rows' && known.includes('measures')) {
    const message =
      'the JSON output always names its list "points"; remove the field "rows", and read "points"';
    return { message, label: message, path: [...path, key], word: key, isKey: true };
  }
  // A mapping is recognised by its keys, because steps and expectations appear at many paths.
  const kind = known.includes('handOver') ? 'step' : known.includes('noFinding') ? 'expectation' : 'field';
  const unused = known.filter((name) => readPath(mapping, [name]) === undefined);
  return {
    ...describeUnknownWord(kind, key, unused),
    details: `Available fields: ${known.join(', ')}.`,
    path: [...path, key],
    isKey: true,
  };
}

function describeOptionOfOneNode(key: string): Flaw {
  const message = `options apply to all nodes and cannot have the field "${key}"; to give one node other timeouts, use a clockDrift step`;
  const details =
    'For example, "clockDrift: { node: n3, rate: 0.2 }" makes every timeout of n3 five times as long.';
  return { message, label: message, details, word: key, isKey: true };
}

function describeWrongValue(issue: Issue, value: unknown): Flaw {
  const known = listValidWords(issue);
  const isDefault = issue.message.startsWith('Invalid ') && known.length > 0;
  const message = isDefault
    ? `expected ${known.length > 1 ? 'one of ' : ''}${known.join(', ')}`
    : issue.message;
  const details = `${capitalize(message)}.`;
  const isLong = message.length > MESSAGE_CHARS_MAX;
  if (typeof value !== 'string' || known.length === 0)
    return isLong
      ? {
          message: `the value is ${value === undefined || value === null ? 'missing' : 'not valid'}`,
          details,
        }
      : { message };
  const flaw = describeUnknownWord(
    'value',
    value,
    known.filter((word) => word !== value),
  );
  if (isLong || (flaw.suggestion !== undefined && known.length > 1)) return { ...flaw, details };
  return { message, word: value, suggestion: flaw.suggestion };
}

function listValidWords(issue: Issue): string[] {
  if (issue.code === 'invalid_value') return issue.values.map(String);
  if (issue.code === 'invalid_type' && issue.expected === 'boolean') return ['true', 'false'];
  if (issue.code !== 'invalid_union') return [];
  if ('options' in issue && issue.options !== undefined) return issue.options.map(String);
  return issue.errors.flat().flatMap((inner) => (inner.path.length === 0 ? listValidWords(inner) : []));
}

/**
 * Returns the flaw in the branch of a union that the author probably meant, or undefined if the union's own
 * message is more helpful.
 */
function chooseBranch(
  branches: readonly (readonly Issue[])[],
  union: Issue,
  path: Path,
  root: unknown,
): FieldFlaw | undefined {
  const value = readPath(root, path);
  const [best] = branches
    .map((issues) => {
      const flaw = chooseFlaw(issues, path, root);
      return { flaw, misfit: measureMisfit(issues, value) - (flaw.suggestion === undefined ? 0 : 2) };
    })
    .sort((a, b) => a.misfit - b.misfit || b.flaw.path.length - a.flaw.path.length);
  if (best === undefined || union.message === DEFAULT_UNION_MESSAGE) return best?.flaw;
  const { flaw } = best;
  const fitsNoBranch = isRecord(value) && best.misfit >= Object.keys(value).length * UNKNOWN_KEY_MISFIT;
  if (
    fitsNoBranch &&
    flaw.isKey === true &&
    flaw.suggestion === undefined &&
    union.message.length > MESSAGE_CHARS_MAX
  )
    return {
      ...flaw,
      ...describeUnknownWord('field', String(flaw.word), []),
      details: `${capitalize(union.message)}.`,
    };
  return flaw.path.length === path.length || fitsNoBranch ? undefined : flaw;
}

const UNKNOWN_KEY_MISFIT = 4;

/** Rates how badly a value fits a branch. A wrong type is worst, then an unknown key, then a missing one. */
function measureMisfit(issues: readonly Issue[], value: unknown): number {
  let misfit = 0;
  for (const issue of issues) {
    if (issue.code === 'custom') continue;
    if (issue.path.length > 0)
      misfit += issue.path.length === 1 && readPath(value, issue.path) === undefined ? 0.5 : 0;
    else if (issue.code === 'unrecognized_keys') misfit += issue.keys.length * UNKNOWN_KEY_MISFIT;
    else if (issue.code === 'invalid_union')
      misfit += Math.min(...issue.errors.map((branch) => measureMisfit(branch, value)));
    else if (issue.code === 'invalid_type' || (issue.code === 'invalid_value' && typeof value === 'object'))
      return Infinity;
  }
  return misfit;
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: 'a string; put it in quotes',
  object: 'a mapping',
  record: 'a mapping',
  array: 'a list',
  int: 'a whole number',
  boolean: 'true or false',
};

/** Replaces zod's default messages, which mention JavaScript types. */
function rewordIssue(issue: Issue, field: string, value: unknown): string {
  const limit = /^Too (big|small): /.test(issue.message) ? describeViolatedSchemaLimit(issue) : undefined;
  if (limit !== undefined && 'origin' in issue) {
    if (issue.origin === 'string') return `the length of ${field} must be ${limit}`;
    return `${issue.origin === 'array' ? 'the number of items in ' : ''}${field} must be ${limit}`;
  }
  if (issue.message.startsWith('must ')) return `${field} ${issue.message}`;
  if (issue.code !== 'invalid_type' || !issue.message.startsWith('Invalid input')) return issue.message;
  const type = TYPE_NAMES[issue.expected] ?? `a ${issue.expected}`;
  if (typeof issue.path.at(-1) === 'number') return `each item must be ${type}`;
  if (value === undefined) return `the field ${field} is missing`;
  return value === null ? `the field ${field} has no value` : `${field} must be ${type}`;
}

/** Returns the part of parsed data at `path`, or undefined if there is none. */
export function readPath(root: unknown, path: Path): unknown {
  return path.reduce<unknown>(
    (value, part) =>
      typeof value === 'object' && value !== null && Object.hasOwn(value, part)
        ? Reflect.get(value, part)
        : undefined,
    root,
  );
}
