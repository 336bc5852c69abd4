/** The catch-up time and the messages of an election, as `run` gives them, against the measures of experiments. */
import { getMeasuredEndNs } from '../../src-main/api/index.ts';
import { readMeasuresFromTrace } from '../../src-main/experiments/measures/from-trace.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import type { Twin } from './twin.ts';

/** A fault ends a few nanoseconds after the restart that ends it. */
const SAME_MS = 0.001;

export const recoveryMeasures: Twin = {
  name: 'recovery-measures',
  appliesTo: ({ kind }) => kind === 'simulation',
  compare({ trace, traceFile, info }, comparisons) {
    // The SQL creates temporary views, which must not appear on the connection that the twins share.
    const database = openDatabase(traceFile, { readonly: true });
    try {
      const { catchUp, messagesPerElection } = readMeasuresFromTrace(database, [
        'catchUp',
        'messagesPerElection',
      ]);
      const election = database.prepare('SELECT number FROM replacing').pluck().get() as number | undefined;
      if (election !== undefined) {
        const { messages } = trace.query('electionMessages', { election });
        // The measure continues to count the refused pre-votes of a later election.
        if (election === info.elections)
          comparisons.equal('messages: run, experiment', messages, messagesPerElection);
        else
          comparisons.assert('messages: run, experiment', messages! <= Number(messagesPerElection), messages);
      }

      // The measure starts with the last recovery of any kind, and waits for all running nodes.
      const last = trace.query('catchUps', {}).catchUps.at(-1);
      const endNs = getMeasuredEndNs(info);
      const { faults } = trace.query('faults', {});
      if (
        last === undefined ||
        faults.some(({ toNs }) => toNs !== null && toNs / 1e6 > last.atMs + SAME_MS && toNs <= endNs)
      )
        return;
      const isRunning = trace
        .query('stateAt', { atNs: endNs })
        .nodes.some(({ id, status }) => id === last.node && status === 'running');
      if (!isRunning || typeof catchUp !== 'number') return;
      // A node that needs seconds may stay behind the entries that were committed meanwhile, which the measure ignores.
      if (catchUp > 1_000 && last.outcome === 'behind') return;
      comparisons.assert(
        'catch-up: run, experiment',
        last.outcome === 'caught-up' && last.ms <= catchUp + SAME_MS,
        [last, catchUp],
      );
    } finally {
      database.close();
    }
  },
};
