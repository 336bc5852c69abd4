/** Generates the manual's sections on planted bugs and the scenarios that expose them. */
import { PROTOCOLS, type ProtocolId } from '../../../src-main/consensus/protocols.ts';
import { BUG_DESCRIPTIONS } from '../../../src-main/lab/content/bug-descriptions.ts';
import { PLANTED_BUGS, type PlantedBug } from '../../../src-main/node/planted-bugs.ts';
import { listApplicableProtocols } from '../../../src-main/scenarios/cluster-setup.ts';
import { listWhyEntries } from '../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { listPlantedBugScenarios, loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { listSimulatedBugs } from '../../../src-main/simulation/schedule/bias.ts';
import { getProtocolName } from '../../../src-main/trace/model/protocols/protocols.ts';
import { code, formatList, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

/**
 * Lists the rules that the bug's scenario expects to be violated, each with its protocol if the scenario
 * names one.
 */
function rulesOf(bug: PlantedBug): string {
  const rules = loadBuiltInScenario(`bugs/${bug}`).scenario.expect.flatMap(({ finding = [], under }) =>
    finding.map((rule) => (under === undefined ? code(rule) : `${code(rule)} (${getProtocolName(under)})`)),
  );
  return rules.join(', ');
}

function overview(): string {
  const shipped = listPlantedBugScenarios().map(({ scenario }) => scenario);
  const protocols = Object.keys(PROTOCOLS) as ProtocolId[];
  const rows = PLANTED_BUGS.toSorted().map((bug) => {
    // Some bugs have an additional scenario that is specific to one protocol.
    const scenarios = shipped.filter((scenario) => scenario.bug === bug);
    const played = protocols.filter((id) =>
      scenarios.some((one) => listApplicableProtocols(one).includes(id)),
    );
    const drawn = protocols.filter((id) => listSimulatedBugs(id).some((one) => one === bug));
    const where = scenarios.every(({ engines }) => !engines.includes('simulation')) ? ', on real disks' : '';
    return [
      `[${bug}](#${bug})`,
      `${played.map(getProtocolName).join(', ')}${where}`,
      drawn.map(getProtocolName).join(', '),
    ];
  });
  return table(['bug', 'protocols of its scenario', 'protocols in random schedules'], rows);
}

/**
 * Matches the last sentence of a scenario's description, which sets the reader a task. It is left out,
 * because this manual page gives the answer.
 */
const QUESTION = / Look (?:at|for) [^.]*\.$/;

/** Returns links to the questions whose run without the rule has this bug. */
function listQuestionLinks(bug: PlantedBug): string[] {
  return listWhyEntries()
    .filter(({ name }) => loadBuiltInScenario(name).scenario.bug === bug)
    .map(({ name, title }) => `[${title}](../scenarios/${name}.yaml)`);
}

function sectionOf(bug: PlantedBug): string {
  const { mistake, seen, alsoBreaks = [] } = BUG_DESCRIPTIONS[bug];
  const { scenario } = loadBuiltInScenario(`bugs/${bug}`);
  const also =
    alsoBreaks.length === 0 ? '' : ` Random schedules also violate ${formatList(alsoBreaks.map(code))}.`;
  const links = listQuestionLinks(bug);
  return [
    `**Bug.** ${[mistake, seen].filter(Boolean).join(' ')}`,
    links.length > 0
      ? `**Watch it.** ${links.join(' ')}`
      : `**Scenario.** _${scenario.title}._ ${scenario.description.replace(QUESTION, '')}`,
    `**Violated rule.** ${rulesOf(bug)}.${also}`,
  ].join('\n\n');
}

export const bugTables: Readonly<Record<string, TableMaker>> = {
  'planted-bugs': overview,
  ...Object.fromEntries(
    PLANTED_BUGS.map((bug): [string, TableMaker] => [`bug-${bug}`, () => sectionOf(bug)]),
  ),
};
