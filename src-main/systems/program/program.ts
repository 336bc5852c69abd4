import { defineExternalSystem } from '../wire/external-system.ts';
import { KeyValueCalls } from './key-value-calls.ts';
import { getProgramCoverage, RAFT_COVERAGE } from './program-coverage.ts';

/** Maelstrom's clients wait this long for a reply. */
const PATIENCE_MS = 1_000;

/** The program that the user names with `--bin`. Its run's `version` is the program's base name. */
export const program = defineExternalSystem({
  id: 'program',
  name: 'My program',
  needsProgram: true,
  patienceMs: PATIENCE_MS,
  healsCrashes: false,
  profile: 'workshop',
  settableOptions: [],
  adaptOptions: (options) => options,
  coverage: RAFT_COVERAGE,
  getCoverage: getProgramCoverage,
  abilities: {
    delete: 'the lin-kv workload has no delete',
    'read-modes': 'the lin-kv workload has no read modes',
  },
  createCalls: (members, random, settings) =>
    new KeyValueCalls(members, random, settings?.workload ?? 'lin-kv'),
  carry: async (wire, cluster) => (await import('./carrier.ts')).carryProgram(wire, cluster),
});
