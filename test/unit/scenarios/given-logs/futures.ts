/** Searches the futures of given logs one delivery at a time. It shares no code with the lab's rule for safe entries. */
import { listElectable, receive } from './raft-model.ts';

type Log = readonly number[];

interface Limits {
  /** Only these nodes are elected. */
  readonly leaders?: readonly number[];
  /** How many leaders may append an entry of a new term. */
  readonly appends?: number;
}

const countCommon = (log: Log, other: Log) => {
  const at = log.findIndex((term, position) => term !== other[position]);
  return at < 0 ? log.length : at;
};

/** Yields each node that can win in some future, with the log that it then has. */
export function* listFutureWinners(start: readonly Log[], { leaders, appends = 0 }: Limits = {}) {
  const newTerm = Math.max(0, ...start.flat()) + 1;
  // `sent` is the log of the leader in office.
  const states = [{ logs: start, sent: [] as Log, appended: 0 }];
  const seen = new Set<string>();
  const visit = (state: (typeof states)[number]) => {
    const logs = state.logs.map((log) => log.join());
    const key = `${(leaders ? logs : logs.sort()).join('/')}|${state.sent.join()}|${state.appended}`;
    if (!seen.has(key)) states.push(state);
    seen.add(key);
  };
  for (const { logs, sent, appended } of states) {
    for (const node of listElectable(logs).filter((one) => leaders?.includes(one) ?? true)) {
      const log = logs[node]!;
      yield { node, log };
      visit({ logs, sent: log, appended });
      const longer = [...log, newTerm + appended];
      if (appended < appends) visit({ logs: logs.with(node, longer), sent: longer, appended: appended + 1 });
    }
    for (const [node, log] of logs.entries())
      for (let length = countCommon(sent, log) + 1; length <= sent.length; length++)
        visit({ logs: logs.with(node, receive(log, sent.slice(0, length))), sent, appended });
  }
}

/** Returns the entries that every future winner has. */
export function searchSafeEntries(logs: readonly Log[], limits?: Limits): Log {
  let safe: Log | undefined;
  for (const { log } of listFutureWinners(logs, limits)) {
    safe = log.slice(0, countCommon(log, safe ?? log));
    if (safe.length === 0) break;
  }
  return safe!;
}

/** The rule that is too simple: the entries that every present winner has. */
export function listEntriesOfAllWinners(logs: readonly Log[]): Log {
  return listElectable(logs)
    .map((node) => logs[node]!)
    .reduce((common, log) => log.slice(0, countCommon(log, common)));
}
