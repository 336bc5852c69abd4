/** Checks that the window offers, documents and names every fault. */
import { describe, expect, it } from 'vitest';
import { FAULT_CATALOGUE, FAULT_GROUPS, faultSchema } from '../../../../src-main/api/index.ts';
import page from '../../../../resources/docs/faults.md?raw';
import {
  defaultFaultParameters,
  buildFaultFromForm,
  hasConfigurableDuration,
} from '../../../../src-renderer/features/faults/draft.ts';
import { reporting } from '../../../support/facts.ts';

const sections = new Map(
  page
    .split(/^### /m)
    .slice(1)
    .map((section) => [section.slice(0, section.indexOf('\n')), section]),
);
const types = faultSchema.options.map((option) => option.shape.type.value);

describe('the help page on faults', () => {
  it('has exactly one section for each fault, and one for retries', () => {
    expect([...sections.keys()].sort()).toEqual([...types, 'Client retry'].sort());
  });
  it.each(types)('documents the effect of %s and its guarantee', (type) => {
    const section = sections.get(type) ?? '';
    for (const part of ['**Effect.**', '**Guarantee.**'])
      expect(section.split(`\n${part} `).length, part).toBe(2);
  });
});

describe('the fault catalogue', () => {
  it('offers every fault once', () => {
    expect(FAULT_CATALOGUE.map(({ type }) => type).sort()).toEqual([...types].sort());
  });
  it('gives each fault a unique key', () => {
    expect(new Set(FAULT_CATALOGUE.map(({ key }) => key)).size).toBe(FAULT_CATALOGUE.length);
  });
  it.each(FAULT_CATALOGUE)('offers $type with valid default parameters', (entry) => {
    const targets = entry.scope === 'node' ? ['n1'] : ['n1>n2', 'n2>n1'];
    expect(buildFaultFromForm(entry, targets, defaultFaultParameters(entry))).toHaveProperty(
      'fault.type',
      entry.type,
    );
  });
  it('gives each fault a unique title', () => {
    expect(new Set(FAULT_CATALOGUE.map(({ fullTitle }) => fullTitle)).size).toBe(FAULT_CATALOGUE.length);
  });

  it('has the names that the faults have once they are injected', () => {
    // A partition of single links is offered as "Cut", because "Partition…" splits the nodes into groups.
    for (const fault of FAULT_CATALOGUE.filter(({ type }) => type !== 'partition'))
      expect(fault.fullTitle.toLowerCase().split(/[ -]/)).toEqual(
        expect.arrayContaining(fault.type === 'slow-close' ? ['close'] : fault.type.split('-')),
      );
    expect(FAULT_GROUPS.every((group) => FAULT_CATALOGUE.some((one) => one.group === group))).toBe(true);
  });
  it('reports an invalid parameter with the message from the schema', () => {
    const delay = FAULT_CATALOGUE.find(({ type }) => type === 'delay');
    if (!delay) throw new Error('no delay');
    const parameters = { delay: { kind: 'fixed', ms: -5 } };
    expect(buildFaultFromForm(delay, ['n1>n2'], parameters)).toEqual({
      flaw: reporting([], /delay.*negative/i),
      asked: { type: 'delay', links: ['n1>n2'], ...parameters },
    });
    expect(buildFaultFromForm(delay, [], defaultFaultParameters(delay))).toEqual({
      flaw: reporting([], /link/i),
    });
  });
  it('asks for a duration only if the fault has one', () => {
    const without = FAULT_CATALOGUE.filter(({ type }) => !hasConfigurableDuration(type)).map(
      ({ type }) => type,
    );
    expect(without).toContain('kill');
    expect(without).toContain('clock-step');
    expect(without).not.toContain('pause');
  });
});
