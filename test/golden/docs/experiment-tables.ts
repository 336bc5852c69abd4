/** Generates the list of built-in experiments, and the tables of the fields of experiment and claim files. */
import { METRIC_FIELD_DOCS } from '../json-schemas/claims.ts';
import { experimentFieldsSchema } from '../../../src-main/experiments/trials/experiment-fields.ts';
import {
  getBuiltInExperimentPath,
  getMaxTrialCount,
  listBuiltInExperiments,
  readExperiment,
} from '../../../src-main/experiments/trials/experiment.ts';
import { EXPERIMENT_FIELD_DOCS } from '../json-schemas/experiment.ts';
import { code, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

/** A minimal experiment file. Parsing it yields the defaults of all other fields. */
const LEAST = {
  format: 'quorum-lab/experiment',
  version: 1,
  title: 'An experiment',
  scenario: 'leader-crash',
  measures: ['election'],
};

function fields(): string {
  const read: Readonly<Record<string, unknown>> = experimentFieldsSchema.parse(LEAST);
  const rows = Object.entries(EXPERIMENT_FIELD_DOCS).map(([name, says]) => [
    code(name),
    Object.hasOwn(LEAST, name) ? '' : defaultText(read[name]),
    says,
  ]);
  return table(['field', 'default', 'meaning'], rows);
}

function defaultText(value: unknown): string {
  if (Array.isArray(value)) return value.join(', ');
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

function builtInExperiments(): string {
  const rows = listBuiltInExperiments().map((name) => {
    const { experiment } = readExperiment(getBuiltInExperimentPath(name));
    const [firstSentence = ''] = (experiment.description ?? '').split(/(?<=\.) /);
    return [
      code(name),
      firstSentence,
      String(experiment.points.length),
      getMaxTrialCount(experiment).toLocaleString('en-US'),
    ];
  });
  return table(['name', 'what it does', 'configurations', 'trials of each'], rows);
}

export const experimentTables: Readonly<Record<string, TableMaker>> = {
  experiments: builtInExperiments,
  'experiment-fields': fields,
  // This table is in a source folder, so its links need the path to the manual.
  'claim-figures': () =>
    table(
      ['field of a metric', 'meaning'],
      Object.entries(METRIC_FIELD_DOCS).map(([name, says]) => [
        code(name),
        says.replace('](', '](../../../resources/docs/'),
      ]),
    ),
};
