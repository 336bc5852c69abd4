/** The test files that the runner treats specially. Paths are relative to the checkout. */

/** These files measure times to the millisecond, or kill and restart many nodes, so they must run one at a time. */
export const ALONE = [
  'test/cluster/faults/faults-measured.campaign.test.ts',
  'test/cluster/scenarios/heavy-scenarios.campaign.test.ts',
  'test/cluster/nodes/membership.slow.test.ts',
];

/**
 * The slowest test files of each Vitest project, slowest first, from `test/.results/durations.json`. The list is
 * fixed, so that the order of the files does not depend on an earlier run.
 */
export const LONGEST = [
  'unit/report/opening-lines.nightly',
  'unit/lab/merge-notes.slow',
  'unit/experiments/conclusion/error-rates.nightly',
  'unit/scenarios/given-logs/safe-entries.nightly',
  'unit/lab/changed-rules/search.nightly',
  'unit/scenarios/given-logs/brute-force.nightly',
  'unit/report/first-lines.nightly',
  'unit/experiments/load/load.nightly',
  'unit/simulation/paxos-hunting.slow',
  'unit/scenarios/shipped/shipped-scenarios.slow',
  'cluster/output-in-docs.nightly',
  'cluster/stages/stages.nightly',
  'cluster/laptop/busy-files.slow',
  'cluster/examples-in-docs.nightly',
  'cluster/traces/twins.slow',
  'cluster/systems/bad-programs.nightly',
  'cluster/overwriting.slow',
  'cluster/faults/planted-bugs.nightly',
  'cluster/scenarios/incidents.nightly',
  'cluster/systems/etcd.slow',
  'cluster/faults/wiped-disk.slow',
  'cluster/traces/free-space.slow',
  'e2e/exercise.slow',
  'e2e/replay-page.slow',
  'e2e/exchange.slow',
  'e2e/views/follow.slow',
  'e2e/experiments.slow',
  'e2e/faults/both-sides.nightly',
  'e2e/views/question.nightly',
  'e2e/exercises-by-mouse.nightly',
].map((name) => `test/${name}.test.ts`);
