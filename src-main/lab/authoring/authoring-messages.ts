/** The messages between the lab and the process that drafts and checks exercises. */
import type { ExerciseCheck, StepChange } from '../../api/exercise-types.ts';
import type { Draft } from '../../exercises/draft/draft.ts';

export type AuthoringRequest =
  | { readonly kind: 'rehearse'; readonly draft: Draft }
  | { readonly kind: 'change-steps'; readonly text: string; readonly change: StepChange }
  | { readonly kind: 'draft-from-scenario' | 'check'; readonly text: string };

export type AuthoringReply =
  | { readonly kind: 'drafted'; readonly text: string }
  | { readonly kind: 'checked'; readonly check: ExerciseCheck }
  | { readonly kind: 'failed'; readonly reason: string };
