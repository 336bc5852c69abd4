/** Lists the systems for the UI, and the scenarios that each of them cannot run. */
import type { SystemSummary } from '../../api/contract.ts';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
  CannotRunError,
} from '../../scenarios/cluster-setup.ts';
import { listRunnableScenarios } from '../../scenarios/catalogue/runnable-scenarios.precomputed.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { SYSTEMS } from '../../systems/systems.ts';
import { listUserScenarios } from '../../scenarios/user-scenarios.ts';

/**
 * Looks for each system's program. The result is not cached, so a program installed later is found.
 * @param noProgram Why the user's own program cannot be chosen, if it cannot.
 */
export function listSystemSummaries(noProgram?: string): Promise<SystemSummary[]> {
  return Promise.all(
    SYSTEMS.map(
      async ({ id, name, find, adaptOptions, profile, settableOptions, needsProgram, notes = [] }) => {
        const found = await find?.();
        return {
          id,
          name,
          notes,
          ...(found && ('missing' in found ? { missing: found.missing } : { version: found.version })),
          ...(needsProgram && { needsProgram, ...(noProgram !== undefined && { missing: noProgram }) }),
          ...(adaptOptions && { protocol: 'raft' as const }),
          ...(profile === undefined ? {} : { profile }),
          ...(settableOptions && { settableOptions }),
        };
      },
    ),
  );
}

/** Cached, because reading all scenarios blocks this process. */
let bundled: ReturnType<typeof listRunnableScenarios> | undefined;

/** Returns the reason for each scenario that the system cannot run, by scenario name. */
export function listUnsupportedScenarios(id: string): Record<string, string> {
  const system = readSystem(id);
  const reasons: Record<string, string> = {};
  bundled ??= listRunnableScenarios();
  for (const { name, scenario } of [...bundled, ...listUserScenarios().filter((one) => 'scenario' in one)]) {
    try {
      resolveClusterSetup(scenario, { system: id });
      // The window simulates a scenario with many Raft groups.
      if (scenario.cluster.groups === undefined) assertPlatformSupportsScenario(scenario, undefined, system);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      reasons[name] = error instanceof CannotRunError ? error.reason : error.message;
    }
  }
  return reasons;
}
