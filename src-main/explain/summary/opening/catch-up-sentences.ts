/** Says how long restarted nodes took to catch up. */
import { formatMilliseconds } from '../../../text/time-format.ts';
import type { TraceInfo } from '../../../trace/model/queries/queries.ts';
import type { CatchUp } from '../../../trace/model/queries/run-metrics.ts';
import { compareNodeIds } from '../../../trace/model/state/reducer.ts';
import { formatList } from '../../wording/format.ts';

/** Returns one sentence for each outcome. */
export function describeCatchUps(
  catchUps: readonly CatchUp[],
  { status }: Pick<TraceInfo, 'status'>,
): string[] {
  return [...Map.groupBy(catchUps, ({ outcome }) => outcome)].map(([outcome, alike]) => {
    const who = formatList(alike.map(({ node }) => node).sort(compareNodeIds));
    const isOne = alike.length === 1;
    const last = alike.some(({ restarts }) => restarts > 1) ? 'last ' : '';
    const restart = isOne ? `its ${last}restart` : `their ${last}restarts`;
    const time = formatMilliseconds(Math.max(...alike.map(({ ms }) => ms)));
    if (outcome === 'caught-up')
      return isOne
        ? `${who} caught up ${time} after ${restart}.`
        : `${who} caught up within ${time} of ${restart}.`;
    if (outcome === 'went-down') return `${who} went down again before catching up.`;
    if (status === 'recording') return `${who} ${isOne ? 'has' : 'have'} not caught up since ${restart}.`;
    return `${who} had not caught up when the run ended, ${isOne ? '' : 'up to '}${time} after ${restart}.`;
  });
}
