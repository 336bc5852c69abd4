/**
 * Generates the section for each fault and its parameters, from the fault schema and the window's catalogue.
 */
import { z } from 'zod';
import { FAILPOINT_DESCRIPTIONS } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import type { FaultType } from '../../../src-main/trace/model/faults/fault.ts';
import { FAULT_DOCS } from './reference/fault-docs.ts';
import { delayDistributionSchema, faultSchema } from '../../../src-main/trace/model/faults/fault-schema.ts';
import {
  findFaultCatalogueEntry,
  getFullFaultTitle,
} from '../../../src-renderer/features/faults/catalogue.ts';
import { code, formatNumber, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

type Form = z.core.JSONSchema.BaseSchema;

/** Fields that identify a fault or its targets, and are not listed as parameters. */
const TARGETS: ReadonlySet<string> = new Set(['type', 'kind', 'node', 'links']);
const CHOICES_MAX = 8;

/** Lists the parameters of a schema, grouping those that accept the same values. */
function parametersOf(schema: z.ZodType): string {
  const { properties = {}, required = [] } = z.toJSONSchema(schema, { io: 'input' });
  const names = new Map<string, string[]>();
  for (const [name, form] of Object.entries(properties)) {
    // Skip free-text fields, which are only labels.
    if (TARGETS.has(name) || typeof form !== 'object' || form.maxLength !== undefined) continue;
    const values = `${valuesOf(form)}${required.includes(name) ? '' : ', optional'}`;
    names.set(values, [...(names.get(values) ?? []), code(name)]);
  }
  return [...names].map(([values, same]) => `${same.join(', ')} (${values})`).join(', ');
}

function valuesOf(form: Form): string {
  if (form.oneOf !== undefined) return '[a delay distribution](#delay-distributions)';
  if (form.type === 'array')
    return (form.items as Form).type === 'object'
      ? `up to ${form.maxItems}, each with ${Object.keys((form.items as Form).properties ?? {})
          .map(code)
          .join(' and ')}`
      : 'types';
  if (form.enum !== undefined)
    return form.enum.length > CHOICES_MAX
      ? '[one of these](#where-a-node-can-die)'
      : form.enum.map((choice) => code(String(choice))).join(', ');
  const { minimum = 0, exclusiveMinimum, maximum = Infinity } = form;
  if (exclusiveMinimum === 0) return `up to ${formatNumber(maximum)}`;
  const from =
    typeof exclusiveMinimum === 'number' ? `above ${formatNumber(exclusiveMinimum)}` : formatNumber(minimum);
  return `${from} to ${formatNumber(maximum)}`;
}

function sectionOf(type: FaultType, schema: z.ZodType): string {
  const entry = findFaultCatalogueEntry(type);
  const inWindow = entry === undefined ? [] : [`In the window: _${getFullFaultTitle(entry)}_.`];
  const parameters = parametersOf(schema);
  const told = parameters === '' ? [] : [`Parameters: ${parameters}.`];
  const { does, promised } = FAULT_DOCS[type];
  return [`**Effect.** ${does}`, [...told, ...inWindow].join(' '), `**Guarantee.** ${promised}`].join('\n\n');
}

function distributions(): string {
  const rows = delayDistributionSchema.options.map((option) => {
    const kind = option.shape.kind.value;
    return [code(kind), parametersOf(option)];
  });
  return table(['kind', 'parameters'], rows);
}

export const faultTables: Readonly<Record<string, TableMaker>> = {
  ...Object.fromEntries(
    faultSchema.options.map((option): [string, TableMaker] => {
      const type = option.shape.type.value;
      return [`fault-${type}`, () => sectionOf(type, option)];
    }),
  ),
  'death-points': () =>
    table(
      ['point', 'state at that point'],
      Object.entries(FAILPOINT_DESCRIPTIONS).map(([point, text]) => [code(point), text]),
    ),
  distributions,
};
