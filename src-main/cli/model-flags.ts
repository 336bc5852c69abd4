/** The flags that select the model for checking a history. */
import { Option } from 'commander';
import type { Interpretation } from '../checks/histories/interpret.ts';
import { parseValue } from '../checks/histories/values.ts';
import { MODEL_NAMES } from '../checks/model/linearizability/models/index.ts';

/** The `--model` value that asks for the model to be inferred. */
const FITTING = 'auto';

export interface ModelFlags {
  readonly model: string;
  readonly initial?: string | undefined;
}

export function modelOption(): Option {
  return new Option('--model <model>', 'the kind of object that was tested; auto infers it from the history')
    .choices([FITTING, ...MODEL_NAMES])
    .default(FITTING);
}

export const INITIAL_OPTION = [
  '--initial <value>',
  'the initial value of the object, such as 0 (default: empty)',
] as const;

export function interpretationOf({ model, initial }: ModelFlags): Interpretation {
  return {
    ...(model === FITTING ? {} : { model }),
    ...(initial === undefined ? {} : { initial: parseValue(initial) }),
  };
}
