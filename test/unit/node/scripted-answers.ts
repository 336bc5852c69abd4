/** Scripts that define how test nodes reply to clients, independent of the transport. */
import type { OperationCompletion } from '../../../src-main/node/client/operation.ts';
import type { SessionOptions } from '../../../src-main/node/client/session.ts';
import type { ClientReply, IncomingClientRequest } from '../../../src-main/node/host/ports.ts';
import type { ClientCall } from '../../../src-main/node/node-messages.ts';

/** `afterMs` delays the reply. */
type ScriptedAnswer = Partial<ClientReply> & { readonly afterMs?: number };
/** `silence` means that the node never replies. `death` means that it crashes after receiving the request. */
export type ScriptedResponse = ScriptedAnswer | 'silence' | 'death';
export type Script = (request: IncomingClientRequest) => ScriptedResponse;

export const ok = (index = 1): ScriptedAnswer => ({ outcome: 'ok', index });

export const redirect = (leader: string | null): ScriptedAnswer => ({
  outcome: 'refused',
  leader,
  reason: `${leader} leads`,
});

export function answerTo(
  { operation, read }: IncomingClientRequest,
  said: Partial<ClientReply>,
): ClientReply {
  const blank = { outcome: 'ok', value: null, index: null, leader: null, reason: null, read } as const;
  return { operation, ...blank, ...said };
}

export type SessionChanges = Partial<Pick<SessionOptions, 'timeoutMs' | 'reads' | 'retries' | 'patience'>>;

export interface CallResult extends OperationCompletion {
  readonly attempts: number;
}

export type Call = (id: string, what: ClientCall, node?: string) => Promise<CallResult>;

export const put: ClientCall = { call: 'put', key: 'lamp', value: 'on' };
