/** `diagnose --scenario`: writes the scenario that reproduces an incident, and says how to use it. */
import type { IncidentSummary } from '../../formats/model/incidents.ts';
import type { Reproduction } from '../../formats/model/reproduction.ts';
import { formatCliCommand, quoteForShell } from '../../runtime/command-text.ts';
import { pluralize } from '../../text/words.ts';
import { parseIntegerFlag, UsageError } from '../output.ts';
import { wrapText } from './format-diagnosis.ts';
import { writeOutput } from './text-output.ts';
import type { ScenarioOutcome } from '../json/trace-json.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';

export interface ScenarioFlags {
  scenario?: string;
  incident?: string;
  force?: boolean;
}

interface ScenarioRequest {
  readonly file: string;
  readonly incident: number | 'worst';
}

/** Returns undefined if no scenario is requested. Throws {@link UsageError} for flags that cannot work. */
export function readScenarioFlags(
  { scenario: file, incident, force }: ScenarioFlags,
  inputs: readonly string[],
): ScenarioRequest | undefined {
  if (file === undefined) {
    if (incident === undefined && force === undefined) return undefined;
    throw new UsageError('--incident and --force apply only to --scenario. Add --scenario FILE.');
  }
  if (!/\.ya?ml$/i.test(file))
    throw new UsageError(`--scenario ${file}: name the file to write, with the extension .yaml.`);
  assertReplaceable({ file, inputs, force });
  return {
    file,
    incident: incident === undefined ? 'worst' : parseIntegerFlag('--incident', incident, 1, 1_000_000),
  };
}

/** Writes the file, unless there is no scenario. Throws {@link UsageError} if the chosen incident is not listed. */
export function writeScenario(
  { file, incident }: ScenarioRequest,
  { incidents, incidentCount }: IncidentSummary,
  reproduction: Reproduction | undefined,
): ScenarioOutcome {
  if (reproduction === undefined) {
    if (incident === 'worst') return { file: null, incident: null, reason: 'The input shows no incident.' };
    const listed = incidents.length < incidentCount ? `, of which --json lists ${incidents.length}` : '';
    throw new UsageError(
      `--incident ${incident}: the diagnosis has ${pluralize(incidentCount, 'incident')}${listed}. Choose a listed number, or omit --incident.`,
    );
  }
  if ('reason' in reproduction) return { file: null, ...reproduction };
  const { text, ...described } = reproduction;
  writeOutput('--scenario', file, text);
  return { file, ...described };
}

export function formatScenarioOutcome(outcome: ScenarioOutcome): string {
  if (outcome.file === null) {
    const about = outcome.incident === null ? '' : ` for incident ${outcome.incident}`;
    return wrapText(`No scenario was written${about}. ${outcome.reason}`).join('\n');
  }
  const { file, incident, model, assumptions } = outcome;
  const list = (sentences: readonly string[]): string[] =>
    sentences.flatMap((one) => wrapText(one, 4).map((line, at) => `${at === 0 ? '  - ' : '    '}${line}`));
  return [
    ...wrapText(`Wrote ${file}, a scenario for incident ${incident}.`),
    ...list(model),
    'It assumes:',
    ...list(assumptions),
  ].join('\n');
}

export function listScenarioHints({ file, incident }: ScenarioOutcome): string[] {
  if (file === null) return [];
  return [
    'To run it once:',
    `  ${formatCliCommand(`run ${quoteForShell(file)} --engine simulation --seed 1`)}`,
    'To find out which setting would have helped, use the logs. In this file, assumptions count as facts:',
    `  ${formatCliCommand(`what-if LOGS --incident ${incident}`)}`,
  ];
}
