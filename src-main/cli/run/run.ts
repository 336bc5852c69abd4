/**
 * `quorum-lab run SCENARIO`: runs one scenario on real processes or in the simulation, and prints its
 * verdict.
 */
import { existsSync } from 'node:fs';
import type { EndState } from '../../api/end-state.ts';
import { loadLostCampaigns, type LostCampaigns } from '../../explain/elections/load-lost-campaigns.ts';
import { loadEndState } from '../../explain/end-state/load-end-state.ts';
import { loadRunFates, toFateFields } from '../../explain/fates/load-run-fates.ts';
import type { RunAccount } from '../../explain/summary/opening/load-run-account.ts';
import type { FateFields } from '../../formats/model/incidents.ts';
import { findUserDocument } from '../../runtime/user-documents.ts';
import type { CheckedTraceListener } from '../../scenarios/evaluate-scenario.ts';
import { formatCliCommand, quoteForShell } from '../../runtime/command-text.ts';
import { canRunOnSystem } from '../../scenarios/cluster-setup.ts';
import { getImitatedSystem, SIMULATION_LIMITS } from '../../trace/wording/simulation-limits.ts';
import { findIncidentEntry } from '../../scenarios/incidents/incident-entry.ts';
import { findWhyEntry } from '../../scenarios/incidents/why-entry.ts';
import { isBuiltInScenarioName, readScenario, type Scenario } from '../../scenarios/scenario.ts';
import { replacePlantedBug } from '../../scenarios/with-bug.ts';
import { offerOtherVersion, formatIncident } from './format-incident.ts';
import { formatScenarioResult } from './format-scenario-result.ts';
import { offerOtherSide, formatWhy } from './format-why.ts';
import { parseBugFlag } from './option-flag.ts';
import { printHints, print, printJson, printProgress, UsageError, printError } from '../output.ts';
import { readProgramFlags, type ProgramFlags } from '../programs/program-flags.ts';
import type { RunFlags } from './plan-requested-run.ts';
import { runScenarioWithFlags } from './scenario-run.ts';
import { trySummarize } from './try-summarize.ts';
import { VERDICT_LABELS } from '../verdict-colours.ts';
import { withInputFile } from '../traces/piped-inputs.ts';
import { loadScenarioByName } from '../../scenarios/user-scenarios.ts';
import { getTextLimit, YAML_CHARS_MAX } from '../../scenarios/text-file.ts';
import { assertTraceReplaceable } from '../earlier-outputs.ts';

type Flags = RunFlags & ProgramFlags & { force?: boolean; json?: boolean; memory?: boolean };

export async function runScenarioCommand(
  name: string | undefined,
  args: readonly string[],
  flags: Flags,
): Promise<number> {
  if (name === undefined)
    throw new UsageError(
      `Specify a scenario file or a built-in scenario, such as leader-crash. "${formatCliCommand('scenarios')}" lists them.`,
    );
  const program = readProgramFlags(flags, args);
  await assertTraceReplaceable(flags, [name, flags.bin, flags.fields, ...args]);
  const source = await withInputFile(
    name,
    (file) => open(file, flags.protocol),
    getTextLimit(YAML_CHARS_MAX),
  );
  // This large import happens before the run, so that it does not delay the verdict.
  const summaries = flags.json
    ? undefined
    : await import('../../explain/summary/opening/load-run-account.ts');
  let summary: RunAccount | undefined;
  let fates: FateFields | undefined;
  // The heading of a question's table, such as "Without Prepare", may be false of a variation.
  const why = flags.json || isVariation(flags) ? undefined : findWhyEntry(name);
  let end: EndState | undefined;
  let campaigns: LostCampaigns | undefined;
  const summarize: CheckedTraceListener = async (ask, verdict) => {
    if (source.scenario.cluster.logs) campaigns = await trySummarize(() => loadLostCampaigns(ask));
    if (why) end = await trySummarize(() => loadEndState(ask));
    if (summaries) summary = await trySummarize(() => summaries.loadRunAccount(ask, verdict));
    else
      fates ??= await trySummarize(async () => toFateFields(await loadRunFates(ask, await ask('info', {}))));
  };
  const result = await runScenarioWithFlags({ ...source, name }, flags, program, summarize);
  if (result.failure !== null) printError(result.failure);
  if (flags.json)
    printJson<'run'>({ ...result, ...fates, ...(campaigns && { lostCampaigns: campaigns.lost }) });
  else {
    const incident = findIncidentEntry(name);
    // An incident prints its story instead, and a question its answer.
    const isDescribed = !incident && !why && isName(name) && findUserDocument('scenario', name) === undefined;
    printProgress('');
    print(
      formatScenarioResult(replacePlantedBug(source.scenario, parseBugFlag(flags.bug)), result, {
        ...flags,
        summary,
        campaigns,
        description: isDescribed ? source.scenario.description : undefined,
      }),
      VERDICT_LABELS,
    );
    if (incident !== undefined) print(`\n${formatIncident(incident)}`);
    if (why !== undefined) print(`\n${formatWhy(why, end)}`);
    printHints([
      ...(incident ? [offerOtherVersion(incident)] : []),
      ...(why ? offerOtherSide(why) : []),
      ...(summary && !isVariation(flags) ? offerRealSystem(name, source.scenario, summary) : []),
      ...(result.groups ? [`For another range, add --seed ${result.seed} --group N.`] : []),
      ...(flags.details ? [] : ['--details adds the measured values and the counts.']),
      `To view the trace: ${formatCliCommand(`serve "${result.trace.file}"`)}`,
    ]);
  }
  return result.ok ? 0 : 1;
}

/** Suggests the real system if the run depends on something that its profile leaves out. */
function offerRealSystem(name: string, scenario: Scenario, { caveats }: RunAccount): string[] {
  const system = getImitatedSystem(scenario.cluster.profile);
  const isNeeded = Object.values(SIMULATION_LIMITS).some(
    ({ checkedOn, text }) => checkedOn === 'system' && caveats.includes(text),
  );
  return isNeeded && canRunOnSystem(scenario, system)
    ? [`To measure the real system: ${formatCliCommand(`run ${quoteForShell(name)} --system ${system}`)}`]
    : [];
}

function isVariation({ system, protocol, profile, option = [], rule = [], bug }: RunFlags): boolean {
  return [system, protocol, profile, bug, ...option, ...rule].some((value) => value !== undefined);
}

function open(name: string, protocol: string | undefined): { scenario: Scenario; text: string } {
  return isName(name) ? loadScenarioByName(name, protocol) : readScenario(name);
}

/** True if the argument is the name of a built-in or saved scenario, and not a file. */
function isName(name: string): boolean {
  return isBuiltInScenarioName(name) && !existsSync(name);
}
