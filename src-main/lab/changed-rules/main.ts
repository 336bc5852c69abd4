/** The entry point of the process that tries to break changed rules for the window. It can be killed at any time. */
import { handleSingleRequest } from '../../runtime/forked.ts';
import { addEndStates } from './add-end-states.ts';
import { searchForHarm } from './search-for-harm.ts';
import type { MessageFromSearcher, MessageToSearcher } from './search-in-child.ts';

handleSingleRequest<MessageToSearcher, MessageFromSearcher>(
  async ({ request, folder }, lab) => {
    const answer = await searchForHarm(request, {
      onProgress: (progress) => lab.say({ kind: 'progress', progress }),
    });
    const [harm, membershipHarm] = [
      await addEndStates(answer.harm, folder),
      await addEndStates(answer.membershipHarm, folder),
    ];
    return { kind: 'answered', answer: { ...answer, harm, membershipHarm } };
  },
  (error) => ({ kind: 'refused', error }),
);
