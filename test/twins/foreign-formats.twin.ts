/** Exports in the formats of Jepsen and etcd, imported again, against the original. */
import { compareTables } from './tables.ts';
import type { Twin } from './twin.ts';
import { readVerdicts, type Verdicts } from './check-once.ts';

const listViolated = (verdicts: Verdicts): string[] =>
  Object.keys(verdicts).filter((rule) => verdicts[rule]?.verdict === 'violated');

export const foreignFormats: Twin = {
  name: 'foreign-formats',
  appliesTo: ({ kind }) => kind !== 'logs',
  async compare({ traceFile, files, info, kind }, comparisons) {
    const verdicts = await readVerdicts(traceFile);
    if (info.operations > 0) {
      const history = (await files.imported(files.exportedFile(traceFile, 'jepsen'))).out;
      // A history leaves out the reads that asked for a stale value.
      const acknowledged =
        "SELECT call, count(*) FROM operation WHERE outcome = 'ok' AND NOT stale GROUP BY call";
      compareTables('the original and a Jepsen history', traceFile, history, [acknowledged], comparisons);
      const { linearizability } = await readVerdicts(history);
      comparisons.equal(
        'linearizability of the original and a Jepsen history',
        verdicts['linearizability'],
        linearizability,
      );
    }

    if (info.protocol !== 'raft' || kind === 'etcd') return;
    const raft = (await files.imported(files.exportedFile(traceFile, 'etcd-ndjson'))).out;
    compareTables(
      'the original and etcd-ndjson',
      traceFile,
      raft,
      ['SELECT number, term, leader FROM election'],
      comparisons,
    );
    // In this format, sending a message implies a write to disk, so a planted bug can violate another rule there.
    if (listViolated(verdicts).length === 0)
      comparisons.equal(
        'rules that are violated only after etcd-ndjson',
        listViolated(await readVerdicts(raft)),
        [],
      );
  },
};
