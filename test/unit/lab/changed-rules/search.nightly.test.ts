/** Tests the search for harm against variants whose verdicts are known. */
import { describe, expect, it } from 'vitest';
import { CHANGEABLE_RULE_NAMES } from '../../../../src-main/consensus/changed-rules/catalog.ts';
import { findRuleMistake } from '../../../../src-main/consensus/changed-rules/changed-rules.ts';
import {
  findRuleOfQuestion,
  RULE_QUESTIONS,
} from '../../../../src-main/explain/changed-rules/rule-questions.ts';
import { findHarm } from '../../../../src-main/lab/changed-rules/counterexample.ts';
import { playScenario } from '../../../../src-main/lab/changed-rules/play-scenario.ts';
import { searchForHarm } from '../../../../src-main/lab/changed-rules/search-for-harm.ts';
import { searchSchedules } from '../../../../src-main/lab/changed-rules/search-schedules.ts';
import { searchShippedScenarios } from '../../../../src-main/lab/changed-rules/search-shipped.ts';
import { addEndStates } from '../../../../src-main/lab/changed-rules/add-end-states.ts';
import { presentHarm } from '../../../../src-main/lab/changed-rules/present-harm.ts';
import { createScratchFolder } from '../../../../src-main/runtime/scratch.ts';
import { listWhyEntries } from '../../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { loadBuiltInScenario, parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { runSchedule } from '../../../../src-main/simulation/run.ts';
import { parseSchedule } from '../../../../src-main/simulation/schedule/read.ts';
import { readVariants } from '../../../rules/variants.ts';

const TIMEOUT_MS = 240_000;
const variants = readVariants('tuning');
const playFile = async ({ file }) => findHarm(await playScenario(parseScenario('file', file.text)));
const ignore = () => undefined;

describe('the search for harm', { timeout: TIMEOUT_MS }, () => {
  it.each(variants.filter(({ isSafe }) => !isSafe))('breaks $label', async ({ protocol, rules }) => {
    const { harm } = await searchForHarm({ protocol, rules });
    expect(await playFile(harm.changed)).toBeDefined();
    expect(await playFile(harm.standard)).toBeUndefined();
    const isTimed = 'timeout' in rules;
    expect(harm.changed.steps.filter(({ difference }) => difference !== undefined)).toHaveLength(
      isTimed ? 0 : 1,
    );
    expect(harm.messages <= 25).toBe(!isTimed);
    expect(harm.changed.steps.map(({ text }) => text).join(' ')).not.toMatch(/undefined|From here on/);
  });

  it.each(variants.filter(({ isSafe }) => isSafe))('does not accuse $label', async ({ protocol, rules }) => {
    const { harm, tried } = await searchForHarm({ protocol, rules, schedules: 15 });
    expect(harm).toBeNull();
    expect(tried.schedules).toBeGreaterThanOrEqual(15);
  });

  it('reports a harm that needs a membership change as a remark, with a scenario that repeats it', async () => {
    const { harm, membershipHarm } = await searchForHarm({
      ...variants.find(({ rules }) => 'copiesNeeded' in rules && 'votesNeeded' in rules),
      schedules: 1,
    });
    expect(harm).toBeNull();
    expect(membershipHarm.changed.file.text).toContain('demote: n');
    expect([await playFile(membershipHarm.changed), await playFile(membershipHarm.standard)]).toEqual([
      expect.any(String),
      undefined,
    ]);
  });

  it('finds Figure 8 in the shipped scenarios too, and tells it', async () => {
    const request = { protocol: 'raft', rules: { commit: 'true' } };
    const harm = presentHarm(request, await searchShippedScenarios(request, ignore));
    expect(harm.changed.steps.flatMap(({ difference }) => difference ?? [])).toEqual([
      expect.stringMatching(/^Your rule commits it, and the standard rule waits for an entry of term \d\.$/),
    ]);
    expect([await playFile(harm.changed), await playFile(harm.standard)]).toEqual([
      expect.any(String),
      undefined,
    ]);
  });

  it('continues past assertions to the harm in random schedules, and shows its tables', async () => {
    const request = { protocol: 'raft', rules: { vote: 'true' } };
    const found = await searchSchedules(
      request,
      { membership: 'fixed', eventsMax: 2e6, onAssertion: ignore },
      ignore,
    );
    const { folder, remove } = createScratchFolder('rules');
    const harm = await addEndStates(presentHarm(request, found), folder).finally(remove);
    expect(['lost-write', 'two-values', 'stale-read']).toContain(harm.kind);
    expect(harm.changed.steps.length).toBeLessThanOrEqual(9);
    const [changed, standard] = [harm.changed, harm.standard].map(
      ({ file }) => runSchedule(parseSchedule(file.text)).finding,
    );
    expect([changed, standard]).toEqual([expect.any(Object), undefined]);
    expect(harm.changed.end.nodes.length).toBeGreaterThan(1);
  });

  it('finds the stale read of a lease that a short timeout undercuts', async () => {
    const request = {
      protocol: 'raft',
      rules: { timeout: '80 + 20 * random' },
      options: { reads: 'lease', checkQuorum: true },
      // This harm is rare, so the search starts near a schedule that has it.
      seed: 260,
    };
    const found = await searchSchedules(
      request,
      { membership: 'fixed', eventsMax: 6e6, onAssertion: ignore },
      ignore,
    );
    expect(presentHarm(request, found)).toMatchObject({
      kind: 'stale-read',
      needs: expect.stringContaining('lease reads'),
    });
  });

  it('can be cancelled', async () => {
    const cancel = new AbortController();
    const searching = searchForHarm(
      { protocol: 'raft', rules: {} },
      { signal: cancel.signal, onProgress: () => cancel.abort() },
    );
    await expect(searching).rejects.toThrow(/abort/);
  });
});

describe('the questions about rules', { timeout: TIMEOUT_MS }, () => {
  it('have valid ideas, and link to questions of Why?', () => {
    const known = listWhyEntries().map(({ name }) => name);
    for (const name of CHANGEABLE_RULE_NAMES) {
      const { ideas, why } = RULE_QUESTIONS[name];
      expect(ideas.map(({ expression }) => findRuleMistake(name, expression)).filter(Boolean)).toEqual([]);
      expect(known).toEqual(
        expect.arrayContaining([why, ...ideas.flatMap(({ bugOf = {} }) => Object.keys(bugOf))]),
      );
    }
  });

  it.each(listWhyEntries().filter(({ name }) => findRuleOfQuestion(name)))(
    'give $name a rule that does the harm of its bug',
    async (entry) => {
      const { protocol, name, expression } = findRuleOfQuestion(entry.name);
      const { scenario } = loadBuiltInScenario(entry.name);
      const cluster = {
        ...scenario.cluster,
        options: { ...scenario.cluster.options, rules: { [name]: expression } },
      };
      expect(scenario.cluster.protocol ?? 'raft').toBe(protocol);
      expect(findHarm(await playScenario({ ...scenario, bug: undefined, cluster }, 20_000))).toBeDefined();
    },
  );
});
