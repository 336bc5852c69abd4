/** The latency, the longest wait and the throughput of a trial, against the SQL of the measures, `run`, Summary and Compare. */
import { compareRoutes } from '../load/compare-routes.ts';
import type { Twin } from './twin.ts';

export const clientMeasures: Twin = {
  name: 'client-measures',
  appliesTo: ({ plan }) => plan !== undefined,
  async compare({ traceFile, result }, comparisons) {
    await compareRoutes(traceFile, comparisons, result);
  },
};
