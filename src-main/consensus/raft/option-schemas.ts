/** The allowed values of each Raft option. */
import { LOG_OPTION_SCHEMAS, BOOLEAN_OPTION, integerOption } from '../log-options.ts';
import type { OptionSchema } from '../option-schema.ts';
import type { RaftOptions } from './options.ts';

export const RAFT_OPTION_SCHEMAS: Readonly<Record<keyof RaftOptions, OptionSchema>> = {
  ...LOG_OPTION_SCHEMAS,
  termStartNoOp: BOOLEAN_OPTION,
  preVote: BOOLEAN_OPTION,
  priorities: {
    kind: 'by-node',
    of: integerOption('a whole number', -1_000, 1_000),
    example: 'priorities by node, such as { n1: 2 }',
  },
  stepDownOnRemoval: BOOLEAN_OPTION,
  conflictHints: BOOLEAN_OPTION,
};
