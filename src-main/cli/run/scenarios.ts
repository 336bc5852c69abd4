/** `quorum-lab scenarios [NAME]`: lists the built-in scenarios and the user's, or prints one. */
import { formatCliCommand } from '../../runtime/command-text.ts';
import { listUserDocuments } from '../../runtime/user-documents.ts';
import { listRunnableMetadata } from '../../scenarios/catalogue/scenario-metadata.precomputed.ts';
import { printHints, print, printJson } from '../output.ts';
import { formatTextTable } from '../table.ts';
import { removeSchemaComment } from '../../text/file-formats.ts';

/** Imported on demand, because loading the parser takes longer than listing the built-in scenarios. */
const importUserScenarios = () => import('../../scenarios/user-scenarios.ts');

export function showScenarios(name: string | undefined, { json = false }: { json?: boolean }): Promise<void> {
  return name === undefined ? listScenarios(json) : printScenario(name, json);
}

async function listScenarios(json: boolean): Promise<void> {
  const builtIn = listRunnableMetadata().map(({ name, title, description }) => ({
    name,
    title,
    description,
  }));
  const files =
    listUserDocuments('scenario').length === 0 ? [] : (await importUserScenarios()).listUserScenarios();
  const own = files.map(({ name, ...read }) =>
    'problem' in read
      ? { name, title: '(invalid file)', description: '', isOwn: true, problem: read.problem }
      : { name, title: read.scenario.title, description: read.scenario.description, isOwn: true },
  );
  const scenarios = [...builtIn, ...own];
  if (json) return printJson<'scenarios'>({ scenarios });
  print(formatTextTable([['scenario', 'title'], ...scenarios.map(({ name, title }) => [name, title])]));
  printHints([`To run one: ${formatCliCommand('run NAME')}`]);
}

async function printScenario(given: string, json: boolean): Promise<void> {
  const { loadScenarioByName } = await importUserScenarios();
  const { name, scenario, text: stored } = loadScenarioByName(given);
  const text = removeSchemaComment(stored);
  if (json)
    printJson<'scenarios NAME'>({ name, title: scenario.title, description: scenario.description, text });
  else print(text.trimEnd());
}
