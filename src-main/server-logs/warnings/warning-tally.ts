/** Counts the lines of each message by member and time, once the members and their clocks are known. */
import type { NodeId } from '../../consensus/replica.ts';
import { LOG_LEVELS, WARNING_BINS, sumCounts, OTHER_MESSAGES } from '../../trace/model/logged-warnings.ts';
import type { LoggedMessage, LoggedWarnings } from '../../trace/model/logged-warnings.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import type { FactLine } from '../reading/server-log.ts';
import { CopyDetector } from './copy-detector.ts';
import { formatExample } from './format-example.ts';
import { judgeMessage } from './harmless-messages.ts';
import { SAMPLES_MAX, type LineLedger } from './line-ledger.ts';
import type { MessagePattern } from './message-patterns.ts';

interface Span {
  readonly fromUs: number;
  toUs: number;
  count: number;
}

/** The lines of one member that have one pattern. */
interface Series {
  spans: Span[];
  /** Lines that are closer than this share a span. It grows with the number of spans. */
  gapUs: number;
  readonly first: SourceLine;
  last: SourceLine;
  readonly copies: CopyDetector;
}

const GAP_US = 500_000;
const SERIES_SPANS_MAX = 4 * WARNING_BINS;
/** These limits keep the result well below the size limit of an event. */
export const MESSAGES_MAX = 300;
const STORED_BYTES_MAX = 1_500_000;

export class WarningTally {
  readonly #ledger: LineLedger;
  readonly #fromUs: number;
  readonly #binUs: number;
  readonly #series = new Map<MessagePattern, Map<NodeId, Series>>();
  /** The number of lines that members logged, by the number of the pattern. */
  readonly #attributed: number[] = [];

  constructor(ledger: LineLedger, { fromUs, toUs }: { fromUs: number; toUs: number }) {
    this.#ledger = ledger;
    this.#fromUs = fromUs;
    this.#binUs = (toUs - fromUs + 1) / WARNING_BINS;
  }

  /** @param isOverlap True if an earlier file of the member covers this time, so that the line may be a copy. */
  readonly add = (node: NodeId, atUs: number, line: FactLine, isOverlap: boolean): void => {
    const { source } = line;
    const found = line.pattern === undefined ? undefined : this.#ledger.totals[line.pattern]?.pattern;
    if (isOverlap) this.#ledger.noteLoss('repeated', source.file, undefined);
    if (found === undefined) return;
    this.#attributed[found.id] = (this.#attributed[found.id] ?? 0) + 1;
    const pattern = generalize(found);
    let byNode = this.#series.get(pattern);
    if (byNode === undefined) this.#series.set(pattern, (byNode = new Map()));
    let series = byNode.get(node);
    if (series === undefined) {
      series = { spans: [], gapUs: GAP_US, first: source, last: source, copies: new CopyDetector() };
      byNode.set(node, series);
    }
    if (isOverlap && series.spans.some(({ fromUs, toUs }) => fromUs <= atUs && atUs <= toUs)) return;
    if (series.copies.isCopy(line)) return;
    series.last = source;
    this.#append(series, { fromUs: atUs, toUs: atUs, count: 1 });
    while (series.spans.length > SERIES_SPANS_MAX) {
      series.gapUs *= 2;
      const spans = series.spans.splice(0).sort((a, b) => a.fromUs - b.fromUs);
      for (const span of spans) this.#append(series, span);
    }
  };

  /** The line store must still be open. */
  finish(toNs: (atUs: number) => number): LoggedWarnings {
    const own = [...this.#series].map(([pattern, byNode]): LoggedMessage => {
      const spans = [...byNode].flatMap(([node, series]) =>
        series.spans.map(({ fromUs, toUs, count }) => ({
          node,
          fromNs: toNs(fromUs),
          toNs: toNs(toUs),
          count,
        })),
      );
      const all = [...byNode.values()];
      const samples = new Set([...all.map(({ first }) => first), ...all.map(({ last }) => last)]);
      return {
        ...describe(pattern),
        count: sumCounts(spans),
        spans,
        samples: [...samples].slice(0, SAMPLES_MAX),
      };
    });
    const messages = limitMessages([...own, ...this.#listUnattributed()]);
    for (const {
      message,
      count,
      samples: [sample],
    } of messages)
      if (message === OTHER_MESSAGES && sample)
        this.#ledger.noteLoss('over-limit', sample.file, { number: sample.line, text: sample.text }, count);
    return { lines: this.#ledger.lines, messages, lost: this.#ledger.listLosses() };
  }

  #append({ spans, gapUs }: Series, span: Span): void {
    const last = spans.at(-1);
    if (
      last &&
      span.fromUs >= last.fromUs &&
      span.fromUs - last.toUs <= gapUs &&
      this.#findBin(last) === this.#findBin(span)
    ) {
      last.toUs = Math.max(last.toUs, span.toUs);
      last.count += span.count;
    } else spans.push(span);
  }

  #findBin({ fromUs }: Span): number {
    return Math.min(Math.max(Math.floor((fromUs - this.#fromUs) / this.#binUs), 0), WARNING_BINS - 1);
  }

  /** Returns the lines of other programs, of skipped files, and those that were dropped for any other reason. */
  #listUnattributed(): LoggedMessage[] {
    const rest = this.#ledger.totals
      .map((total) => ({ ...total, count: total.count - (this.#attributed[total.pattern.id] ?? 0) }))
      .filter(({ count }) => count > 0);
    return [...Map.groupBy(rest, ({ pattern }) => generalize(pattern))].map(([pattern, totals]) => ({
      ...describe(pattern),
      count: sumCounts(totals),
      spans: [],
      samples: totals.slice(0, SAMPLES_MAX).map(({ sample }) => sample),
    }));
  }
}

function generalize(pattern: MessagePattern): MessagePattern {
  return pattern.replacedBy === undefined ? pattern : generalize(pattern.replacedBy);
}

function describe({
  words,
  level,
  meanings,
}: MessagePattern): Omit<LoggedMessage, 'count' | 'spans' | 'samples'> {
  const message = words.join(' ');
  return { message, level, meanings, ...(level !== 'fatal' && judgeMessage(message)) };
}

/** Keeps the gravest, the known and the most frequent messages, those of members first. The rest become one message per level. */
function limitMessages(all: readonly LoggedMessage[]): LoggedMessage[] {
  const rank = ({ level, spans }: LoggedMessage): number =>
    LOG_LEVELS.indexOf(level) + (spans.length > 0 ? 2 : 0);
  const encoder = new TextEncoder();
  const sorted = all.toSorted(
    (a, b) =>
      rank(b) - rank(a) || Math.sign(b.meanings.length) - Math.sign(a.meanings.length) || b.count - a.count,
  );
  let bytes = 0;
  const named = sorted.filter(({ message }) => message !== OTHER_MESSAGES);
  const kept = named
    .slice(0, MESSAGES_MAX)
    .map((message) => ({ ...message, example: message.samples[0] && formatExample(message.samples[0].text) }))
    .filter((message) => (bytes += encoder.encode(JSON.stringify(message)).length) <= STORED_BYTES_MAX);
  const rest = [
    ...Map.groupBy(
      [...named.slice(kept.length), ...sorted.filter(({ message }) => message === OTHER_MESSAGES)],
      ({ level }) => level,
    ),
  ].map(([level, messages]) => ({
    message: OTHER_MESSAGES,
    level,
    meanings: [],
    count: sumCounts(messages),
    spans: [],
    samples: messages.slice(0, SAMPLES_MAX).flatMap(({ samples }) => samples.slice(0, 1)),
  }));
  return [...kept, ...rest];
}
