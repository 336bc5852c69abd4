/** What an objective waits for, one moment after the other: what somebody did, and what came about. */
import { z } from 'zod';
import { withLimits } from '../trace/model/limit-words.ts';
import {
  conditionText,
  CONDITION_EXAMPLES,
  readCondition,
  type Condition,
} from '../scenarios/language/condition.ts';
import { durationSchema } from '../scenarios/language/durations.ts';
import { boundName } from '../scenarios/language/names.ts';

/** How an operation stands that a button began. */
export type OfferStanding = 'open' | 'acknowledged' | 'failed';
export type ExerciseCondition =
  | Condition
  | { readonly kind: 'offer'; readonly offer: string; readonly standing: OfferStanding }
  /** A read that a button began was answered with this value. */
  | { readonly kind: 'offer-gives'; readonly offer: string; readonly value: string }
  /** Somebody waits for an answer. Every answer ends the stretch, so `for` says how long there was none. */
  | { readonly kind: 'unanswered' }
  /** Somebody did not vote for this node, because its log is behind. */
  | { readonly kind: 'refused-for-log'; readonly node: string }
  /** Everybody has voted in the newest term, and nobody has a majority. */
  | { readonly kind: 'split-vote' }
  /** Its process ended by itself, and said why. */
  | { readonly kind: 'refuses-to-start'; readonly node: string }
  /** Of several that an exercise has, this one was drawn. */
  | { readonly kind: 'planted'; readonly bug: string };
/** A condition with its sentence. */
export type Wanted = ExerciseCondition & { readonly sentence: string };

const STANDINGS = { 'is open': 'open', 'is acknowledged': 'acknowledged', 'has failed': 'failed' } as const;
const GIVES = /^([a-z][a-z0-9-]*) gives (.+)$/;
const UNANSWERED = 'nobody is answered';
const SPLIT = 'votes are split';
const PLANTED = /^the bug is ([a-z-]+)$/;
const NOT_STARTED = /^(n[1-9]|\$[a-z][a-z0-9-]*) refuses to start$/;
const REFUSED = /^(n[1-9]|\$[a-z][a-z0-9-]*) is refused for its log$/;
const OF_OFFER = new RegExp(`^([a-z][a-z0-9-]*) (${Object.keys(STANDINGS).join('|')})$`);

export const wantedForm = conditionText.transform((given, context): Wanted => {
  const sentence = given.trim();
  const [, offer, how] = OF_OFFER.exec(sentence) ?? [];
  const known = readCondition(sentence);
  if (known !== undefined) return { ...known, sentence };
  if (sentence === UNANSWERED) return { kind: 'unanswered', sentence };
  if (sentence === SPLIT) return { kind: 'split-vote', sentence };
  const [, bug] = PLANTED.exec(sentence) ?? [];
  if (bug !== undefined) return { kind: 'planted', bug, sentence };
  const [, unstarted] = NOT_STARTED.exec(sentence) ?? [];
  if (unstarted !== undefined) return { kind: 'refuses-to-start', node: unstarted, sentence };
  const [, node] = REFUSED.exec(sentence) ?? [];
  if (node !== undefined) return { kind: 'refused-for-log', node, sentence };
  if (offer !== undefined && how !== undefined)
    return { kind: 'offer', offer, standing: STANDINGS[how as keyof typeof STANDINGS], sentence };
  const [, read, value] = GIVES.exec(sentence) ?? [];
  if (read !== undefined && value !== undefined) return { kind: 'offer-gives', offer: read, value, sentence };
  context.addIssue({
    code: 'custom',
    message: `"${given}" is no condition; there are sentences such as "${[...CONDITION_EXAMPLES, UNANSWERED, SPLIT, 'n7 is refused for its log'].join('", "')}", and of an offer "red is open", "red is acknowledged", "red has failed" and "ask gives blue"`,
  });
  return z.NEVER;
});

/** Acts that can be done with the mouse: the same words are the tools of an exercise. */
export const ACTS = [
  'kill',
  'restart',
  'pause',
  'resume',
  'partition',
  'heal',
  'release',
  'campaign',
  'transfer',
  'workload',
  'add',
  'promote',
  'remove',
  'replace',
  'lying-disk',
] as const;
export type Act = (typeof ACTS)[number];

/** What is done above the view and not to the cluster; it counts where it is right: the event that should not have been, and the answer. */
export const IN_PANEL = ['point', 'answer'] as const;
export type InPanel = (typeof IN_PANEL)[number];

const actForm = z.enum(ACTS, `an act is one of ${ACTS.join(', ')}`);
const didForm = z.union(
  [
    z.string().regex(/^[a-z][a-z0-9-]*$/),
    z.partialRecord(
      actForm,
      z.enum(['leader', 'follower'], 'leader or follower').or(z.string().regex(/^n[1-9]$/)),
    ),
  ],
  {
    error:
      'what was done is an act such as kill, one to a node such as { kill: leader }, or the name of an offer',
  },
);

export const momentForm = z
  .strictObject({
    did: didForm.optional(),
    when: wantedForm.optional(),
    /** So long passes without it. */
    none: wantedForm.optional(),
    /** It stays so for so long. */
    for: durationSchema.optional(),
    /** After the moment before; later it does not count. */
    within: durationSchema.optional(),
    times: z.int(withLimits('a number of times')).min(1).max(100).optional(),
    /** This stands from the moment before until this one. */
    while: wantedForm.optional(),
    /** A name for the node that it is about. */
    as: boundName.optional(),
  })
  .refine(({ did, when, none }) => [did, when, none].filter((one) => one !== undefined).length === 1, {
    error: 'a moment is exactly one of did, when and none',
  })
  .refine(({ none, for: forMs }) => none === undefined || forMs !== undefined, {
    path: ['for'],
    error: 'say for how long it must not come about',
  });
export type Moment = z.infer<typeof momentForm>;
