import { describe, expect, it } from 'vitest';
import { listWhyScenarioNames } from '../../../../src-main/scenarios/incidents/why-entry.ts';
import { listWhyEntries } from '../../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { loadBuiltInScenario } from '../../../../src-main/scenarios/scenario.ts';

const entries = listWhyEntries();
const names = entries.map(({ name }) => name);

it('has questions about both protocols, each with a title and a place of its own', () => {
  const count = (topic) => entries.filter((entry) => entry.topic === topic).length;
  expect(Math.min(count('raft'), count('paxos'))).toBeGreaterThanOrEqual(12);
  expect(new Set(entries.map(({ title }) => title)).size).toBe(entries.length);
  expect(new Set(entries.map(({ topic, order }) => `${topic} ${order}`)).size).toBe(entries.length);
});

it('lists the questions in groups that are short enough to browse', () => {
  for (const [name, { length }] of Map.groupBy(entries, ({ topic, group }) => `${topic}: ${group}`)) {
    expect(length, name).toBeGreaterThanOrEqual(2);
    expect(length, name).toBeLessThanOrEqual(8);
  }
});

describe.for(entries)('$name', (entry) => {
  it('answers in two or three sentences, and names a section and related questions', () => {
    // A "Yes." or "No." does not count.
    const { length } = entry.answer.replace(/^(Yes|No)\. /, '').split(/(?<=[.?]) (?=[A-Z])/);
    expect([2, 3]).toContain(length);
    expect(entry.sources[0]?.title).toMatch(/§\d/);
    expect(names).toEqual(expect.arrayContaining(entry.related.map((name) => `why/${name}`)));
    expect(entry.related.map((name) => `why/${name}`)).not.toContain(entry.name);
  });

  it('has runs with the same steps, which both engines can run, and which end with a note', () => {
    const [first, ...others] = listWhyScenarioNames(entry).map((name) => {
      const { steps, engines } = loadBuiltInScenario(name).scenario;
      expect(engines).toEqual(['process', 'simulation']);
      expect(steps.at(-1)).toMatchObject({ end: 'run', caption: expect.any(String) });
      return steps.map((step) => ({ ...step, caption: undefined }));
    });
    for (const steps of others) expect(steps).toEqual(first);
  });
});
