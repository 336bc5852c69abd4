/** Loads the JSON Schemas of the lab's files, and looks up what they allow at a path. */
import type { DocumentKind } from '../../../../src-main/api/index.ts';
import type { FieldPath } from './caret-place.ts';

/** The keywords that completion uses. */
export interface JsonSchema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, JsonSchema>>;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly allOf?: readonly JsonSchema[];
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly propertyNames?: JsonSchema;
  readonly items?: JsonSchema;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly examples?: readonly unknown[];
  readonly pattern?: string;
}

const FILES: Record<DocumentKind, () => Promise<{ default: string }>> = {
  scenario: () => import('../../../../resources/schemas/scenario.schema.json?raw'),
  exercise: () => import('../../../../resources/schemas/exercise.schema.json?raw'),
  experiment: () => import('../../../../resources/schemas/experiment.schema.json?raw'),
};

export async function loadSchema(kind: DocumentKind): Promise<JsonSchema> {
  const schema = JSON.parse((await FILES[kind]()).default) as JsonSchema;
  if (kind !== 'experiment') return schema;
  // An experiment's schema allows any mapping as its scenario, because any value can be a placeholder.
  const scenario = await loadSchema('scenario');
  const { properties } = schema;
  return {
    $defs: scenario.$defs ?? {},
    properties: {
      ...properties,
      scenario: { anyOf: [properties?.['scenario'] ?? {}, scenario] },
      with: scenario,
    },
  };
}

/** Returns every form that the value at `path` can have. */
export function listFormsAt(root: JsonSchema, path: FieldPath): JsonSchema[] {
  const expand = (schema: JsonSchema | boolean | undefined): JsonSchema[] => {
    if (typeof schema !== 'object') return [];
    const { $ref = '', anyOf = [], oneOf = [], allOf = [] } = schema;
    return [
      schema,
      ...[root.$defs?.[$ref.replace('#/$defs/', '')], ...anyOf, ...oneOf, ...allOf].flatMap(expand),
    ];
  };
  return path.reduce(
    (forms, part) =>
      forms.flatMap(({ items, properties, additionalProperties }) =>
        expand(typeof part === 'number' ? items : (properties?.[part] ?? additionalProperties)),
      ),
    expand(root),
  );
}
