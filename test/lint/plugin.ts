/** The project's own lint rules, as a plugin for oxlint and ESLint. */
import { countedQuorums } from './counted-quorums.ts';
import { BARE_RENAME_OR_DELETE, DISABLED_TEST, forbid, LITERAL_SPREAD } from './forbidden-syntax.ts';
import { layering } from './layering.ts';
import { polledReads } from './polled-reads.ts';
import { typedCommands } from './typed-commands.ts';

export default {
  meta: { name: 'quorum' },
  rules: {
    layering,
    'counted-quorums': countedQuorums,
    'typed-commands': typedCommands,
    'polled-reads': polledReads,
    'no-literal-spread': forbid(LITERAL_SPREAD),
    'no-bare-rename-or-delete': forbid(BARE_RENAME_OR_DELETE),
    'no-disabled-tests': forbid(DISABLED_TEST),
  },
};
