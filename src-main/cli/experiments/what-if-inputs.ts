/** Makes the model of `what-if` from server logs, a trace or a scenario. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { NoModelError, type IncidentModel } from '../../experiments/what-if/incident-model.ts';
import { saveWhatIf, type SavedWhatIf } from '../../experiments/what-if/saved-what-ifs.ts';
import { modelRun, type ModelRequest } from '../../lab/what-if/model-run.ts';
import { modelScenario } from '../../lab/what-if/model-scenario.ts';
import { isBuiltInScenarioName, readScenario } from '../../scenarios/scenario.ts';
import type { ScenarioWithText } from '../../scenarios/scenario.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { MISSING_EVENTS_NOTE } from '../../trace/model/missing-events.ts';
import { UsageError } from '../output.ts';
import { listInputNotes, withInputTrace, type InputFlags } from '../traces/import-files.ts';
import { withPipedInputs } from '../traces/piped-inputs.ts';
import { withTraceReader } from '../traces/trace-file.ts';
import { loadScenarioByName } from '../../scenarios/user-scenarios.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { findRunRules } from '../../trace/model/run-rules.ts';

interface ModelledInput {
  readonly model: IncidentModel;
  /** Sentences about the parts of the input that the model does not cover. */
  readonly notes: readonly string[];
  /** Saves a result with its run. Absent unless the input is a run in a data folder. */
  readonly save?: (saved: SavedWhatIf) => void;
}

/** @throws NoModelError, or UsageError or FileError for bad input. */
export async function modelInputs(
  inputs: readonly string[],
  flags: InputFlags & { readonly system?: string; readonly fix?: boolean },
  request: ModelRequest,
): Promise<ModelledInput> {
  const scenario = openScenario(inputs);
  if (scenario !== undefined)
    return {
      model: await modelScenario(scenario, request, (flags.fix ?? flags.system) !== undefined),
      notes: listChangedRuleNotes(findRunRules(scenario.scenario.cluster.options)),
    };
  const modelled = withPipedInputs(inputs, (files) =>
    withInputTrace(files, flags, (file, imported) =>
      withTraceReader(file, async (reader, _, traceFile): Promise<ModelledInput> => {
        const info = await reader.query('info', {});
        const { runId, isMissingEvents } = info;
        const isInRunFolder = path.basename(path.dirname(traceFile)) === runId;
        return {
          model: await modelRun((name, params) => reader.query(name, params), request),
          notes: [
            ...listChangedRuleNotes(info),
            ...(isMissingEvents ? [MISSING_EVENTS_NOTE] : []),
            ...(imported ? listInputNotes(imported, false) : []),
          ],
          ...(isInRunFolder && { save: (saved) => saveWhatIf(traceFile, runId, saved) }),
        };
      }),
    ),
  );
  // The reader reports every failure as bad input.
  return modelled.catch((error: unknown) => {
    throw error instanceof UsageError && error.cause instanceof NoModelError ? error.cause : error;
  });
}

function openScenario(inputs: readonly string[]): ScenarioWithText | undefined {
  const file = inputs.find((one) => /\.ya?ml$/i.test(one));
  if (file !== undefined && inputs.length > 1)
    throw new UsageError(`${file} is a scenario. Give it without other inputs.`);
  if (file !== undefined) return readScenario(file);
  const [name = '-', other] = inputs;
  if (other !== undefined || name === '-' || existsSync(name) || !isBuiltInScenarioName(name))
    return undefined;
  try {
    return loadScenarioByName(name);
  } catch (error) {
    if (error instanceof FileError) error.message = `There is no file or folder ${name}. ${error.message}`;
    throw error;
  }
}
