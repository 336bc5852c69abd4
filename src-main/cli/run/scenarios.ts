/** `quorum-lab scenarios [NAME]`: lists the built-in scenarios and the user's, or prints one. */
import { formatCliCommand } from '../../runtime/command-text.ts';
import { listScenarioMetadata, RUNNABLE_FOLDERS } from '../../scenarios/scenario.ts';
import { printHints, print, printJson } from '../output.ts';
import { formatTextTable } from '../table.ts';
import { listUserScenarios, loadScenarioByName } from '../../scenarios/user-scenarios.ts';
import { removeSchemaComment } from '../../text/file-formats.ts';

export function showScenarios(name: string | undefined, { json = false }: { json?: boolean }): void {
  if (name === undefined) listScenarios(json);
  else printScenario(name, json);
}

function listScenarios(json: boolean): void {
  const builtIn = RUNNABLE_FOLDERS.flatMap(listScenarioMetadata).map(({ name, title, description }) => ({
    name,
    title,
    description,
  }));
  const own = listUserScenarios().map(({ name, ...read }) =>
    'problem' in read
      ? { name, title: '(invalid file)', description: '', isOwn: true, problem: read.problem }
      : { name, title: read.scenario.title, description: read.scenario.description, isOwn: true },
  );
  const scenarios = [...builtIn, ...own];
  if (json) return printJson<'scenarios'>({ scenarios });
  print(formatTextTable([['scenario', 'title'], ...scenarios.map(({ name, title }) => [name, title])]));
  printHints([`To run one: ${formatCliCommand('run NAME')}`]);
}

function printScenario(given: string, json: boolean): void {
  const { name, scenario, text: stored } = loadScenarioByName(given);
  const text = removeSchemaComment(stored);
  if (json)
    printJson<'scenarios NAME'>({ name, title: scenario.title, description: scenario.description, text });
  else print(text.trimEnd());
}
