/** Copies of a trace through ndjson, compression and redaction, against the original. */
import { listTableNames } from '../../src-main/trace/schema.ts';
import { compareTables } from './tables.ts';
import type { Twin } from './twin.ts';
import { readVerdicts } from './check-once.ts';

/** The other tables say how the trace was recorded. */
const TABLES = listTableNames().filter((table) => !['run', 'spool', 'keyframe'].includes(table));
/** An import also records that it made the trace. */
const IMPORTED = TABLES.map((table) =>
  table === 'coverage' ? "SELECT * FROM coverage WHERE aspect <> 'origin'" : table,
);
const RUN = `SELECT run_id, title, protocol, profile, options, nodes, seed, started_at, scenario, versions, status,
  duration_ns, events, messages, operations, gaps FROM run`;

/** What redaction leaves unchanged, even if it renames the nodes. */
const ANONYMOUS = [
  'SELECT number, term, lost_ns, started_ns, elected_ns, first_commit_ns, split_votes FROM election',
  'SELECT from_ns, to_ns, ended_by, election FROM leaderless',
  'SELECT from_ns, to_ns, status, role, term, lease FROM lane',
  'SELECT type, from_ns, to_ns FROM fault',
  'SELECT type, term, sent_ns, delivered_ns, fate FROM message',
  'SELECT call, invoked_ns, completed_ns, outcome FROM operation',
  'SELECT rule, at_ns FROM finding',
  'operation_density',
];

export const copies: Twin = {
  name: 'copies',
  async compare({ traceFile, files }, comparisons) {
    const imported = await files.imported(files.exportedFile(traceFile, 'ndjson'));
    compareTables('the original and ndjson', traceFile, imported.out, [RUN, ...IMPORTED], comparisons);

    const unpacked = await files.unpacked(await files.copied(traceFile, { compressed: true }));
    compareTables(
      'the original and .qlab.gz',
      traceFile,
      unpacked,
      [RUN, ...TABLES, 'keyframe'],
      comparisons,
    );

    const redacted = await files.copied(traceFile, { redact: true });
    compareTables('the original and a redacted copy', traceFile, redacted, ANONYMOUS, comparisons);
    comparisons.equal(
      'verdicts of the original and a redacted copy',
      await readVerdicts(traceFile),
      await readVerdicts(redacted),
    );
  },
};
