import { expect, it } from 'vitest';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { Conversation } from './conversation.ts';
import { NUMBERINGS, renumber } from './dialects.ts';
import { runRandomRaft } from './random-raft.ts';

/** The numbering is inferred at the start of a run; a large number of short runs therefore tests it best. */
it.each(NUMBERINGS)(
  'a correct Raft that numbers its indexes as %j, %j and %j is not accused',
  (...numbering) => {
    for (let seed = 1; seed <= 800; seed++) {
      const size = seed % 2 === 0 ? 3 : 5;
      const run = new Conversation(renumber(...numbering), size);
      runRandomRaft(run, size, createSeededRandom(seed), 2_000);
      expect(run.findings, `seed ${seed}`).toEqual([]);
    }
  },
);
