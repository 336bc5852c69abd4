/** The allowed values of each Raft option. */
import { LOG_OPTION_FORMS, ON_OFF, whole } from '../log-options.ts';
import type { OptionForm } from '../option-form.ts';
import type { RaftOptions } from './options.ts';

export const RAFT_OPTION_FORMS: Readonly<Record<keyof RaftOptions, OptionForm>> = {
  ...LOG_OPTION_FORMS,
  termStartNoOp: ON_OFF,
  preVote: ON_OFF,
  priorities: {
    kind: 'by-node',
    of: whole('a whole number', -1_000, 1_000),
    example: 'priorities by node, such as { n1: 2 }',
  },
  stepDownOnRemoval: ON_OFF,
  conflictHints: ON_OFF,
};
