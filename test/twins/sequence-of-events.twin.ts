/** The rows of outages against the effects of their faults, and each incident's sequence of events against the clock. */
import type { Incident, TraceQueryFunction } from '../../src-main/api/index.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import type { Comparisons, Twin } from './twin.ts';

const UNIT_SECONDS: Readonly<Record<string, number>> = { ns: 1e-9, µs: 1e-6, ms: 1e-3, s: 1 };

/** Returns the time of a sentence in seconds. Bounds are left out, because they are rounded outwards. */
function readTime(sentence: string): number[] {
  const [, time, unit = 's'] =
    /\b(?:[Aa]t|From) (?:about )?(\d+:[\d:.]+\d|[\d.,]+)(?: ([mµn]?s)\b)?/.exec(sentence) ?? [];
  const parts = time?.replaceAll(',', '').split(':').map(Number);
  return parts ? [parts.reduce((sum, part) => sum * 60 + part) * UNIT_SECONDS[unit]!] : [];
}

function compareSequence({ number, cause, recovery }: Incident, comparisons: Comparisons): void {
  const text = `${cause} ${recovery}`.trim();
  const sentences = text.split(/(?<=\.) (?=\S)/);
  comparisons.assert(
    `incident ${number}: no sentence repeats`,
    new Set(sentences).size === sentences.length,
    text,
  );
  const times = sentences.flatMap(readTime);
  comparisons.assert(
    `incident ${number}: the times are in order`,
    times.every((time, at) => time >= (times[at - 1] ?? 0)),
    text,
  );
}

export const sequenceOfEvents: Twin = {
  name: 'sequence-of-events',
  async compare({ trace }, comparisons) {
    const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
    const { incidents, effects } = await loadSummary(ask, null);
    const harmless = incidents.flatMap(({ faults }) => faults).filter(({ effect }) => effect.kind === 'none');
    for (const { kind, what, faults } of effects)
      if (kind === 'outage' || kind === 'transfer')
        comparisons.equal(
          `the faults without an effect in the row "${what}"`,
          harmless.filter(({ id }) => faults.includes(id)),
          [],
        );
    for (const incident of incidents) compareSequence(incident, comparisons);
  },
};
