/**
 * The latency and throughput that a trial computes from events, against the SQL of the measures, and against the
 * queries of the Latency view.
 */
import { readMeasuresFromTrace } from '../../src-main/experiments/measures/from-trace.ts';
import { readBacklog } from '../../src-main/experiments/measures/load-values.ts';
import { MeasureCollector } from '../../src-main/experiments/measures/measures.ts';
import { withTraceQueries } from '../../src-main/trace/reader/open.ts';
import { readEventsOfKinds } from '../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { compareWithLatencyView } from '../load/compare-with-view.ts';
import type { Twin } from './twin.ts';

const LATENCIES = ['commitLatency', 'commitLatencyP99', 'readLatency', 'readLatencyP99'];

export const writeMeasures: Twin = {
  name: 'write-measures',
  appliesTo: ({ plan }) => plan !== undefined,
  async compare({ traceFile }, comparisons) {
    // The SQL creates temporary views, which must not appear on the connection that the twins share.
    const database = openDatabase(traceFile, { readonly: true });
    try {
      const collector = new MeasureCollector([...LATENCIES, 'throughput'], {});
      for (const event of readEventsOfKinds(database, collector.kinds)) collector.feed(event);
      const readings = collector.read();
      // The SQL does not judge a backlog, which makes a latency a lower bound.
      const names = [
        ...(readBacklog(readings) ? [] : LATENCIES),
        'throughput',
        'unansweredShare',
        'unansweredReadShare',
      ];
      comparisons.equal(
        'events, SQL',
        Object.fromEntries(names.map((name) => [name, readings[name]])),
        readMeasuresFromTrace(database, names),
      );
      await withTraceQueries(traceFile, { foreign: false }, (ask) =>
        compareWithLatencyView(readings, ask, comparisons),
      );
    } finally {
      database.close();
    }
  },
};
