/** A sample of `npm run campaign -- paxos`. */
import { expect, it } from 'vitest';
import { compareFindings, listGeneratedRuns, listShippedRuns } from '../../paxos-values/compare-findings.ts';

const RUNS = [...listShippedRuns(1), ...listGeneratedRuns(1)];

it.each([
  // A value with a higher or the same ballot reaches a minority, and no node commits it.
  ['paxos:bugs/ballot-reused', []],
  ['paxos:bugs/compaction-forgets', []],
  ['basic-paxos:bugs/basic-paxos-promise-not-durable', []],
  // Two values are chosen, and both are learned.
  ['paxos:bugs/adopts-any-value', ['state-machine-safety', 'chosen-once']],
  ['paxos:accept-below-promise:1', ['state-machine-safety', 'chosen-once']],
  ['paxos:bugs/learns-by-index', ['state-machine-safety', 'learned-was-chosen']],
  ['paxos:bugs/gap-applied-over', ['state-machine-safety', 'learned-was-chosen']],
])('the findings of %s say what the nodes did', async (name, broken) => {
  expect(await compareFindings(RUNS.find((run) => run.name === name)!)).toEqual({ broken, errors: [] });
});
