/**
 * Generates the section for each fault and its parameters, from the schemas and the window's catalogue.
 */
import { parse } from 'yaml';
import { z } from 'zod';
import { FAULT_SCHEMAS } from '../../../src-main/scenarios/language/faults.ts';
import { listFaultsInStep, stepSchema } from '../../../src-main/scenarios/language/step.ts';
import { FAULT_EXAMPLES } from './reference/step-docs.ts';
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

type StepName = keyof typeof FAULT_EXAMPLES;

function stepNameOf(type: FaultType): StepName {
  return type.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()) as StepName;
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
function stepParametersOf(name: StepName): string {
  const schema = FAULT_SCHEMAS[name];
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

function sectionOf(type: FaultType): string {
  const examples = Object.values(FAULT_EXAMPLES)
    .flat()
    .filter((example) => listFaultsInStep(stepSchema.parse(parse(example)))[0]?.type === type);
  const entry = findFaultCatalogueEntry(type);
  const parameters = stepParametersOf(stepNameOf(type));
  const usage = [
    parameters && `Parameters: ${parameters}.`,
    entry && `In the window: _${getFullFaultTitle(entry)}_.`,
  ];
  const { does, promised } = FAULT_DOCS[type];
  return [
    `**Effect.** ${does}`,
    ['```yaml', ...examples.map((example) => `- ${example}`), '```'].join('\n'),
    usage.filter(Boolean).join(' '),
    `**Guarantee.** ${promised}`,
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
    faultSchema.options.map((option): [string, TableMaker] => {
      const type = option.shape.type.value;
      return [`fault-${type}`, () => sectionOf(type)];
    }),
  ),
  'death-points': () =>
    table(
      ['point', 'state at that point'],
      Object.entries(FAILPOINT_DESCRIPTIONS).map(([point, text]) => [code(point), text]),
    ),
  distributions,
  'stored-faults': storedFaults,
};
