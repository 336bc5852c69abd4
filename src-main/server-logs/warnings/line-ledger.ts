/** Counts every line of an import, and groups its warnings and errors whether or not the lab knows them. */
import type { NumberedLine } from '../../formats/files/lines.ts';
import { shortenMiddle } from '../../text/words.ts';
import type { LineLoss, LogLevel, LostLines } from '../../trace/model/logged-warnings.ts';
import { SOURCE_TEXT_LENGTH_MAX, type SourceLine } from '../../trace/model/source-lines.ts';
import type { LogFact } from '../facts/facts.ts';
import { formatMessage, getErrorField } from '../facts/warning-table.ts';
import { FAILURE, findLevel } from '../lines/levels.ts';
import type { LogLine } from '../lines/log-line.ts';
import { maskMessage, compileMasked } from './mask-message.ts';
import { MessagePatterns, type MessagePattern, type MessageClass } from './message-patterns.ts';

interface PatternTotal {
  readonly pattern: MessagePattern;
  readonly sample: SourceLine;
  count: number;
  expression?: RegExp;
}

export const SAMPLES_MAX = 3;
const MESSAGE_LENGTH_MAX = 600;
const FREQUENT_COUNT = 20;
const FREQUENT_KEYS_MAX = 2_000;
const FREQUENT_PER_KEY = 12;
const HASHED_LETTERS = 10;
const NO_FACTS: readonly LogFact[] = [];
/** These facts say who wrote a line, and nothing about its message. */
const IDENTITY: ReadonlySet<string> = new Set(['self', 'other', 'replica', 'alias', 'version', 'settings']);

export class LineLedger {
  lines = 0;
  /** By the number of the pattern. */
  readonly totals: PatternTotal[] = [];
  readonly #patterns = new MessagePatterns();
  /** The latest frequent patterns, by the hash of their first letters. Testing them costs much less than masking. */
  readonly #frequent = new Map<number, PatternTotal[]>();
  readonly #lost = new Map<LineLoss, { count: number; readonly samples: SourceLine[] }>();

  /**
   * Counts a record. Call it once for each, even if the record is then dropped.
   *
   * @param line Undefined if the record is in no known format.
   * @returns The number of its pattern, if it reports a problem.
   */
  add(file: string, record: NumberedLine, line: LogLine | undefined, facts = NO_FACTS): number | undefined {
    this.lines++;
    if (line === undefined) this.noteLoss('unformatted', file, record);
    const level = findProblemLevel(record, line, facts);
    if (level === undefined) return undefined;
    const text = (line && formatMessage(line).trim()) || record.text;
    const total = this.#findTotal(
      shortenMiddle(text, MESSAGE_LENGTH_MAX),
      { level, meanings: listMeanings(facts) },
      file,
      record,
    );
    total.count++;
    return total.pattern.id;
  }

  /** @param count The number of lines for which `sample` stands. */
  noteLoss(reason: LineLoss, file: string, sample: NumberedLine | undefined, count = 1): void {
    const lost = this.#lost.get(reason) ?? { count: 0, samples: [] };
    this.#lost.set(reason, lost);
    lost.count += count;
    if (sample && lost.samples.length < SAMPLES_MAX) lost.samples.push(copyLine(file, sample));
  }

  listLosses(): LostLines[] {
    return [...this.#lost]
      .filter(([, { count }]) => count > 0)
      .map(([reason, lost]) => ({ reason, ...lost }));
  }

  #findTotal(text: string, kind: MessageClass, file: string, record: NumberedLine): PatternTotal {
    const key = hashFirstLetters(text);
    const frequent = this.#frequent.get(key) ?? [];
    for (const total of frequent)
      if (isSameClass(total.pattern, kind) && total.expression?.test(text)) return total;
    const pattern = this.#patterns.find(maskMessage(text), kind);
    const total = (this.totals[pattern.id] ??= { pattern, sample: copyLine(file, record), count: 0 });
    if (total.count >= FREQUENT_COUNT && this.#frequent.size < FREQUENT_KEYS_MAX) {
      total.expression ??= compileMasked(pattern.words.join(' '));
      if (total.expression.test(text))
        this.#frequent.set(key, [total, ...frequent].slice(0, FREQUENT_PER_KEY));
    }
    return total;
  }
}

function hashFirstLetters(text: string): number {
  let hash = 0;
  for (let at = 0; at < HASHED_LETTERS && at < text.length; at++) {
    const code = text.charCodeAt(at);
    // A digit may begin a variable part.
    if (code >= 0x30 && code <= 0x39) break;
    hash = (hash * 31 + code) & 0xffffff;
  }
  return hash;
}

function isSameClass(a: MessageClass, b: MessageClass): boolean {
  return (
    a.level === b.level &&
    a.meanings.length === b.meanings.length &&
    a.meanings.every((meaning, at) => meaning === b.meanings[at])
  );
}

/**
 * Returns the level of a line that reports a problem. Syslog drops the level, and some servers report failures at
 * level INFO, so the words of those lines decide.
 */
function findProblemLevel(
  { text }: NumberedLine,
  line: LogLine | undefined,
  facts: readonly LogFact[],
): LogLevel | undefined {
  const level = line?.level ?? findLevel(text) ?? (line && findLevel(line.message));
  if (level !== undefined && level !== 'info') return level;
  if (line === undefined) return FAILURE.test(text.slice(0, SOURCE_TEXT_LENGTH_MAX)) ? 'info' : undefined;
  // The lab has already read an INFO line that has facts. A rejected certificate may be part of no incident, though.
  if (level === 'info' && listMeanings(facts).some((meaning) => meaning !== 'rejected-certificate'))
    return undefined;
  const isFailure =
    FAILURE.test(line.message) ||
    getErrorField(line.fields) !== '' ||
    (level === undefined && facts.some(({ kind }) => kind === 'complaint'));
  return isFailure ? (level ?? 'warning') : undefined;
}

function listMeanings(facts: readonly LogFact[]): string[] {
  const meanings: string[] = [];
  for (const fact of facts)
    if (!IDENTITY.has(fact.kind)) meanings.push(fact.kind === 'complaint' ? fact.about : fact.kind);
  return meanings;
}

/** A text that is not copied keeps the whole chunk of its file in memory. */
function copyLine(file: string, { number, text }: NumberedLine): SourceLine {
  return { file, line: number, text: structuredClone(text.slice(0, SOURCE_TEXT_LENGTH_MAX)) };
}
