/** Finds the nodes that refused a vote, a promise or a value, and says why. */
import type { Nanoseconds, Term } from '../../api/index.ts';
import type { EventOf } from '../../trace/model/events.ts';
import { isRejectionByPeer } from '../../trace/model/rejections.ts';
import { formatNodes, formatReason, loadEvents, type NarrationSource } from './happening.ts';

/** `source` refused a request that `peer` had made in `term`. */
export type Refusal = EventOf<'refuse'> & { readonly term: Term };

/** Each refusal costs a query, so only the latest ones are read. */
const REFUSALS_MAX = 16;
const REASONS_MAX = 2;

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
    return [{ ...event, term: cause.event.term }];
  });
  return (await Promise.all(refusals)).flat();
}

/** Returns one sentence per reason, such as `n2 and n3 refused, because their logs were newer.` */
export function describeRefusals(refusals: readonly Refusal[], verb: string): string {
  // Reasons that differ only in a measured time, as those of leader stickiness do, count as one.
  const groups = Map.groupBy(
    refusals,
    ({ reasonCode, reason }) => reasonCode ?? reason.replace(/\d+ ms/, ''),
  );
  const sentences = [...groups.values()].slice(0, REASONS_MAX).map((group) => {
    const [{ reasonCode, reason }] = group as [Refusal];
    const nodes = [...new Set(group.map(({ source }) => source))];
    const refused = `${formatNodes(nodes)} ${verb}`;
    if (reasonCode === 'log-behind')
      return `${refused}, because ${nodes.length === 1 ? 'its log was' : 'their logs were'} more up to date.`;
    return `${refused}: ${formatReason(reason, nodes.length === 1 ? 'it' : 'they')}.`;
  });
  return sentences.join(' ');
}
