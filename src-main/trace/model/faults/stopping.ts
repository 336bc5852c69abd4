/** The faults that stop messages on a link. `resources/sql/who-could-commit.sql` has its own copy on purpose, as an independent check. */

/** A fault as a trace records it. The trace may be external, so nothing is assumed about the parameters. */
export interface RecordedEffect {
  readonly type: string;
  readonly parameters: object;
}

/** These keep every message for as long as they act. A link can have only one of them at a time. */
const KEEPING: readonly string[] = ['clog', 'hold', 'half-open'];
/** These drop a share of the messages, and so stop a link if the share is 1. */
const LOSING: readonly string[] = ['loss', 'corrupt'];

export function keepsMessages(type: string): boolean {
  return KEEPING.includes(type);
}

/** Whether the fault lets none of the messages pass that it applies to. */
export function stopsMessages({ type, parameters }: RecordedEffect): boolean {
  if (LOSING.includes(type)) return (parameters as { share?: unknown }).share === 1;
  return type === 'partition' || keepsMessages(type);
}

/** Whether the fault stops one of the given message types or, if none are given, all messages. */
export function stopsLink(fault: RecordedEffect, types: readonly string[] = []): boolean {
  const { messages } = fault.parameters as { messages?: unknown };
  return stopsMessages(fault) && (!Array.isArray(messages) || types.some((type) => messages.includes(type)));
}
