/**
 * Finds the samples of histograms in the Prometheus text format. Operators often paste a few lines, so the
 * reader needs no `# TYPE` line, skips all other text, and allows a prefix such as the file name from `grep`.
 */
import { stripVTControlCharacters } from 'node:util';
import { PlanError } from './plan-error.ts';

/** One line of a histogram. */
export interface HistogramSample {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly part: 'bucket' | 'sum' | 'count';
  readonly labels: ReadonlyMap<string, string>;
  /** Identifies the time series: the metric's name and all labels except `le`. */
  readonly series: string;
  readonly value: number;
  /** 0 if the line has none. */
  readonly timestamp: number;
}

const LINE_CHARS_MAX = 10_000;
const QUOTED = String.raw`"((?:[^"\\]|\\.)*)"`;
const LABEL = String.raw`(?:(\w+)|${QUOTED})\s*=\s*${QUOTED}`;
const NUMBER = String.raw`(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?`;
const LABELS_AND_VALUE = new RegExp(
  String.raw`^\s*(?:\{(?<labels>(?:[\s,]*${LABEL})*)[\s,]*\}\s*)?(?<value>\S+)(?:\s+(?<timestamp>[+-]?${NUMBER}))?(?:\s+#.*)?$`,
);
const SAMPLE_NUMBER = new RegExp(String.raw`^\+?${NUMBER}$`);

/** Parses a number that is not negative, in the notation of Prometheus. Returns NaN for any other text. */
function parseSampleNumber(text: string): number {
  if (/^\+?inf(inity)?$/i.test(text)) return Infinity;
  return SAMPLE_NUMBER.test(text) ? Number(text) : Number.NaN;
}

/** The lines of one histogram from one scrape. */
export interface HistogramSnapshot {
  readonly series: string;
  /** By the upper edge in milliseconds. Empty if the text has only the sum and the count. */
  readonly buckets: Map<number, HistogramSample>;
  sum?: HistogramSample;
  count?: HistogramSample;
}

/**
 * Returns the histograms with these names, sorted by series. Their lines may be in any order. If a line is repeated,
 * another scrape begins there.
 *
 * @throws PlanError if a line of such a histogram is malformed
 */
export function readHistograms(text: string, names: readonly string[]): HistogramSnapshot[] {
  const bySeries = new Map<string, HistogramSnapshot[]>();
  for (const sample of readSamples(text, names).sort((a, b) => a.timestamp - b.timestamp)) {
    const { series, part } = sample;
    const edgeMs = part === 'bucket' ? readEdgeMs(sample) : 0;
    const snapshots = bySeries.get(series) ?? [];
    bySeries.set(series, snapshots);
    let snapshot = snapshots.at(-1);
    if (snapshot === undefined || (part === 'bucket' ? snapshot.buckets.has(edgeMs) : snapshot[part]))
      snapshots.push((snapshot = { series, buckets: new Map() }));
    if (part === 'bucket') snapshot.buckets.set(edgeMs, sample);
    else snapshot[part] = sample;
  }
  return [...bySeries.keys()].sort().flatMap((series) => bySeries.get(series) ?? []);
}

function readEdgeMs({ labels, line }: HistogramSample): number {
  const edgeMs = Number((parseSampleNumber(labels.get('le') ?? '') * 1000).toPrecision(12));
  if (edgeMs > 0) return edgeMs;
  throw new PlanError(
    'fsync',
    `Line ${line} of the scrape has no valid bucket edge. Expected a label such as le="0.008".`,
  );
}

function readSamples(text: string, names: readonly string[]): HistogramSample[] {
  const metric = `(${names.join('|')})_(bucket|sum|count)`;
  // A name comes before the labels, or is quoted among them.
  const bare = new RegExp(String.raw`\b${metric}(?=\s|$)`);
  const quoted = new RegExp(String.raw`"(?<=[{,]\s*")${metric}"(?=\s*(?:[,}]|$))`);
  const samples: HistogramSample[] = [];
  for (const [at, line] of stripVTControlCharacters(text)
    .split(/\r\n?|\n/)
    .entries()) {
    const [head = ''] = line.split('{', 1);
    const before = bare.exec(head);
    const found = before ?? (head === line ? null : quoted.exec(line));
    // A command that the operator pasted along with its output, such as `grep NAME_bucket`, is not a sample.
    if (found === null || /^\s*[#$]|\bgrep\b/.test(head)) continue;
    const labelsStart = before ? '' : line.slice(head.length, found.index);
    const rest = (labelsStart + line.slice(found.index + found[0].length)).trimEnd();
    const groups = rest.length > LINE_CHARS_MAX ? undefined : LABELS_AND_VALUE.exec(rest)?.groups;
    const value = parseSampleNumber(groups?.value ?? '');
    if (!Number.isFinite(value))
      throw new PlanError(
        'fsync',
        `Line ${at + 1} of the scrape is cut off or malformed. Expected a line such as ${found[1]}_bucket{le="0.008"} 1234. Save the output of /metrics again, unchanged.`,
      );
    const labels = new Map(
      [...(groups?.labels ?? '').matchAll(new RegExp(LABEL, 'g'))].map(
        ([, name, quotedName = '', label = '']) => [name ?? quotedName, label],
      ),
    );
    const identity = [...labels].filter(([name]) => name !== 'le').map((label) => label.join('='));
    samples.push({
      line: at + 1,
      part: found[2] as HistogramSample['part'],
      labels,
      series: [found[1], ...identity.sort()].join(),
      value,
      timestamp: Number(groups?.timestamp ?? 0),
    });
  }
  return samples;
}
