/** Generates two hours of logs of an etcd cluster whose clocks are changed meanwhile. */
import { election, IDS, start, type Happened } from './written-logs.ts';

export const MINUTE_MS = 60_000;

interface SteppedLog {
  /** The local time of the first line, with `Z` if the log states its zone. */
  readonly from: string;
  /** The true time of each step since the start, and its size. */
  readonly steps: readonly (readonly [atMs: number, byMs: number])[];
  /** The interval of the routine lines. */
  readonly everyMs: number;
}

/** The leader stops, another is elected 1.204 s later, and the old one restarts after 20 s. */
function replaceLeader(atMs: number, old: string, next: string, voter: string, term: number): Happened[] {
  return [
    [atMs, old, 'received signal; shutting down', { signal: 'terminated' }],
    ...election(atMs + 1_200, next, voter, [], term),
    ...start(atMs + 20_000, old, term - 1, 9),
    [atMs + 20_100, old, `raft.node: ${IDS[old]} elected leader ${IDS[next]} at term ${term}`],
  ];
}

const STORY: readonly Happened[] = [
  ...Object.keys(IDS).flatMap((name) => start(0, name, 1, 3)),
  ...election(1_000, 'ada', 'bob', ['eve'], 2),
  ...replaceLeader(20 * MINUTE_MS, 'ada', 'bob', 'eve', 3),
  ...replaceLeader(97 * MINUTE_MS, 'bob', 'eve', 'ada', 4),
  ...replaceLeader(108 * MINUTE_MS, 'eve', 'ada', 'bob', 5),
];

/** Returns the lines of one member. */
export function writeSteppedLog(name: string, { from, steps, everyMs }: SteppedLog): string[] {
  const routine: Happened[] = [];
  for (let atMs = 25_000; atMs < 120 * MINUTE_MS; atMs += everyMs) routine.push([atMs, name, 'compacted']);
  const own = STORY.filter(([, who]) => who === name);
  const stopMs = own.find(([, , message]) => message.includes('shutting down'))?.[0] ?? 0;
  const isUp = ([atMs]: Happened): boolean => atMs < stopMs || atMs > stopMs + 21_000;
  const zone = from.endsWith('Z') ? 'Z' : '';
  return [...own, ...routine.filter(isUp)]
    .sort(([a], [b]) => a - b)
    .map(([atMs, , msg, fields]) => {
      const offMs = steps.reduce((sum, [stepMs, byMs]) => sum + (atMs >= stepMs ? byMs : 0), 0);
      const shown = new Date(Date.parse(zone === '' ? `${from}Z` : from) + atMs + offMs).toISOString();
      return `${JSON.stringify({ level: 'info', ts: shown.slice(0, -1) + zone, msg, ...fields })}\n`;
    });
}
