/**
 * Parses one line of untrusted JSON. Rejects excessive nesting, and field names that are special in
 * JavaScript.
 */
import { parseEdnNumber } from '../history/edn-numbers.ts';
import type { NumberedLine } from './lines.ts';
import { ExchangeError } from './exchange-error.ts';
import { isRecord } from '../../text/records.ts';

export type JsonFields = Readonly<Record<string, unknown>>;

const DEPTH_MAX = 64;
const RESERVED: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype']);
/**
 * A quick test for whether a line may contain a field name that is special in JavaScript, such as
 * `__proto__`, even if it is written with escapes.
 */
const MAYBE_RESERVED = /"(?:__proto__|constructor|prototype)"\s*:|\\u00[0-9a-f]{2}/i;

/** A quick test for a number that JavaScript might round, or take for an integer although it is not written as one. */
const MAYBE_CHANGED = /(?:^|[^\d.])\d{16}|\.(?:0+(?!\d)|0{8}|9{8})|\d[eE][+-]?\d+\s*[,\]}]/;

/**
 * Parses one line as a JSON object.
 *
 * @param keepsNumbers If true, numbers are read as in EDN: `1.0` and integers beyond 2^53 are returned as `EdnNumeral`.
 * @throws ExchangeError with the line, the column if known, and a suggested fix.
 */
export function parseJsonLine(
  file: string,
  { number, text }: NumberedLine,
  remedy: string,
  { keepsNumbers = false }: { readonly keepsNumbers?: boolean } = {},
): JsonFields {
  if (depthExceeds(text, DEPTH_MAX))
    throw createLineError(file, number, `the JSON is nested more than ${DEPTH_MAX} levels deep`, remedy);
  let value: unknown;
  try {
    if (keepsNumbers && MAYBE_CHANGED.test(text)) value = JSON.parse(text, keepNumber);
    else value = MAYBE_RESERVED.test(text) ? JSON.parse(text, refuseReserved) : JSON.parse(text);
  } catch (error) {
    const { message } = error as Error;
    const column = /position (\d+)/.exec(message)?.[1];
    const where = column === undefined ? '' : ` (column ${Number(column) + 1})`;
    throw createLineError(
      file,
      number,
      error instanceof ReservedName ? message : `invalid JSON${where}`,
      remedy,
      { cause: error },
    );
  }
  if (!isRecord(value)) throw createLineError(file, number, 'expected a JSON object', remedy);
  return value as JsonFields;
}

/**
 * Creates an error that points to a line of a file. The message has the form
 * `<file>, line <line>: <what>. <remedy>`.
 */
export function createLineError(
  file: string,
  line: number,
  what: string,
  remedy: string,
  options?: ErrorOptions,
): ExchangeError {
  return new ExchangeError(`${file}, line ${line}: ${what}. ${remedy}`, options);
}

class ReservedName extends Error {}

function refuseReserved(this: unknown, name: string, value: unknown): unknown {
  if (RESERVED.has(name)) throw new ReservedName(`the field name ${name} is not allowed`);
  return value;
}

function keepNumber(
  this: unknown,
  name: string,
  value: unknown,
  context?: { readonly source?: string },
): unknown {
  const number = typeof value === 'number' ? parseEdnNumber(context?.source ?? '') : undefined;
  return refuseReserved.call(this, name, number ?? value);
}

function depthExceeds(text: string, depthMax: number): boolean {
  let depth = 0;
  let quoted = false;
  for (let at = 0; at < text.length; at++) {
    const character = text.charCodeAt(at);
    if (quoted) {
      if (character === 0x5c) at++;
      else if (character === 0x22) quoted = false;
    } else if (character === 0x22) quoted = true;
    else if (character === 0x7b || character === 0x5b) {
      if (++depth > depthMax) return true;
    } else if (character === 0x7d || character === 0x5d) depth--;
  }
  return false;
}
