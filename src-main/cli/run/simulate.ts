/** `quorum-lab simulate`. It loads only the search that the flags ask for. */
import { isProtocolId, PROTOCOLS } from '../../consensus/protocols.ts';
import { suggestOrList } from '../../text/nearest-name.ts';
import { UsageError } from '../output.ts';
import { readOptionFlags } from './option-flag.ts';
import type { SimulateFlags } from './simulate-flags.ts';

export async function simulate(flags: SimulateFlags): Promise<number> {
  if (!isProtocolId(flags.protocol))
    throw new UsageError(
      `Unknown protocol "${flags.protocol}". ${suggestOrList(flags.protocol, Object.keys(PROTOCOLS), 'protocols')}`,
    );
  const { rules } = readOptionFlags(flags);
  return rules === undefined
    ? (await import('./simulate-schedules.ts')).simulateSchedules(flags)
    : (await import('./simulate-rules.ts')).simulateRules(flags, rules);
}
