/** Chooses one cluster if the logs come from several programs. */
import type { ServerLog } from './log-line.ts';

export interface ChosenCluster {
  readonly logs: readonly ServerLog[];
  /** Sentences that tell the user what was left out. */
  readonly notes: readonly string[];
}

/** Returns the logs of the program that won the most elections. */
export function chooseCluster(logs: readonly ServerLog[]): ChosenCluster {
  const byProgram = new Map<string, ServerLog[]>();
  for (const log of logs) {
    // A log that does not identify its product is assumed to match another log of the same system.
    const product = log.product ?? logs.find((one) => one.system === log.system && one.product)?.product;
    const name = product ?? log.system;
    byProgram.set(name, [...(byProgram.get(name) ?? []), log]);
  }
  if (byProgram.size <= 1) return { logs, notes: [] };
  const [chosen, ...others] = [...byProgram]
    .map(([name, own]) => ({ name, own, elections: countElections(own) }))
    .sort((a, b) => b.elections - a.elections);
  const left = others.map(({ name }) => name).join(', ');
  return {
    logs: chosen?.own ?? [],
    notes: [`The logs come from several programs. The run shows ${chosen?.name}, and leaves out ${left}.`],
  };
}

function countElections(logs: readonly ServerLog[]): number {
  let count = 0;
  for (const log of logs)
    for (const { facts } of log.lines())
      if (facts.some((fact) => fact.kind === 'role' && fact.to === 'leader')) count++;
  return count;
}
