/** Finds the nodes that refused a vote, a promise or a value, and says why. */
import type { Term } from '../../consensus/replica.ts';
import type { EventOf, Nanoseconds } from '../../trace/model/events.ts';
import { isRejectionByPeer } from '../../trace/model/rejections.ts';
import {
  formatNodes,
  formatReason,
  loadEvents,
  quoteReason,
  type NarrationSource,
  type QuotedReason,
} from './happening.ts';
import { hasChangedRule } from '../../trace/model/run-rules.ts';

/** `source` refused a request that `peer` had made in `term`. */
export type Refusal = EventOf<'refuse'> & { readonly term: Term };

/** Each refusal costs a query, so only the latest ones are read. */
const REFUSALS_MAX = 16;
const REASONS_MAX = 2;
const MEASURED_MS = /\d+(?:\.\d+)?(?= ms)/;

/** Returns the latest refusals of some types of message, oldest first. */
export async function loadRefusals(
  source: NarrationSource,
  types: string[],
  fromNs: Nanoseconds,
  untilNs?: Nanoseconds,
): Promise<Refusal[]> {
  const events = await loadEvents(source, { kinds: ['refuse'], what: types }, fromNs, untilNs);
  const refusals = events.slice(-REFUSALS_MAX).map(async (event) => {
    const cause = event.cause === undefined ? null : await source.ask('event', { id: event.cause });
    if (cause?.event.kind !== 'deliver' || isRejectionByPeer(event, cause.event.type)) return [];
    // The standard rule would have refused too, but it did not decide.
    const isChanged = event.reasonCode === 'log-behind' && hasChangedRule(source.info, 'vote');
    return [{ ...event, term: cause.event.term, ...(isChanged && { reasonCode: 'changed-rule' as const }) }];
  });
  return (await Promise.all(refusals)).flat();
}

/** Groups the refusals by their reasons, and keeps as many groups as a text has room for. */
function groupReasons(reasons: readonly QuotedReason[]): QuotedReason[][] {
  // Reasons that differ only in a measured time, as those of leader stickiness do, count as one.
  const groups = Map.groupBy(reasons, ({ reasonCode, reason }) =>
    reasonCode === 'log-behind' ? reasonCode : reason.replace(MEASURED_MS, ''),
  );
  return [...groups.values()].slice(0, REASONS_MAX);
}

/** Returns the reasons that a text gives for some refusals. */
export function quoteRefusals(refusals: readonly Refusal[]): QuotedReason[] {
  return groupReasons(refusals.map(quoteReason)).flat();
}

/** Returns one sentence per reason, such as `n2 and n3 refused, because their logs were more up to date.` */
export function describeRefusals(reasons: readonly QuotedReason[], verb: string): string {
  const sentences = groupReasons(reasons).map((group) => {
    const [{ reasonCode, reason }] = group as [QuotedReason];
    const nodes = [...new Set(group.map(({ node }) => node))];
    const refused = `${formatNodes(nodes)} ${verb}`;
    if (reasonCode === 'log-behind')
      return `${refused}, because ${nodes.length === 1 ? 'its log was' : 'their logs were'} more up to date.`;
    const times = group.map((one) => Number(MEASURED_MS.exec(one.reason)?.[0]));
    const range = [...new Set([Math.min(...times), Math.max(...times)])].join(' to ');
    return `${refused}: ${formatReason(reason.replace(MEASURED_MS, range), nodes.length === 1 ? 'it' : 'they')}.`;
  });
  return sentences.join(' ');
}
