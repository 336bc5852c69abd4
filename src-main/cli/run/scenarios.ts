/** `quorum-lab scenarios [NAME]`: lists the built-in scenarios, or prints one. */
import { formatCliCommand } from '../../runtime/command-text.ts';
import { listScenarioMetadata, loadBuiltInScenario, RUNNABLE_FOLDERS } from '../../scenarios/scenario.ts';
import { print, printJson, printProgress } from '../output.ts';
import { formatTextTable } from '../table.ts';

export function showScenarios(name: string | undefined, { json = false }: { json?: boolean }): void {
  if (name === undefined) listScenarios(json);
  else printScenario(name, json);
}

function listScenarios(json: boolean): void {
  const scenarios = RUNNABLE_FOLDERS.flatMap(listScenarioMetadata).map(({ name, title, description }) => ({
    name,
    title,
    description,
  }));
  if (json) return printJson({ scenarios });
  print(formatTextTable([['scenario', 'title'], ...scenarios.map(({ name, title }) => [name, title])]));
  printProgress(`\nTo run one: ${formatCliCommand('run NAME')}`);
}

function printScenario(given: string, json: boolean): void {
  const { name, scenario, text: stored } = loadBuiltInScenario(given);
  // The relative path of the schema would be wrong in a saved copy.
  const text = stored.replace(/^# yaml-language-server:.*\n/, '');
  if (json) printJson({ name, title: scenario.title, description: scenario.description, text });
  else print(text.trimEnd());
}
