/** The parts of a run's logs that an engineer might have: some members, level WARN, an excerpt, or a copy. */
import { crc32 } from 'node:zlib';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import type { History } from './history.ts';
import type { Line } from './log-lines.ts';
import { addOtherPrograms, addUnrelatedErrors, wrapLines } from './noise.ts';
import type { Logs } from './stored-runs.ts';

export interface View {
  readonly name: string;
  /** The servers' own lines in the view. */
  readonly lines: readonly Line[];
  /** The files, if they have more than these lines or another layout. They must give the causes of the whole logs. */
  readonly files?: Logs;
  /** Set if the view has all lines from this long after the first fault began. */
  readonly cutMs?: number;
  /** Set if the view is judged only for false claims. */
  readonly isNarrow?: true;
}

export const WHOLE = 'whole';
const EXCERPTS = 3;
const CUTS_MS = [0, 1_000, 2_000, 4_000, 7_000, 10_000, 13_000];
const FILTERS: Readonly<Record<string, RegExp>> = {
  leader: /leader/i,
  elect: /leader|elect/i,
  raft: /raft/i,
  term: /term|vote/i,
  role: /became|entering/,
  error: /warn|error/i,
  fail: /error|fail|fatal|panic/i,
};
/** Searches that keep few of the lines about elections. The cause need not be found in them, but each claim must be true. */
const NARROW_FILTERS: Readonly<Record<string, RegExp>> = {
  candidate: /candidate/,
  'candidate-follower': /candidate|follower/,
  vote: /vote/,
  voter: /vote/i,
  election: /elect/i,
  term: /term/,
  peer: /peer/,
};

/** Returns the whole logs, and then the partial views. They depend only on the run and the seed. */
export function listViews(history: History, seed: number): View[] {
  const { truth, lines, actions } = history;
  const random = createSeededRandom(crc32(`${seed} ${truth.startedMs}`));
  const between = (low: number, high: number): number => low + random() * (high - low);
  const names = truth.members.map(({ name }) => name);
  const pick = (): string => names[Math.floor(between(0, names.length))]!;
  const allBut = (left: string): string[] => names.filter((name) => name !== left);
  const view = (prefix: string, members: string[], keep: (line: Line) => boolean = () => true): View => ({
    name: [prefix, ...(members.length < names.length ? members : [])].filter(Boolean).join('-'),
    lines: lines.filter((line) => members.includes(line.member) && keep(line)),
  });
  const excerpt = (_: unknown, at: number): View => {
    // People cut their excerpts around the trouble, so only the first one can begin anywhere.
    const nearMs = at === 0 ? undefined : actions[0]?.fromMs;
    const fromMs =
      nearMs === undefined
        ? between(truth.startedMs, truth.endedMs - 2_000)
        : nearMs + between(-4_000, 3_000);
    const toMs = fromMs + between(2_000, 18_000);
    const members = [names, allBut(pick()), [pick()]][Math.floor(between(0, 3))]!;
    return view(`excerpt${at + 1}`, members, (line) => fromMs <= line.fromMs && line.fromMs <= toMs);
  };
  const isWarning = (line: Line): boolean => line.isWarning;
  return [
    view(WHOLE, names),
    ...names.map((name) => view('', [name])),
    view('', allBut(pick())),
    view('warn', names, isWarning),
    view('warn', [pick()], isWarning),
    ...Array.from({ length: EXCERPTS }, excerpt),
    ...Object.entries(FILTERS).flatMap(([name, pattern]) =>
      [names, [pick()]].map((members) => view(`grep-${name}`, members, ({ text }) => pattern.test(text))),
    ),
    { name: 'wrapped', lines, files: wrapLines(lines, Math.floor(between(80, 200))) },
    { name: 'unrelated-errors', lines, files: addUnrelatedErrors(history, random) },
    { name: 'other-programs', lines, files: addOtherPrograms(history) },
    ...CUTS_MS.map((cutMs) => ({
      name: `cut-${cutMs / 1_000}s`,
      lines: cutLines(lines, (actions[0]?.fromMs ?? Infinity) + cutMs),
      cutMs,
    })),
    ...Object.entries(NARROW_FILTERS).flatMap(([name, pattern]) =>
      [names, [pick()]].map((members): View => ({
        ...view(`narrow-${name}`, members, ({ text }) => pattern.test(text)),
        isNarrow: true,
      })),
    ),
  ].filter((candidate) => candidate.lines.length > 0);
}

/** Drops the beginning of each log. Lines in whole seconds are not in time order, so a filter would leave holes. */
export function cutLines(lines: readonly Line[], fromMs: number): Line[] {
  return [...Map.groupBy(lines, ({ member }) => member).values()].flatMap((own) =>
    own.slice(own.findLastIndex(({ toMs }) => toMs < fromMs) + 1),
  );
}
