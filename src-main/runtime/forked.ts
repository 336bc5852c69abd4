/** A process that the lab has forked, from within: it speaks to the lab and never outlives it. */
import module from 'node:module';
import { reasonOf } from './reason.ts';

export interface ToLab<Message> {
  /** Silently does nothing once the lab is gone. `then` runs when the message is on its way. */
  say(message: Message, then?: () => void): void;
  /** Says it as its last word. */
  leave(message: Message, code?: 0 | 1): void;
}

/**
 * To be called once, at the start of the process. It ends with the lab, however that died.
 *
 * @param gone to finish quickly: the process ends when it returns
 */
export function forkedByLab<Message extends { readonly kind: string }>(
  gone: () => void = () => undefined,
): ToLab<Message> {
  // Node keeps what it has compiled only when a process exits, and readers are always killed. Electron 33 has no such cache.
  module.flushCompileCache?.();
  const say: ToLab<Message>['say'] = (message, then) => {
    if (process.connected && process.send !== undefined) process.send(message, () => then?.());
    else then?.();
  };
  // Ctrl+C in a terminal reaches the whole group and is the lab's to handle.
  process.on('SIGINT', () => undefined);
  process.on('disconnect', () => {
    gone();
    process.exit(0);
  });
  return { say, leave: (message, code = 0) => say(message, () => process.exit(code)) };
}

/** One request, one answer, and the process leaves. What is thrown becomes the answer that `failed` makes of its reason. */
export function answerOnce<Request, Message extends { readonly kind: string }>(
  answer: (request: Request, lab: ToLab<Message>) => Message | Promise<Message>,
  failed: (reason: string, error: unknown) => Message,
): void {
  const lab = forkedByLab<Message>();
  process.once('message', (request: Request) => {
    void (async () => answer(request, lab))().then(
      (message) => lab.leave(message),
      (error: unknown) => lab.leave(failed(reasonOf(error), error), 1),
    );
  });
}
