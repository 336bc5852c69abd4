/** The stored comparisons of the simulation with real processes, and the rule by which they are judged. */
import { readFileSync } from 'node:fs';
import path from 'node:path';

export const COMPARISONS_FILE = path.join(import.meta.dirname, 'comparisons.json');

/** Each parameter outside the "when" clause, with its most natural measure, two of its default values, and the number of real trials. */
export const CASES = [
  { parameter: 'nodes', measure: 'election', values: '3, 9', realTrials: 40 },
  { parameter: 'delay', measure: 'writeLatency', values: '1, 50 ms', realTrials: 6 },
  { parameter: 'loss', measure: 'leaderChanges', values: '0, 20%', realTrials: 4 },
  { parameter: 'fsync', measure: 'writeLatency', values: '0, 20 ms', realTrials: 6 },
  { parameter: 'load', measure: 'writeLatency', values: '50, 600 per second', realTrials: 6 },
  { parameter: 'bytes', measure: 'writeLatency', values: '16, 65536 bytes', realTrials: 6 },
  { parameter: 'timeout', measure: 'election', values: '50, 300 ms', realTrials: 10 },
  { parameter: 'preVote', measure: 'leaderChanges', values: 'on, off', realTrials: 4 },
  { parameter: 'pipelining', measure: 'writeLatency', values: 'on, off', realTrials: 6 },
  { parameter: 'reads', measure: 'readLatency', values: 'log, lease', realTrials: 6 },
  { parameter: 'protocol', measure: 'writeLatency', values: 'raft, basic-paxos', realTrials: 6 },
];

export function readComparisons() {
  return JSON.parse(readFileSync(COMPARISONS_FILE, 'utf8'));
}

/** Returns the real change of the median, divided by the simulated one. */
export function getChangeRatio({ simulated, real }) {
  return (real[1] - real[0]) / (simulated[1] - simulated[0]);
}

/** True if both changes have the same direction, and the same size within a factor of two. */
export function agrees(comparison) {
  const ratio = getChangeRatio(comparison);
  return ratio >= 0.5 && ratio <= 2;
}

export function listProblems(comparisons) {
  const limited = comparisons.filter(({ limits }) => limits.length > 0);
  return [
    ...comparisons
      .filter((one) => !agrees(one) && !limited.includes(one))
      .map(({ parameter }) => `${parameter} disagrees, and shows no limit`),
    ...(2 * limited.length > comparisons.length ? ['more than half of the rows show a limit'] : []),
  ];
}
