/** A model of Raft's logs that shares no code with the search. It is the oracle of the tests of given logs. */
import { expect } from 'vitest';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import type { HistoryTerm } from '../../../../src-main/scenarios/given-logs/find-history.ts';
import { toShuffled } from '../../../../src-main/scenarios/performing/fault-step-runner.ts';

type Log = readonly number[];

export const FIGURE_7 = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/** Reads `1 1 / 1 2 / -`. */
export function logsOf(text: string): number[][] {
  return text.split('/').map((log) => (log.match(/\d+/g) ?? []).map(Number));
}

export function keyOf(logs: readonly Log[]): string {
  return logs
    .map((log) => log.join(' '))
    .sort()
    .join('/');
}

const rank = (log: Log) => (log.at(-1) ?? 0) * 1_000 + log.length;

/** Returns the positions of the nodes whose log is at least as up to date as those of a majority. */
export function listElectable(logs: readonly Log[]): number[] {
  const median = logs.map(rank).sort((a, b) => a - b)[Math.floor(logs.length / 2)]!;
  return [...logs.keys()].filter((node) => rank(logs[node]!) >= median);
}

/** Applies steps 3 and 4 of the AppendEntries receiver to a prefix of the leader's log. */
export function receive(log: Log, sent: Log): Log {
  return sent.some((term, at) => log[at] !== term) ? sent : log;
}

/** Returns the keys of all logs that the terms up to `lastTerm` can produce. */
export function enumerateReachable(nodes: number, entriesMax: number, lastTerm: number): Set<string> {
  const reached = new Set([keyOf(Array.from({ length: nodes }, () => []))]);
  for (let term = 1; term <= lastTerm; term++)
    for (const logs of Array.from(reached, logsOf))
      for (const leader of listElectable(logs))
        for (let own = logs[leader]!; own.length <= entriesMax; own = [...own, term]) {
          let outcomes: Log[][] = [[own]];
          for (const log of logs.toSpliced(leader, 1)) {
            const results = new Set([log, ...own.map((_, at) => receive(log, own.slice(0, at + 1)))]);
            outcomes = outcomes.flatMap((others) => Array.from(results, (one) => [...others, one]));
          }
          for (const outcome of outcomes) reached.add(keyOf(outcome));
        }
  return reached;
}

/** Returns every combination of logs whose terms do not decrease, in one order of the nodes. */
export function listSmallCases(nodes: number, entriesMax: number, termMax: number): Log[][] {
  const logs: Log[] = [[]];
  for (const log of logs)
    for (let term = log.at(-1) ?? 1; term <= termMax && log.length < entriesMax; term++)
      logs.push([...log, term]);
  const combine = (count: number, from: number): Log[][] =>
    count === 0
      ? [[]]
      : logs.slice(from).flatMap((log, at) => combine(count - 1, from + at).map((rest) => [log, ...rest]));
  return combine(nodes, 0);
}

/** Returns the logs after a random history, so they are possible. */
export function generatePossibleLogs(seed: number, nodes: number, leaders: number): Log[] {
  const random = createSeededRandom(seed);
  const below = (count: number) => Math.floor(random() * count);
  let logs: Log[] = Array.from({ length: nodes }, () => []);
  for (let [led, term] = [0, 0]; led < leaders; led++) {
    term += 1 + below(2);
    const electable = listElectable(logs);
    const leader = electable[below(electable.length)]!;
    const own = [...logs[leader]!, ...Array<number>(below(3)).fill(term)];
    const share = random();
    logs = logs.map((log, node) => {
      if (node === leader) return own;
      return random() < share ? receive(log, own.slice(0, own.length - below(3))) : log;
    });
  }
  return logs;
}

/** Returns logs that break no rule. They branch more often than those of a random history, and may have none. */
export function generateBranchingLogs(seed: number, nodes: number): Log[] {
  const random = createSeededRandom(seed);
  const pick = (logs: Log[]) => logs[Math.floor(random() * logs.length)]!;
  const prefixes: Log[] = [[]];
  for (let term = 1; term <= nodes; term++) {
    const log = [...pick(prefixes), term];
    prefixes.push(log, ...(random() < 0.5 ? [[...log, term]] : []));
  }
  return Array.from({ length: nodes }, () => pick(prefixes));
}

/** Returns random logs among the small cases of three nodes that are possible, in a random order of the nodes. */
export function samplePossibleCases(seed: number, count: number): Log[][] {
  const random = createSeededRandom(seed);
  const reachable = enumerateReachable(3, 3, 7);
  const possible = listSmallCases(3, 3, 4).filter((logs) => reachable.has(keyOf(logs)));
  return toShuffled(possible, random)
    .slice(0, count)
    .map((logs) => toShuffled(logs, random));
}

/** Replays a history by the rules of Raft, and asserts that it ends with the logs. */
export function expectValidHistory(history: readonly HistoryTerm[], wanted: readonly Log[]): void {
  let [logs, lastTerm] = [wanted.map((): Log => []), 0];
  for (const { term, leader, voters, before, after } of history) {
    expect(term).toBeGreaterThan(lastTerm);
    expect(before).toEqual(logs);
    const [base, end] = [logs[leader]!, after[leader]!];
    expect(listElectable(logs)).toContain(leader);
    expect(voters).toEqual(
      [...logs.keys()].filter((node) => node !== leader && rank(logs[node]!) <= rank(base)),
    );
    expect(end).toEqual([...base, ...Array<number>(end.length - base.length).fill(term)]);
    logs = logs.map((log, node) =>
      after[node]!.join() === log.join() ? log : receive(log, end.slice(0, after[node]!.length)),
    );
    lastTerm = term;
  }
  expect(logs).toEqual(wanted);
}
