/** Parses a YAML file and validates it against a schema. Errors include the line and column. */
import { isAlias, isMap, isScalar, parseDocument, visit, type Document, type Node } from 'yaml';
import type { z } from 'zod';
import { readText, getTextLimit, YAML_CHARS_MAX } from './text-file.ts';
import { preserveSourceText } from './preserve-source-text.ts';
import { explainCommaInNumber } from '../text/amounts.ts';
import { formatLocation, LocatedFileError } from './problems/describe-file-problem.ts';
import type { FieldFlaw, Flaw } from './problems/flaw.ts';
import { clipToLine, locateFlaw } from './problems/locate-flaw.ts';
import { parseOrFindFlaw } from './problems/schema-flaw.ts';
import { findTextWithColon, findTextWithComma } from './problems/unquoted-text.ts';
import { explainIndentation, explainSyntaxError, findJoinedWords } from './problems/yaml-slips.ts';
import { explainStep } from './language/explain-step.ts';

export interface ParsedYaml<T> {
  readonly value: T;
  /**
   * The YAML text to store in the trace: the original text, with quotes added around those keys and values of
   * client calls that YAML would otherwise convert to numbers.
   */
  readonly text: string;
}

/** Reads and validates a YAML file. Throws a `FileError`. */
export function readYamlFile<T>(file: string, schema: z.ZodType<T>): ParsedYaml<T> {
  return readYaml(file, readText(file), schema);
}

/** Parses and validates YAML text. `file` is used only in error messages. Throws a `FileError`. */
export function readYaml<T>(file: string, text: string, schema: z.ZodType<T>): ParsedYaml<T> {
  let kept = text;
  const value = check(file, text, schema, (document) => (kept = preserveSourceText(document, text)));
  return { value, text: kept };
}

/**
 * Parses YAML text stored in a trace. Unlike {@link readYaml}, it lets YAML convert the keys and values of
 * client calls (`007` becomes 7), as happened in the recorded run. Throws a `FileError`.
 */
export function readStoredYaml<T>(file: string, text: string, schema: z.ZodType<T>): T {
  return check(file, text, schema, () => undefined);
}

/** Returns `file:line:column` of the field at `path` in valid YAML text. */
export function getYamlFieldLocation(file: string, text: string, path: readonly PropertyKey[]): string {
  return formatLocation(file, text, findFieldOffset(text, path));
}

/** Returns the line, from 1, of the field at `path` in valid YAML text. */
export function getYamlFieldLine(text: string, path: readonly PropertyKey[]): number {
  return text.slice(0, findFieldOffset(text, path)).split('\n').length;
}

function findFieldOffset(text: string, path: readonly PropertyKey[]): number {
  return locateFlaw(parseDocument(text), text, { path, isKey: true }).from;
}

/** Creates the error for a range of the text. The range ends with its line by default. */
type ErrorFactory = (flaw: Flaw, from: number, to?: number) => Error;

function check<T>(
  file: string,
  text: string,
  schema: z.ZodType<T>,
  prepare: (document: Document) => void,
): T {
  const errorAt: ErrorFactory = (flaw, from, to) =>
    new LocatedFileError(file, text, clipToLine(text, from, to), flaw);
  if (text.length > YAML_CHARS_MAX) throw errorAt({ message: getTextLimit(YAML_CHARS_MAX).message }, 0);
  const document = parseDocument(text, { prettyErrors: false });
  checkSyntax(document, text, schema, errorAt);
  checkAliases(document, errorAt);
  prepare(document);
  const result = parseOrFindFlaw(schema, plain(document, errorAt));
  if (result.flaw === undefined) return result.data;
  const prose = result.flaw.isKey ? findTextWithComma(document, text, result.flaw.path) : undefined;
  if (prose) throw errorAt(prose.flaw, prose.from, prose.to);
  const slip = findJoinedWords(document, result.flaw.path) ?? explainStep(document, text, result.flaw);
  if (slip) throw new LocatedFileError(file, text, { from: slip.from, to: slip.to }, slip.flaw);
  const flaw = explainMisreadValue(document, text, result.flaw, schema) ?? result.flaw;
  throw new LocatedFileError(file, text, locateFlaw(document, text, flaw), flaw);
}

function checkSyntax(document: Document, text: string, schema: z.ZodType, errorAt: ErrorFactory): void {
  const [broken] = document.errors;
  if (broken === undefined) {
    if (isMap(document.contents)) return;
    const what = document.contents === null ? 'empty' : 'not a YAML mapping';
    throw errorAt(
      { message: `the file is ${what}; it must start with a line such as "format: quorum-lab/…"` },
      0,
    );
  }
  // An error at the very end, such as an unclosed bracket, marks the last character.
  const from = Math.max(0, Math.min(broken.pos[0], text.trimEnd().length - 1));
  if (broken.code === 'RESOURCE_EXHAUSTION')
    throw errorAt({ message: 'the values are nested too deeply; use fewer levels' }, from);
  const fence = text.search(/^ {0,3}(```|~~~)/m);
  if (fence >= 0 && !isInText(document, fence)) {
    const message = `this line of ${/^ *`/.test(text.slice(fence)) ? 'backticks' : 'tildes'} is a Markdown code fence, not YAML`;
    throw errorAt({ message, details: 'Delete the fences and any text outside them.' }, fence);
  }
  const space = text.search(/[\u00a0\u2007\u202f\u3000]/);
  const details =
    space < 0
      ? undefined
      : `Line ${text.slice(0, space).split('\n').length} has a special Unicode space; replace it with a normal one.`;
  const slip =
    explainSyntaxError(document, text, broken) ??
    (broken.code === 'BLOCK_AS_IMPLICIT_KEY' ? findTextWithColon(text, from) : undefined) ??
    (space < 0 ? explainIndentation(text, broken, (repaired) => isValid(repaired, schema)) : undefined);
  if (slip) throw errorAt({ ...slip.flaw, details }, slip.from, slip.to);
  throw errorAt({ message: `invalid YAML: ${broken.message}`, details }, from);
}

/** Tests a repaired document. Its aliases have not been checked, so a document that has any does not count. */
function isValid(document: Document, schema: z.ZodType): boolean {
  let hasAlias = false;
  visit(document, { Alias: () => void (hasAlias = true) });
  return !hasAlias && document.errors.length === 0 && schema.safeParse(document.toJS()).success;
}

/** Returns a better error if YAML did not read a number or a boolean as its author meant it. */
function explainMisreadValue(
  document: Document,
  text: string,
  { path, isKey = false }: FieldFlaw,
  schema: z.ZodType,
): FieldFlaw | undefined {
  const value = isKey
    ? findSplitNumber(document.getIn(path.slice(0, -1), true), text)
    : String(document.getIn(path));
  const comma = explainCommaInNumber(value);
  if (comma !== undefined) return { path, isKey, message: comma, label: comma };
  if (isKey || !isValidWithoutQuotes(document, path, schema)) return undefined;
  return { path, message: `"${value}" is a string because it is quoted; write ${value} without quotes` };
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

/** Throws a `FileError` for an alias that has no anchor or that is inside the value it refers to. */
function checkAliases(document: Document, errorAt: ErrorFactory): void {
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
          ? `has no anchor; put &${name} on a value before it, or put quotes around text that starts with *`
          : `is inside the value &${name} that it refers to, so that value would contain itself; replace the alias with a value`;
      throw errorAt({ message: `the alias *${name} ${problem}` }, node.range?.[0] ?? 0, node.range?.[1]);
    },
  });
}

/**
 * True if the value at `path` would be a valid number or boolean without its quotes. Modifies `document` by
 * removing the quotes.
 */
function isValidWithoutQuotes(document: Document, path: readonly PropertyKey[], schema: z.ZodType): boolean {
  const node = path.length === 0 ? undefined : document.getIn(path, true);
  if (!isScalar(node) || typeof node.value !== 'string') return false;
  if (!/^(true|false|-?(0|[1-9]\d*)(\.\d+)?)$/.test(node.value)) return false;
  node.value = JSON.parse(node.value) as unknown;
  return parseOrFindFlaw(schema, document.toJS()).flaw?.path.join() !== path.join();
}

/**
 * Converts the document to plain values. Throws a `FileError` if aliases would expand a small file into a
 * huge value.
 */
function plain(document: Document, errorAt: ErrorFactory): unknown {
  try {
    return document.toJS({ maxAliasCount: 100 });
  } catch (error) {
    throw errorAt({ message: `cannot resolve its aliases: ${(error as Error).message}` }, 0);
  }
}
