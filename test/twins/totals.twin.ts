/** The totals of `quorum-lab run`, which come from time slots, against the metrics from rows and the SQL presets. */
import { queriesIn } from '../golden/docs/sql.ts';
import type { Twin } from './twin.ts';

const PRESETS = ['figures', 'ten-queries', 'first-questions'].flatMap(queriesIn);

const sum = (rows: readonly object[], column: string): number =>
  rows.reduce((total, row) => total + Number((row as Record<string, unknown>)[column]), 0);

export const totals: Twin = {
  name: 'totals',
  compare({ trace, database, info, result }, comparisons) {
    const { messages, operations } = trace.query('totals', {});
    const { sent, delivered, dropped } = messages;
    if (result !== undefined) {
      comparisons.equal('messages of the run, totals', result.messages, messages);
      comparisons.equal('operations of the run, totals', result.operations, {
        ...result.operations,
        ...operations,
      });
    }
    comparisons.equal('info, totals', [info.messages, info.operations], [sent, operations.invoked]);

    const metrics = trace.query('figures', {});
    const count = (outcome: string): number | undefined =>
      metrics.operations.find((row) => row.outcome === outcome)?.count;
    comparisons.equal(
      'metrics, totals',
      {
        sent: sum(metrics.messages, 'sent'),
        delivered: sum(metrics.messages, 'delivered'),
        invoked: sum(metrics.operations, 'count'),
        acknowledged: count('ok'),
        failed: count('fail'),
        unknown: count('unknown'),
      },
      { sent, delivered, ...operations },
    );

    const select = (title: string): object[] => {
      const preset = PRESETS.find((one) => one.title === `${title}:`);
      if (preset === undefined) throw new Error(`There is no preset "${title}".`);
      return database.prepare(preset.sql).all() as object[];
    };
    const compare = (title: string, expected: Record<string, number>): void => {
      const rows = select(title);
      const summed = Object.fromEntries(Object.keys(expected).map((column) => [column, sum(rows, column)]));
      comparisons.equal(`"${title}", totals`, summed, expected);
    };
    compare('Message and operation totals', { sent, delivered, ...operations });
    compare('A summary of the run', { messages: sent, operations: operations.invoked, events: info.events });
    compare('Message counts and delivery times by type', { sent, delivered, lost: dropped });
    compare('Messages by type for each node', { messages: sent });
    compare('Operations per second', operations);
  },
};
