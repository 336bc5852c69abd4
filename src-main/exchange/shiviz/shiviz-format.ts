/**
 * Exports a log for ShiViz (github.com/DistributedClocks/shiviz), with one event per line. ShiViz requires
 * two header lines: the regular expression that parses the events, and the delimiter between executions,
 * which is left empty.
 */
import { createEventDescriber } from '../../trace/wording/describe.ts';
import type { EventKind } from '../../trace/model/events.ts';
import { formatEventId } from '../../trace/model/events.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { formatMessageLogIndexes } from '../../formats/importing/carried-entries.ts';
import type { TraceSource } from '../trace-source.ts';
import type { ExportOutput } from '../../formats/files/output-file.ts';
import { VectorClocks } from './vector-clocks.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';

const SHIVIZ_EXPRESSION =
  '(?<host>\\S+) (?<clock>\\{[^}]*\\}) (?<time>\\d+) (?<id>\\S+) (?<kind>\\S+) (?<event>.*)';

/** Frequent node-internal events that add no causal information. */
const LEFT_OUT: ReadonlySet<EventKind> = new Set<EventKind>([
  'arrive',
  'timer-armed',
  'persist-begun',
  'persist-completed',
  'progress',
]);

export function writeShiViz(from: TraceSource, output: ExportOutput): void {
  const clocks = new VectorClocks();
  output.write(`${SHIVIZ_EXPRESSION}\n\n`);
  const { protocol } = from.header;
  const { entries } = getVocabulary(protocol);
  const describe = createEventDescriber(protocol);
  for (const event of from.events()) {
    if (LEFT_OUT.has(event.kind)) continue;
    const clock = JSON.stringify(Object.fromEntries(clocks.next(event)));
    const notes = event.kind === 'run-started' ? listChangedRuleNotes(from.info) : [];
    const description = [describe(event), ...notes].join('. ').replaceAll(/[\r\n]+/g, ' ');
    const carried = event.kind === 'send' ? formatMessageLogIndexes(event.body) : undefined;
    const about = carried === undefined ? '' : `, ${entries} ${carried}`;
    output.write(
      `${event.source} ${clock} ${event.atNs} ${formatEventId(event)} ${event.kind} ${description}${about}\n`,
    );
  }
}
