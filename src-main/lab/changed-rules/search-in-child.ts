/** Runs the search for the window in a child process, so that the lab stays responsive. */
import type { StreamParams, StreamSnapshot } from '../../api/contract.ts';
import type { RuleAnswer, RuleSearchProgress } from '../../api/rule-answer.ts';
import { listChangeableRules } from '../../consensus/changed-rules/catalog.ts';
import { validateRules } from '../../consensus/changed-rules/changed-rules.ts';
import { runChildTask } from '../../processes/child-task.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import type { RuleSearchRequest } from './counterexample.ts';

export interface MessageToSearcher {
  readonly kind: 'search';
  readonly request: RuleSearchRequest;
  /** An empty folder for traces. The lab removes it. */
  readonly folder: string;
}

export type MessageFromSearcher =
  | { readonly kind: 'progress'; readonly progress: RuleSearchProgress }
  | { readonly kind: 'answered'; readonly answer: RuleAnswer }
  | { readonly kind: 'refused'; readonly error: string };

/** Emits the progress and then the answer. Rejects if a rule is invalid or the process fails. */
export async function searchInChild(
  request: StreamParams<'searchRules'>,
  reaper: ChildProcessReaper,
  emit: (snapshot: StreamSnapshot<'searchRules'>) => void,
  signal: AbortSignal,
): Promise<void> {
  const flaw = validateRules(request.rules, listChangeableRules(request.protocol));
  if (flaw !== undefined) throw new Error(`The option ${flaw}.`);
  const { folder, remove } = createScratchFolder('rules');
  const { replies, lastWords } = await runChildTask<MessageFromSearcher, MessageToSearcher>(
    'searcher',
    { kind: 'search', request, folder },
    reaper,
    { signal, onMessage: (message) => message.kind === 'progress' && emit({ progress: message.progress }) },
  ).finally(remove);
  if (replies.answered === undefined)
    throw new Error(`The search failed: ${replies.refused?.error ?? lastWords ?? 'its process exited'}`);
  emit({ answer: replies.answered.answer });
}
