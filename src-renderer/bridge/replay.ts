import type { ReplayContents, ReplayHost, MethodParams } from '../../src-main/api/index.ts';
import type { BackendConnection } from './connection.ts';
import { parseBackendResponse } from './parse-response.ts';

/** Set by the loader of a replay page before the window starts. Undefined in the app. */
export const replayHost = (globalThis as { quorumLabReplay?: ReplayHost }).quorumLabReplay;

/** The run, check and Help pages of the replay page. Undefined in the app. */
export const replayContents = replayHost && (parseBackendResponse(replayHost.contents) as ReplayContents);

/** False in a replay page, which shows one saved run. The window then hides everything that needs the lab. */
export const HAS_LAB = replayHost === undefined;

const NEEDS_APP = 'A replay page is read-only. To do this, open the trace file in Quorum Lab.';
const NOT_CHECKED =
  'This page was exported without a check. To check the run, open its trace file in Quorum Lab.';

/** Creates the backend connection of a replay page. It answers from the page's contents, and rejects the rest. */
export function createReplayBridge(
  host: Pick<ReplayHost, 'query'>,
  { run, check, help, whatIfs }: ReplayContents,
): BackendConnection {
  const refuse = (): Promise<never> => Promise.reject(new Error(NEEDS_APP));

  async function call(method: string, params: object): Promise<unknown> {
    if (method === 'query') {
      const asked = params as MethodParams<'query'>;
      return parseBackendResponse(await host.query(asked.query, asked.params));
    }
    if (method === 'listWhatIfs') return { results: whatIfs };
    if (method === 'listHelp') return { pages: help };
    if (method === 'help')
      return help.find(({ name }) => name === (params as MethodParams<'help'>).name) ?? refuse();
    return refuse();
  }

  return {
    host: 'replay',
    connection: 'connected',
    call: call as BackendConnection['call'],
    subscribe(stream, _params, onSnapshot, onEnd) {
      let isSubscribed = true;
      // Deliver later, as the lab does, so that the subscriber already has the function that unsubscribes.
      queueMicrotask(() => {
        if (!isSubscribed) return;
        if (stream === 'runs') onSnapshot({ runs: [run] } as never);
        else if (stream !== 'checkRun') onEnd?.(NEEDS_APP);
        else if (check === null) onEnd?.(NOT_CHECKED);
        else onSnapshot({ phase: 'orders', share: 1, check } as never);
      });
      return () => (isSubscribed = false);
    },
    openFile: refuse,
    openLogs: refuse,
    onOpenLink: () => () => undefined,
    onConnection: () => () => undefined,
  };
}
