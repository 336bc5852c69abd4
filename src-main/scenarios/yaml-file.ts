/** Parses a YAML file and validates it against a schema. Errors include the line and column. */
import { isAlias, isMap, isScalar, LineCounter, parseDocument, visit, type Node } from 'yaml';
import type { z } from 'zod';
import { describeViolatedSchemaLimit } from '../text/limit-errors.ts';
import { FileError, readText } from './text-file.ts';
import { preserveSourceText } from './preserve-source-text.ts';
import { explainCommaInNumber } from '../text/amounts.ts';

const BYTES_MAX = 1024 * 1024;

export interface ParsedYaml<T> {
  readonly value: T;
  /**
   * The YAML text to store in the trace: the original text, with quotes added around those keys and values of
   * client calls that YAML would otherwise convert to numbers.
   */
  readonly text: string;
}

/** Reads and validates a YAML file. Throws {@link FileError}. */
export function readYamlFile<T>(file: string, schema: z.ZodType<T>): ParsedYaml<T> {
  return readYaml(file, readText(file), schema);
}

/** Parses and validates YAML text. `file` is used only in error messages. Throws {@link FileError}. */
export function readYaml<T>(file: string, text: string, schema: z.ZodType<T>): ParsedYaml<T> {
  let kept = text;
  const value = check(file, text, schema, (document) => (kept = preserveSourceText(document, text)));
  return { value, text: kept };
}

/**
 * Parses YAML text stored in a trace. Unlike {@link readYaml}, it lets YAML convert the keys and values of
 * client calls (`007` becomes 7), as happened in the recorded run. Throws {@link FileError}.
 */
export function readStoredYaml<T>(file: string, text: string, schema: z.ZodType<T>): T {
  return check(file, text, schema, () => undefined);
}

/** Returns `file:line:column` of the field at `path` in valid YAML text. */
export function getYamlFieldLocation(file: string, text: string, path: readonly PropertyKey[]): string {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines });
  return placeAt(
    file,
    lines,
    offsetOf(
      document,
      path.filter((part) => typeof part !== 'symbol'),
      true,
    ),
  );
}

function placeAt(file: string, lines: LineCounter, offset: number): string {
  const { line, col } = lines.linePos(offset);
  return `${file}:${line}:${col}`;
}

function check<T>(
  file: string,
  text: string,
  schema: z.ZodType<T>,
  prepare: (document: Document) => void,
): T {
  if (text.length > BYTES_MAX)
    throw new FileError(`${file}: the file is too large (the limit is ${BYTES_MAX} bytes).`);
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const place = (offset: number): string => placeAt(file, lines, offset);
  const broken = document.errors[0];
  if (broken) {
    if (broken.code === 'RESOURCE_EXHAUSTION')
      throw new FileError(`${place(broken.pos[0])}: the values are nested too deeply. Use fewer levels.`);
    const fence = text.search(/^ {0,3}(```|~~~)/m);
    if (fence >= 0 && !isInText(document, fence))
      throw new FileError(
        `${place(fence)}: this line of ${/^ *`/.test(text.slice(fence)) ? 'backticks' : 'tildes'} is a Markdown code fence, not YAML. Delete the fences and any text outside them.`,
      );
    const space = text.search(/[\u00a0\u2007\u202f\u3000]/);
    const hint =
      space < 0
        ? ''
        : `. The space at ${place(space)} is a special Unicode space; replace it with a normal one`;
    throw new FileError(`${place(broken.pos[0])}: invalid YAML: ${broken.message}${hint}`);
  }
  if (!isMap(document.contents))
    throw new FileError(
      `${place(0)}: ${document.contents === null ? 'the file is empty' : 'the file is not a YAML mapping'}; it must start with a line such as "format: quorum-lab/…".`,
    );
  checkAliases(document, place);
  prepare(document);
  const result = schema.safeParse(plain(document, file));
  if (result.success) return result.data;
  const issue = deepest(result.error.issues);
  if (!issue) throw new FileError(`${file}: the file does not have the expected format.`);
  const unknown = issue.code === 'unrecognized_keys' ? issue.keys[0] : undefined;
  const path = issue.path.filter((part) => typeof part !== 'symbol');
  const offset = offsetOf(document, unknown === undefined ? path : [...path, unknown], unknown !== undefined);
  const comma = explainCommaInNumber(
    unknown === undefined ? String(document.getIn(path)) : findSplitNumber(document.getIn(path, true), text),
  );
  if (comma !== undefined) throw new FileError(`${place(offset)}: ${comma}.`);
  if (isValidWithoutQuotes(document, path, schema)) {
    const text = String(document.getIn(path));
    throw new FileError(
      `${place(offset)}: "${text}" is a string because it is quoted; write ${text} without quotes in ${path.join('.')}.`,
    );
  }
  throw new FileError(`${place(offset)}: ${describeIssue(issue, path.join('.'))}.`);
}

/** In `{ groups: 1,000 }`, YAML reads `000` as another key. Returns the whole number, or an empty string. */
function findSplitNumber(map: unknown, text: string): string {
  if (!isMap(map) || map.flow !== true || !map.range) return '';
  return /: +(\d+(?:,\d+)+[a-z%]*) *[,}]/.exec(text.slice(map.range[0], map.range[1]))?.[1] ?? '';
}

/** True if the offset is inside a block scalar (`description: |`), which may contain Markdown. */
function isInText(document: Document, offset: number): boolean {
  let isInside = false;
  visit(document, {
    Scalar(_, { type, range }) {
      if (type?.startsWith('BLOCK') && range) isInside ||= range[0] <= offset && offset < range[1];
    },
  });
  return isInside;
}

/** Throws {@link FileError} for an alias that has no anchor or that is inside the value it refers to. */
function checkAliases(document: Document, place: (offset: number) => string): void {
  const anchors = new Map<string, Node>();
  visit(document, {
    Node(_, node, parents) {
      if (!isAlias(node)) {
        if (node.anchor !== undefined) anchors.set(node.anchor, node);
        return;
      }
      const { source: name } = node;
      const target = anchors.get(name);
      if (target !== undefined && !parents.includes(target)) return;
      const problem =
        target === undefined
          ? `has no anchor. Put &${name} on a value before it, or put quotes around text that starts with *`
          : `is inside the value &${name} that it refers to, so that value would contain itself. Replace the alias with a value`;
      throw new FileError(`${place(rangeStart(node) ?? 0)}: the alias *${name} ${problem}.`);
    },
  });
}

/**
 * Turns a schema issue into an error message.
 *
 * @param field The path of the field, or an empty string for the whole document.
 */
function describeIssue(issue: z.core.$ZodIssue, field: string): string {
  const there = field === '' ? '' : ` in ${field}`;
  if (issue.code === 'unrecognized_keys') return `unknown field "${issue.keys[0]}"${there}`;
  const limit = /^Too (big|small): /.test(issue.message) ? describeViolatedSchemaLimit(issue) : undefined;
  if (limit !== undefined && 'origin' in issue) {
    if (issue.origin === 'string') return `the length of ${field} must be ${limit}`;
    return `${issue.origin === 'array' ? 'the number of items in ' : ''}${field} must be ${limit}`;
  }
  // Replace zod's default message, which mentions JavaScript types.
  const [, expected, received] = /^Invalid input: expected (\w+), received (\w+)$/.exec(issue.message) ?? [];
  if (received === 'undefined') return `the field ${field} is missing`;
  if (received === 'null') return `the field ${field} has no value`;
  return expected === 'string'
    ? `${field} must be a string; put it in quotes`
    : `${issue.message}${field === '' ? '' : ` (in ${field})`}`;
}

/**
 * True if the value at `path` would be a valid number or boolean without its quotes. Modifies `document` by
 * removing the quotes.
 */
function isValidWithoutQuotes(
  document: Document,
  path: readonly (string | number)[],
  schema: z.ZodType,
): boolean {
  const node = path.length === 0 ? undefined : document.getIn(path, true);
  if (!isScalar(node) || typeof node.value !== 'string') return false;
  if (!/^(true|false|-?(0|[1-9]\d*)(\.\d+)?)$/.test(node.value)) return false;
  node.value = JSON.parse(node.value) as unknown;
  const issue = deepest(schema.safeParse(document.toJS()).error?.issues ?? []);
  return issue === undefined || issue.path.join() !== path.join();
}

/**
 * Converts the document to plain values. Throws {@link FileError} if aliases would expand a small file into a
 * huge value.
 */
function plain(document: Document, file: string): unknown {
  try {
    return document.toJS({ maxAliasCount: 100 });
  } catch (error) {
    throw new FileError(`${file}: cannot resolve its aliases: ${(error as Error).message}.`, {
      cause: error,
    });
  }
}

/** The default zod message for a union that has no custom error. */
const DEFAULT_UNION_MESSAGE = 'Invalid input';

/**
 * Picks the issue to report. For a union, the branch that matched furthest is probably the one the author
 * meant. If no branch matched at all, the union's own message is used.
 */
function deepest(issues: readonly z.core.$ZodIssue[]): z.core.$ZodIssue | undefined {
  const issue = issues[0];
  if (issue?.code !== 'invalid_union' || issue.errors.length === 0) return issue;
  const candidates = issue.errors.flatMap((branch) => deepest(branch) ?? []);
  const best = candidates.reduce<z.core.$ZodIssue | undefined>(
    (found, next) => (found && found.path.length >= next.path.length ? found : next),
    undefined,
  );
  if (best === undefined || (best.path.length === 0 && issue.message !== DEFAULT_UNION_MESSAGE)) return issue;
  return { ...best, path: [...issue.path, ...best.path] };
}

type Document = ReturnType<typeof parseDocument>;

/**
 * Returns the offset of the node at `path`, or of its nearest existing parent. With `ofKey`, returns the
 * offset of the node's key.
 */
function offsetOf(document: Document, path: readonly (string | number)[], ofKey: boolean): number {
  for (let depth = path.length; depth >= 0; depth--) {
    if (ofKey && depth === path.length) {
      const parent = depth === 1 ? document.contents : document.getIn(path.slice(0, -1), true);
      const key = keyOffset(parent, path[depth - 1]);
      if (key !== undefined) return key;
    }
    const node = depth === 0 ? document.contents : document.getIn(path.slice(0, depth), true);
    const start = rangeStart(node);
    if (start !== undefined) return start;
  }
  return 0;
}

function rangeStart(node: unknown): number | undefined {
  const range = (node as { range?: [number, number, number] | null } | null | undefined)?.range;
  return range?.[0];
}

function keyOffset(map: unknown, name: string | number | undefined): number | undefined {
  const items = (map as { items?: { key?: unknown }[] } | null | undefined)?.items;
  const pair = items?.find((item) => (item.key as { value?: unknown } | undefined)?.value === name);
  return rangeStart(pair?.key);
}
