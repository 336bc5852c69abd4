/** The lost writes that the checks count, against the SQL of the measures, which shares no code with them. */
import { NO_LOST_WRITES } from '../../src-main/checks/model/count-lost-writes.ts';
import { LOST_WRITES_SQL } from '../../src-main/experiments/measures/lost-writes-sql.ts';
import type { Twin } from './twin.ts';

export const lostWrites: Twin = {
  name: 'lost-writes',
  appliesTo: ({ result }) => typeof result?.operations.lost === 'number',
  compare({ database, result }, comparisons) {
    const { findings, operations } = result!;
    // The run counts such losses only if the trace shows none.
    const isOnlyOnDisks = findings.some(({ rule, origin }) => rule === NO_LOST_WRITES && origin === 'disks');
    comparisons.equal(
      'lost writes: SQL, run --json',
      database.prepare(LOST_WRITES_SQL).pluck().get(),
      isOnlyOnDisks ? 0 : operations.lost,
    );
  },
};
