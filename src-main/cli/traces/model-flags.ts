/** The flags that select the model for checking a history. */
import type { ModelOptions } from '../../checks/histories/interpret.ts';
import { parseValue } from '../../checks/histories/values.ts';
import { AUTO_MODEL } from '../definitions/constants.ts';

export interface ModelFlags {
  readonly model: string;
  readonly initial?: string | undefined;
}

export function readModelFlags({ model, initial }: ModelFlags): ModelOptions {
  return {
    ...(model === AUTO_MODEL ? {} : { model }),
    ...(initial === undefined ? {} : { initial: parseValue(initial) }),
  };
}
