import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { BASIC_PAXOS_BUGS } from '../../../../src-main/consensus/basic-paxos/planted-bugs.ts';
import { BUG_DESCRIPTIONS } from '../../../../src-main/lab/content/bug-descriptions.ts';
import { listIncidentEntries } from '../../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { getResourceFolder } from '../../../../src-main/runtime/resources.ts';
import {
  resolveClusterSetup,
  listApplicableProtocols,
} from '../../../../src-main/scenarios/cluster-setup.ts';
import { appliesToProtocol } from '../../../../src-main/scenarios/language/expectation.ts';
import {
  listPlantedBugScenarios,
  loadBuiltInScenario,
  listBuiltInScenarios,
} from '../../../../src-main/scenarios/scenario.ts';
import { replacePlantedBug } from '../../../../src-main/scenarios/with-bug.ts';
import { PLANTED_BUGS } from '../../../../src-main/node/planted-bugs.ts';

describe('Every planted bug', () => {
  it('has a scenario of the same name that plants it and names the rule that detects it', () => {
    const own = BASIC_PAXOS_BUGS.map((bug) => `bugs/basic-paxos-${bug}`);
    expect(listPlantedBugScenarios().map(({ name }) => name)).toEqual(
      [...PLANTED_BUGS.map((bug) => `bugs/${bug}`), ...own].sort(),
    );
    for (const { name, scenario, text } of listPlantedBugScenarios()) {
      expect(`bugs/${scenario.bug}`).toBe(name.replace('basic-paxos-', ''));
      for (const protocol of listApplicableProtocols(scenario)) {
        const expected = scenario.expect.filter((expectation) => appliesToProtocol(expectation, protocol));
        expect(expected.map(({ finding }) => finding?.length)).toEqual([1]);
      }
      expect(text.split('\n')[0]).toBe('# yaml-language-server: $schema=../../schemas/scenario.schema.json');
    }
  });

  it('has a scenario that runs with every protocol that can have the bug', () => {
    for (const { scenario } of listPlantedBugScenarios())
      for (const protocol of listApplicableProtocols(scenario))
        expect(resolveClusterSetup(scenario, { protocol }).protocol).toBe(protocol);
    expect(listApplicableProtocols(loadBuiltInScenario('bugs/stale-read').scenario)).toEqual([
      'raft',
      'paxos',
    ]);
    expect(listApplicableProtocols(loadBuiltInScenario('bugs/ballot-reused').scenario)).toEqual(['paxos']);
    const { scenario } = loadBuiltInScenario('bugs/ballot-reused', 'basic-paxos');
    expect(listApplicableProtocols(scenario)).toEqual(['basic-paxos']);
  });

  it('has a section in the manual that names the rule', () => {
    const page = readFileSync(path.join(getResourceFolder(), 'docs/planted-bugs.md'), 'utf8');
    const chapters = new Map(page.split(/^#+ /m).map((text) => [text.split('\n')[0], text]));
    for (const { scenario } of listPlantedBugScenarios())
      for (const rule of scenario.expect.flatMap(({ finding }) => finding ?? []))
        expect(chapters.get(scenario.bug)).toContain(`\`${rule}\``);
  });

  it('is found by name, but is not listed among the regular scenarios', () => {
    expect(loadBuiltInScenario('bugs/stale-read').scenario.bug).toBe('stale-read');
    expect(listBuiltInScenarios().filter(({ scenario }) => scenario.bug !== undefined)).toEqual([]);
    expect(() => loadBuiltInScenario('bugs/gremlin')).toThrow(/lists the built-in scenarios/);
  });
});

describe('A scenario with a planted bug', () => {
  const { scenario } = loadBuiltInScenario('bugs/stale-read');

  it('runs the same steps without the bug, and then expects no finding', () => {
    const sound = replacePlantedBug(scenario, 'none');
    expect(sound.bug).toBeUndefined();
    expect(sound.steps).toBe(scenario.steps);
    expect(sound.expect).toEqual([{ noFinding: true }]);
  });

  it('can be run with another bug, as can any other scenario', () => {
    expect(replacePlantedBug(scenario, 'commit-old-term')).toEqual({ ...scenario, bug: 'commit-old-term' });
    const everyday = loadBuiltInScenario('lost-reply').scenario;
    expect(replacePlantedBug(everyday, 'retry-applies-twice')).toEqual({
      ...everyday,
      bug: 'retry-applies-twice',
    });
    expect(replacePlantedBug(everyday, 'none')).toBe(everyday);
    expect(replacePlantedBug(scenario, undefined)).toBe(scenario);
  });
});

it('links to a source wherever a bug or an incident is attributed to a real system', () => {
  expect(Object.values(BUG_DESCRIPTIONS).filter(({ seen }) => seen && !seen.includes('](https://'))).toEqual(
    [],
  );
  expect(listIncidentEntries().filter(({ sources }) => !sources.some(({ url }) => url))).toEqual([]);
});
