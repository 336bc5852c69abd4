/** Generates the JSON Schema for experiments, which editors use for completion and validation. */
import { z } from 'zod';
import { experimentFields, gridLabel, type ExperimentFields } from './experiment-fields.ts';

/** Reference text for each field of an experiment, used by editors and the manual. */
export const EXPERIMENT_WORDS: Readonly<
  Record<Exclude<keyof ExperimentFields, 'format' | 'version' | 'title'>, string>
> = {
  description: 'What it is about, for people.',
  scenario:
    'What happens in a trial: the name of a shipped scenario, a file beside this one (`./my.yaml`), or the scenario itself; `<nodes>` stands for the value of a parameter of the grid, as it was typed, `<timers.heartbeatMs>` for a field of it.',
  with: 'Laid over the scenario, record by record, where that stands in a file of its own.',
  grid: 'Parameters by name, each a list of values or a record that names them. One point without it.',
  trials:
    'At each point. `{ atMost: 1000, medianWithin: 0.05 }` goes on until the median of the first measure is known to within 5 %.',
  measures: 'What every trial is asked for; the first one is what the experiment is about.',
  engine: '`simulation` or `process`.',
  seed: 'Trial n goes by this seed plus n - 1, at every point.',
  quantiles: 'In per cent. A quantile is the smallest value that so many do not exceed.',
  disks:
    'On processes: `memory` keeps the logs of the nodes in memory, for experiments that inject how long things take. It needs `/dev/shm`, which only Linux has; elsewhere the logs lie on the real disk, and its time is in the figures.',
  traces:
    'Which are kept: `all`, `none`, or `outliers`: of each point the one at the median, the slowest two if they are far out, and one that failed.',
  onlySimulated: 'Values by parameter: points that have one are left out on processes.',
  published: 'Curves to compare the first measure with, and the parameter whose values name them.',
  closedForm:
    'The election that is measured: its servers, how many are `alive`, how long a request is under way (`latencyMs`), and from which `timeoutMs` are drawn. The share of split votes to be expected then stands beside the counted one.',
  rows: 'What the list of points is called in the JSON output.',
};

/** Overrides the JSON Schema of grid values so that editors see plain scalars. */
export function sayLabels({
  zodSchema,
  jsonSchema,
}: {
  readonly zodSchema: unknown;
  readonly jsonSchema: z.core.JSONSchema.BaseSchema;
}): void {
  if (zodSchema !== gridLabel) return;
  delete jsonSchema.anyOf;
  Object.assign(jsonSchema, { type: ['string', 'number', 'boolean'] });
}

/**
 * Returns the JSON Schema for experiment files. Only the parser can check whether the scenario produces the
 * measures.
 */
export function experimentJsonSchema(): object {
  const words: Readonly<Record<string, string>> = EXPERIMENT_WORDS;
  const schema = z.toJSONSchema(experimentFields, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema, path }) => {
      sayLabels({ zodSchema, jsonSchema });
      const says = path.length === 2 ? words[String(path[1])] : undefined;
      if (says !== undefined) jsonSchema.description = says;
    },
  });
  return {
    ...schema,
    title: 'An experiment of Quorum Lab',
    description:
      'A scenario many times over, and what is measured; resources/docs/experiments.md explains every word.',
  };
}
