/** The latency and throughput that a trial computes from events, against the SQL of the measures. */
import { readMeasuresFromTrace } from '../../src-main/experiments/measures/from-trace.ts';
import { listStoredValues, MeasureCollector } from '../../src-main/experiments/measures/measures.ts';
import { readEventsOfKinds } from '../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import type { Twin } from './twin.ts';

const MEASURES = ['commitLatency', 'commitLatencyP99', 'throughput'];

export const writeMeasures: Twin = {
  name: 'write-measures',
  appliesTo: ({ plan }) => plan !== undefined,
  compare({ traceFile }, comparisons) {
    // The SQL creates temporary views, which must not appear on the connection that the twins share.
    const database = openDatabase(traceFile, { readonly: true });
    try {
      const collector = new MeasureCollector(MEASURES, {});
      for (const event of readEventsOfKinds(database, collector.kinds)) collector.feed(event);
      comparisons.equal(
        'events, SQL',
        collector.read(),
        readMeasuresFromTrace(database, listStoredValues(MEASURES)),
      );
    } finally {
      database.close();
    }
  },
};
