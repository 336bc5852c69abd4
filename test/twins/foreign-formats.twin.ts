/** Exports in the formats of Jepsen and etcd, imported again, against the original. */
import { compareTables } from './tables.ts';
import type { Twin } from './twin.ts';
import { readVerdicts } from './check-once.ts';

export const foreignFormats: Twin = {
  name: 'foreign-formats',
  appliesTo: ({ kind }) => kind !== 'logs',
  async compare({ traceFile, files, info, kind }, comparisons) {
    const verdicts = await readVerdicts(traceFile);
    const history = (await files.imported(files.exportedFile(traceFile, 'jepsen'))).out;
    const acknowledged = "SELECT call, count(*) FROM operation WHERE outcome = 'ok' GROUP BY call";
    compareTables('the original and a Jepsen history', traceFile, history, [acknowledged], comparisons);
    const { linearizability } = await readVerdicts(history);
    comparisons.equal(
      'linearizability of the original and a Jepsen history',
      verdicts['linearizability'],
      linearizability,
    );

    if (info.protocol !== 'raft' || kind === 'etcd') return;
    const raft = (await files.imported(files.exportedFile(traceFile, 'etcd-ndjson'))).out;
    compareTables(
      'the original and etcd-ndjson',
      traceFile,
      raft,
      ['SELECT number, term, leader FROM election'],
      comparisons,
    );
    const accused = Object.entries(await readVerdicts(raft)).filter(
      ([rule, { verdict }]) => verdict === 'violated' && verdicts[rule]?.verdict !== 'violated',
    );
    // The format records less, so a planted bug may show as the violation of another rule.
    if (Object.values(verdicts).every(({ verdict }) => verdict !== 'violated'))
      comparisons.equal('rules that are violated only after etcd-ndjson', accused, []);
  },
};
