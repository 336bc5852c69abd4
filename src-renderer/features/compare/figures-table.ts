/** The figures of two runs side by side. Pure. */
import { leaderlessMs, wordsOf } from '../../../src-main/api/index.ts';
import type {
  BallotCount,
  ElectionRow,
  LeaderlessRow,
  OperationFigures,
  ProtocolWords,
  RunCosts,
  RunFigures,
  TraceInfo,
} from '../../../src-main/api/index.ts';
import { median } from '../../components/charts/series.ts';
import { leaderlessTimes } from '../../components/charts/subjects.ts';
import { count } from '../../wording/figures.ts';

export interface RunInFigures {
  readonly info: TraceInfo;
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessRow[];
  readonly figures: RunFigures;
  /** Where nobody leads. */
  readonly ballots?: readonly BallotCount[] | undefined;
  /** Null until the trace has told them. */
  readonly costs: RunCosts | null;
}

export interface FiguresRow {
  readonly name: string;
  readonly a: number | null;
  readonly b: number | null;
  /** mean: what something comes to on the average. */
  readonly unit: 'count' | 'mean' | 'ms' | 's';
}

export interface FiguresGroup {
  readonly title: string;
  readonly rows: readonly FiguresRow[];
}

/** Elections told one by one; a run may have thousands. */
const ELECTIONS_SHOWN = 12;

export function figuresTable(a: RunInFigures, b: RunInFigures): FiguresGroup[] {
  const row = (
    name: string,
    of: (run: RunInFigures) => number | null,
    unit: FiguresRow['unit'] = 'count',
  ): FiguresRow => ({ name, a: of(a), b: of(b), unit });
  const [inA, inB] = [wordsOf(a.info.protocol), wordsOf(b.info.protocol)];
  const led = [inA, inB].filter(({ isLed }) => isLed);
  const splitVotes = [...new Set(led.map((words) => words.splitVotes))].join(' or ');
  return [
    {
      title: 'Cost',
      rows: COSTS.map(([name, of, unit]) => row(name, ({ costs }) => costs?.[of] ?? null, unit)),
    },
    {
      title: 'Run',
      rows: [
        row('duration', ({ info }) => info.durationNs / 1e9, 's'),
        row('nodes', ({ info }) => info.nodes.length),
        // Numbers of other protocols count something else.
        ...(inA === inB ? [termRow(a, b, inA)] : []),
        row('faults', ({ info }) => info.faults),
        row('findings', ({ info }) => info.findings),
        row('gaps', ({ info }) => info.gaps),
      ],
    },
    ...(inA.isLed && inB.isLed ? [] : [ballotRows(a, b)]),
    ...(inA.isLed || inB.isLed
      ? [
          {
            title: 'Elections',
            rows: [
              row(
                'elections',
                ofLed(({ elections }) => elections.length),
              ),
              row(
                splitVotes,
                ofLed(({ elections }) => sum(elections.map(({ splitVotes }) => splitVotes))),
              ),
              row('median leaderless time', ({ leaderless }) => median(leaderlessTimes(leaderless)), 'ms'),
              row('longest leaderless time', ({ leaderless }) => most(leaderlessTimes(leaderless)), 'ms'),
              row('median detection', middle('detectionMs'), 'ms'),
              row('median campaign', middle('campaignMs'), 'ms'),
              row('median first commit', middle('firstCommitMs'), 'ms'),
              row(
                'clients waited, longest',
                ({ elections }) => most(elections.map((one) => one.downtimeMs)),
                'ms',
              ),
            ],
          },
        ]
      : []),
    ...electionGroups(a, b),
    { title: 'Operations', rows: operationRows(a, b) },
    { title: 'Messages sent', rows: messageRows(a, b) },
  ];
}

/** Where nobody leads there is nothing to count. */
function ofLed(of: (run: RunInFigures) => number): (run: RunInFigures) => number | null {
  return (run) => (wordsOf(run.info.protocol).isLed ? of(run) : null);
}

/** Where nobody leads; a run with a leader has none of these. */
function ballotRows(a: RunInFigures, b: RunInFigures): FiguresGroup {
  const row = (name: string, of: 'chosen' | 'outbid'): FiguresRow => {
    const [inA, inB] = [a, b].map(({ ballots }) => (ballots ? sum(ballots.map((one) => one[of])) : null));
    return { name, a: inA ?? null, b: inB ?? null, unit: 'count' };
  };
  return { title: 'Ballots', rows: [row('ballots chosen', 'chosen'), row('ballots outbid', 'outbid')] };
}

/** Only elections that replaced a leader count: the first of a run waits for the nodes' start. */
function middle(what: 'detectionMs' | 'campaignMs' | 'firstCommitMs') {
  return ({ elections }: RunInFigures): number | null =>
    median(
      elections.flatMap((election) => {
        const ms = election[what];
        return election.previousLeader === null || ms === null ? [] : [ms];
      }),
    );
}

/** The figures of cost, and under which name a trace tells each. */
const COSTS: readonly (readonly [name: string, of: keyof RunCosts, unit: FiguresRow['unit']])[] = [
  ['messages a command', 'messages', 'mean'],
  ['bytes a command', 'bytes', 'mean'],
  ['round trips a write', 'roundTrips', 'mean'],
  ['syncs a command', 'syncs', 'mean'],
  ['clients waited after the fault', 'downtimeMs', 'ms'],
  ['change of leader, messages', 'changeMessages', 'count'],
  ['change of leader, bytes', 'changeBytes', 'count'],
  ['slots recovered', 'slotsRecovered', 'count'],
  ['no-ops', 'noOps', 'count'],
];

/** A ballot is a round and a node: the rounds alone can be counted. */
function termRow(a: RunInFigures, b: RunInFigures, { term, number }: ProtocolWords): FiguresRow {
  const [inA, inB] = [a, b].map(({ figures }) => parseInt(number(figures.termMax), 10));
  return {
    name: term === 'ballot' ? 'highest round' : `highest ${term}`,
    a: inA ?? null,
    b: inB ?? null,
    unit: 'count',
  };
}

/** The first with the first, the second with the second. */
function electionGroups(runA: RunInFigures, runB: RunInFigures): FiguresGroup[] {
  const [a, b] = [runA.elections, runB.elections];
  const who = ({ info }: RunInFigures, row: ElectionRow | undefined): string => {
    const words = wordsOf(info.protocol);
    return row ? `${row.leader} in ${words.named(row.term)}` : 'none';
  };
  const shown = Math.min(Math.max(a.length, b.length), ELECTIONS_SHOWN);
  return Array.from({ length: shown }, (_, at) => {
    const [inA, inB] = [a[at], b[at]];
    const row = (name: string, of: (election: ElectionRow) => number | null): FiguresRow => ({
      name,
      a: inA ? of(inA) : null,
      b: inB ? of(inB) : null,
      unit: 'ms',
    });
    return {
      title: `Election ${at + 1}: ${who(runA, inA)} / ${who(runB, inB)}`,
      rows: [
        row('leaderless time', leaderlessMs),
        row('detection', ({ detectionMs }) => detectionMs),
        row('campaign', ({ campaignMs }) => campaignMs),
        row('first commit', ({ firstCommitMs }) => firstCommitMs),
        row('clients waited', ({ downtimeMs }) => downtimeMs),
      ],
    };
  });
}

const OUTCOMES: [OperationFigures['outcome'], string][] = [
  ['ok', 'acknowledged'],
  ['fail', 'failed'],
  ['unknown', 'unknown'],
  ['open', 'never ended'],
];

function operationRows(a: RunInFigures, b: RunInFigures): FiguresRow[] {
  return OUTCOMES.flatMap(([outcome, name]): FiguresRow[] => {
    const of = (run: RunInFigures): OperationFigures | undefined =>
      run.figures.operations.find((row) => row.outcome === outcome);
    const [inA, inB] = [of(a), of(b)];
    const counted: FiguresRow = { name, a: inA?.count ?? 0, b: inB?.count ?? 0, unit: 'count' };
    if (outcome === 'open' || (counted.a === 0 && counted.b === 0)) return [counted];
    return [
      counted,
      { name: `${name}, p50`, a: inA?.p50Ms ?? null, b: inB?.p50Ms ?? null, unit: 'ms' },
      { name: `${name}, p99`, a: inA?.p99Ms ?? null, b: inB?.p99Ms ?? null, unit: 'ms' },
    ];
  });
}

function messageRows(a: RunInFigures, b: RunInFigures): FiguresRow[] {
  const sent = (run: RunInFigures): Map<string, number> =>
    new Map(run.figures.messages.map((row) => [row.type, row.sent]));
  const [inA, inB] = [sent(a), sent(b)];
  const types = [...new Set([...inA.keys(), ...inB.keys()])];
  return [
    { name: 'all', a: sum([...inA.values()]), b: sum([...inB.values()]), unit: 'count' },
    ...types.map((type): FiguresRow => ({
      name: type,
      a: inA.get(type) ?? 0,
      b: inB.get(type) ?? 0,
      unit: 'count',
    })),
  ];
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function most(values: readonly (number | null)[]): number | null {
  return values.reduce(
    (high, value) => (value !== null && (high === null || value > high) ? value : high),
    null,
  );
}

/** Without its unit, which stands in the name of the row: a column of numbers is read faster. */
export function figureText(value: number | null, unit: FiguresRow['unit']): string {
  if (value === null) return '–';
  if (unit === 'count') return count(value);
  if (unit === 'mean') return count(value < 100 ? Number(value.toFixed(2)) : Math.round(value));
  return unit === 's'
    ? value.toFixed(3)
    : value < 1
      ? value.toFixed(2)
      : value < 100
        ? value.toFixed(1)
        : count(Math.round(value));
}

/** `detection, ms` */
export function rowName({ name, unit }: FiguresRow): string {
  return unit === 'count' || unit === 'mean' ? name : `${name}, ${unit}`;
}

/** `+12.3`, `−4`; a dash where one side has none, `same` where both read alike. */
export function differenceText({ a, b, unit }: FiguresRow): string {
  if (a === null || b === null) return '–';
  if (figureText(a, unit) === figureText(b, unit)) return 'same';
  // A difference has as many digits as the figures themselves.
  const isWhole = unit === 'mean' && Math.max(a, b) >= 100;
  const text = figureText(isWhole ? Math.round(Math.abs(b - a)) : Math.abs(b - a), unit);
  return `${b > a ? '+' : '−'}${text}`;
}

/** How many times A's figure B's is: `×1.25`; empty where that says nothing. */
export function ratioText({ a, b, unit }: FiguresRow): string {
  if (a === null || b === null || a <= 0 || b < 0 || figureText(a, unit) === figureText(b, unit)) return '';
  const ratio = b / a;
  return `×${ratio >= 100 ? Math.round(ratio) : Number(ratio.toPrecision(3))}`;
}
