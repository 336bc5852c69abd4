/** Generates the JSON Schema for experiments, which editors use for completion and validation. */
import { z } from 'zod';
import {
  experimentFieldsSchema,
  gridValueSchema,
  type ExperimentFields,
} from '../../../src-main/experiments/trials/experiment-fields.ts';
import { listScenarioMetadata } from '../../../src-main/scenarios/scenario.ts';

/** Reference text for each field of an experiment, used by editors and the manual. */
export const EXPERIMENT_FIELD_DOCS: Readonly<
  Record<Exclude<keyof ExperimentFields, 'format' | 'version' | 'title'>, string>
> = {
  description: 'A description of the experiment.',
  scenario:
    'The scenario of each trial: the name of a built-in scenario, a file next to this one (`./my.yaml`), or an inline scenario. In the scenario, a placeholder such as `<nodes>` is replaced by the value of the grid parameter `nodes`, as written. `<timers.heartbeatMs>` is replaced by the field `heartbeatMs` of the parameter `timers`. A placeholder can also stand for a whole scenario file.',
  with: 'Fields that override those of a scenario that is loaded from another file. Nested mappings are merged field by field.',
  grid: 'The parameters to vary, each with a list of values or a mapping from names to values. Without a grid, there is one configuration.',
  trials:
    'The number of trials per configuration. On the command line, `{ atMost: 1000, medianWithin: 0.05 }` runs `atLeast` trials (30 by default), and continues until the median of the first measure is known to within 5%.',
  measures: 'The measures to collect from every trial. The first one is the primary measure.',
  names:
    'The nouns by which the results call parameters and measures, such as `{ fsync: disk sync time, leaderless: failover }`.',
  checkRules:
    'Whether every trial checks the safety rules. The default is `true`, except with many Raft groups, which need a trace of every trial for that.',
  engine: '`simulation` or `process`.',
  seed: 'The seed of the first trial. Later trials use consecutive seeds, and all configurations use the same seeds.',
  quantiles:
    'The quantiles to report, in percent. For example, 90 gives the smallest value that 90% of the trials do not exceed. Of the default quantiles, those that need more trials are left out.',
  disks:
    'With `memory`, real nodes keep their logs in memory, which suits experiments that inject their own delays. This needs `/dev/shm`, which only Linux has. On other systems the logs stay on the real disk, whose latency affects the results. In Docker, raise `--shm-size`, or a node can run out of space.',
  traces:
    'The traces to keep: `all`, `none`, or `outliers`. For each configuration, `outliers` keeps the median trial, the two slowest if they are extreme outliers, one failed trial, and the first trial with a violation.',
  onlySimulated:
    'Parameter values that apply only to the simulation. Configurations with one of them are skipped on real processes.',
  published:
    'Compares the first measure with published results. `curves` names a set of published curves, and `by` names the grid parameter whose value selects the curve for each configuration.',
  closedForm:
    'The parameters of the measured election: the number of `servers`, how many are `alive`, the latency of a vote request (`latencyMs`) and the timeout range (`timeoutMs`). The predicted split-vote rate is then shown next to the measured one.',
};

/** Overrides the JSON Schema of grid values so that editors see plain scalars. */
export function overrideGridValueSchema({
  zodSchema,
  jsonSchema,
}: {
  readonly zodSchema: unknown;
  readonly jsonSchema: z.core.JSONSchema.BaseSchema;
}): void {
  if (zodSchema !== gridValueSchema) return;
  delete jsonSchema.anyOf;
  Object.assign(jsonSchema, { type: ['string', 'number', 'boolean'] });
}

/**
 * Returns the JSON Schema for experiment files. It cannot check that the scenario produces the requested
 * measures; the parser does that.
 */
export function buildExperimentJsonSchema(): object {
  const words: Readonly<Record<string, string>> = EXPERIMENT_FIELD_DOCS;
  const schema = z.toJSONSchema(experimentFieldsSchema, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema, path }) => {
      overrideGridValueSchema({ zodSchema, jsonSchema });
      const says = path.length === 2 ? words[String(path[1])] : undefined;
      if (path.join() === 'properties,scenario')
        jsonSchema.examples = listScenarioMetadata('').map(({ name }) => name);
      if (says !== undefined) jsonSchema.description = says;
    },
  });
  return {
    ...schema,
    title: 'Quorum Lab experiment',
    description:
      'A scenario to repeat and the measures to collect. See resources/docs/experiments.md for every field.',
  };
}
