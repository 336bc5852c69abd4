/** Generates the examples and the parameters of each fault, from its description and its schemas. */
import { z } from 'zod';
import { FAULT_SCHEMAS } from '../../../src-main/scenarios/language/faults.ts';
import { FAILPOINT_DESCRIPTIONS } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import { delayDistributionSchema, faultSchema } from '../../../src-main/trace/model/faults/fault-schema.ts';
import {
  FAULT_CATALOGUE,
  type FaultCatalogueEntry,
} from '../../../src-main/trace/wording/faults/catalogue.ts';
import { code, formatNumber, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

type Form = z.core.JSONSchema.BaseSchema;

/** Fields that identify a fault or its targets, and are not listed as parameters. */
const TARGETS: ReadonlySet<string> = new Set(['type', 'kind', 'node', 'links', 'on']);
const CHOICES_MAX = 8;

/** Lists the parameters as a trace stores them, grouping those that accept the same values. */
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
  if (form.oneOf !== undefined) return 'a distribution';
  if (form.type === 'array')
    return (form.items as Form).type === 'object'
      ? `up to ${form.maxItems}, each with ${Object.keys((form.items as Form).properties ?? {})
          .map(code)
          .join(' and ')}`
      : 'types';
  if (form.enum !== undefined)
    return form.enum.length > CHOICES_MAX
      ? '[a crash point](faults.md#where-a-node-can-die)'
      : form.enum.map((choice) => code(String(choice))).join(', ');
  const { minimum = 0, exclusiveMinimum, maximum = Infinity } = form;
  if (exclusiveMinimum === 0) return `up to ${formatNumber(maximum)}`;
  const from =
    typeof exclusiveMinimum === 'number' ? `above ${formatNumber(exclusiveMinimum)}` : formatNumber(minimum);
  return `${from} to ${formatNumber(maximum)}`;
}

/** Returns the form of a step that has a target and parameters, if there is one. */
function findMapping(schema: z.core.$ZodType): z.ZodObject | undefined {
  if (schema instanceof z.ZodPipe) return findMapping(schema.in);
  if (schema instanceof z.ZodUnion) return schema.options.map(findMapping).find(Boolean);
  return schema instanceof z.ZodObject && ('node' in schema.shape || 'on' in schema.shape)
    ? schema
    : undefined;
}

/** A JSON schema shows these fields only as text, so each is recognised by the first sample that it accepts. */
const KINDS: readonly (readonly [sample: unknown, description: string])[] = [
  [{ exponential: { mean: '1s' } }, 'a duration or [a distribution](#delay-distributions)'],
  ['-1s', 'a duration, which may be negative'],
  ['1s', 'a duration'],
  ['10%', '0% to 100%'],
  ['AppendEntries', 'message types'],
];

/** Lists the parameters as a step spells them. */
function stepParametersOf(schema: z.ZodType): string {
  const needsOnlyNode = schema.safeParse('n1').success;
  return Object.entries<z.ZodType>(findMapping(schema)?.shape ?? {})
    .filter(([field]) => !TARGETS.has(field))
    .map(([field, value]) => {
      const kind = KINDS.find(([sample]) => value.safeParse(sample).success)?.[1];
      const isOptional = needsOnlyNode || value.safeParse(undefined).success;
      return `${code(field)} (${kind ?? valuesOf(z.toJSONSchema(value))}${isOptional ? '; optional' : ''})`;
    })
    .join(', ');
}

function usageOf({ keywords, examples, fullTitle }: FaultCatalogueEntry): string {
  const parameters = stepParametersOf(FAULT_SCHEMAS[keywords[0]]);
  return [
    ['```yaml', ...examples.map((step) => `- ${step}`), '```'].join('\n'),
    `${parameters && `Parameters: ${parameters}. `}In the window: _${fullTitle}_.`,
  ].join('\n\n');
}

function storedFaults(): string {
  const rows = faultSchema.options.map((option) => [code(option.shape.type.value), parametersOf(option)]);
  return table(
    ['type', 'parameters'],
    rows.filter(([, parameters]) => parameters !== ''),
  );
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
    FAULT_CATALOGUE.map((entry): [string, TableMaker] => [`fault-${entry.type}`, () => usageOf(entry)]),
  ),
  'death-points': () =>
    table(
      ['point', 'state at that point'],
      Object.entries(FAILPOINT_DESCRIPTIONS).map(([point, text]) => [code(point), text]),
    ),
  distributions,
  'stored-faults': storedFaults,
};
