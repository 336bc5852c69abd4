import { describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { deepMerge } from '../../../../src-main/scenarios/deep-merge.ts';
import {
  composeIncidentScenario,
  stringifyScenario,
} from '../../../../src-main/scenarios/incidents/compose-scenario.ts';
import type { IncidentNote, IncidentVariant } from '../../../../src-main/scenarios/incidents/entry-parts.ts';
import { findIncidentEntry } from '../../../../src-main/scenarios/incidents/incident-entry.ts';
import {
  listIncidentEntries,
  listWhyEntries,
} from '../../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { loadBuiltInScenario, parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { simulateSteps } from '../simulate-steps.ts';

describe('an entry of the gallery', () => {
  const { entry } = findIncidentEntry('incidents/stale-reads-2014')!;
  const note = (after: IncidentNote['after'], more: Partial<IncidentNote> = {}): IncidentNote => ({
    after,
    title: 'Look',
    text: 'Here.',
    highlight: [],
    view: 'cluster',
    ...more,
  });
  const compose = (changes: Partial<IncidentVariant>) =>
    parseScenario(
      'composed',
      stringifyScenario(composeIncidentScenario({ entry: { ...entry, ...changes }, isFixed: false })),
    );

  it('has the steps and the bug of the shipped scenario that it names', () => {
    const { steps, bug, group } = loadBuiltInScenario(entry.name).scenario;
    expect(steps).toMatchObject(loadBuiltInScenario('bugs/stale-read').scenario.steps);
    expect({ bug, group }).toEqual({ bug: 'stale-read', group: 'Incidents' });
    expect(loadBuiltInScenario(entry.fixedName).scenario.bug).toBeUndefined();
  });

  it('anchors a note to an inserted step, defines its aliases there, and delays the next step', () => {
    const { steps } = compose({
      edits: [{ after: { campaign: 'n1' }, insert: [{ snapshot: 'n2' }] }],
      notes: [note({ snapshot: 'n2' }, { let: { $new: 'leader' } })],
    });
    expect(steps.slice(0, 4)).toMatchObject([
      { campaign: 'n1' },
      { snapshot: 'n2' },
      { let: { $new: 'leader' }, caption: 'Look' },
      { after: { min: 1, max: 1 }, wait: { sentence: 'n1 is leader' } },
    ]);
  });

  it.each([
    [[note({ campaign: 'n3' })], 'no step has the fields {"campaign":"n3"}'],
    [[note({ put: { key: 'colour' } })], '2 steps have the fields'],
    [[note({ campaign: 'n1' }), note({ campaign: 'n1' })], 'already has a note'],
    [[note({ end: 'run' }, { let: { $new: 'leader' } })], 'cannot use "let" after the end'],
    [[note({ end: 'run' }, { title: '$new leads' })], '$new is not defined'],
  ])('is refused if a note has no single place: %#', (notes, message) => {
    expect(() => compose({ notes })).toThrow(message);
  });

  it('is suggested for a similar name', () => {
    expect(() => loadBuiltInScenario('cloudflare-2020')).toThrow('Did you mean "incidents/cloudflare-2020"?');
  });

  it('can be the scenario of an experiment, even one that may not read files', () => {
    const text = `{ format: quorum-lab/experiment, version: 1, title: Stalls, scenario: incidents/etcd-slow-disk,
      with: { cluster: { nodes: 5 } }, measures: [downtime], trials: 100 }`;
    const [point] = parseExperiment('stalls.yaml', text, null).points;
    expect(point?.scenario.cluster).toMatchObject({ nodes: 5, profile: 'etcd' });
  });
});

it('has no backtick in any incident or question, because the window shows their text as it is', () => {
  const marked = [...listIncidentEntries(), ...listWhyEntries()].filter((entry) =>
    JSON.stringify(entry).includes('`'),
  );
  expect(marked.map(({ name }) => name)).toEqual([]);
});

it('removes only the fields that an override sets to null', () => {
  expect(deepMerge({ a: { b: 1, c: null }, d: 2, e: [1] }, { a: { b: null }, e: [null] })).toEqual({
    a: { c: null },
    d: 2,
    e: [null],
  });
});

describe('a caption', () => {
  const captionsOf = async (...steps: string[]) =>
    (await simulateSteps(...steps)).events.flatMap((event) =>
      event.kind === 'operator' && 'text' in Object(event.command) ? [event.command] : [],
    );

  it('is recorded with the nodes of its aliases', async () => {
    expect(await captionsOf('let: { $old: leader }, caption: $old leads')).toEqual([
      { kind: 'say', text: 'n1 leads', aliases: { $old: 'n1' } },
    ]);
  });

  it.each([
    'if: n2 is leader, snapshot: n2',
    'expect: [{ that: n2 is leader }], within: 1s',
    'wait: n2 is leader, within: 1s',
  ])('is not recorded if its step did not succeed: %s', async (step) => {
    expect(await captionsOf(`${step}, caption: n2 leads`)).toEqual([]);
  });
});
