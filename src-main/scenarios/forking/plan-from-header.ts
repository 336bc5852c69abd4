import { getProtocol } from '../../consensus/protocols.ts';
import { PLANTED_BUGS } from '../../node/planted-bugs.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { readRecordedOptions } from '../header.ts';
import type { SimulatedRunOptions } from '../run-simulated.ts';
import { readStoredScenario } from '../scenario.ts';
import { replacePlantedBug } from '../with-bug.ts';

/**
 * Returns the settings that simulate the scenario, options and bug of `header`, and write the trace to `file`.
 *
 * @param source The name of the scenario in error messages.
 * @param startOptions Differs from the options of `header` only for a fork.
 */
export function planFromHeader(
  { header, file, forMs }: { readonly header: RunHeader; readonly file: string; readonly forMs?: number },
  source: string,
  startOptions: object = header.options,
): SimulatedRunOptions {
  const { bug: planted, options: recorded } = readRecordedOptions(startOptions);
  const bug = PLANTED_BUGS.find((known) => known === planted);
  return {
    scenario: replacePlantedBug(readStoredScenario(source, header.scenario ?? ''), bug ?? 'none'),
    options: getProtocol(header.protocol).options.resolve(recorded),
    header,
    traceFile: file,
    ...(bug === undefined ? {} : { bug }),
    ...(forMs === undefined ? {} : { forMs }),
  };
}
