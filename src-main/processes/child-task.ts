/** Runs a one-shot child process, which receives one request, replies and exits. */
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';
import type { ChildKind } from './child-entries.ts';
import { SupervisedChildProcess, type ChildExit, type ChildProcessLaunchOptions } from './child.ts';
import { ProcessWatchdog, type ProcessLimits } from './process-watchdog.ts';
import type { ChildProcessReaper } from './reaper.ts';

interface ChildTaskOptions<In, Out> extends Omit<ChildProcessLaunchOptions, 'heapMibMax'> {
  /** The process is killed if it exceeds a limit. */
  readonly limits?: (ProcessLimits & { readonly heapMibMax?: number }) | undefined;
  /** The process is killed after this time. Unlike `limits`, this does not poll the process. */
  readonly timeoutMs?: number;
  /** Kills the process. */
  readonly signal?: AbortSignal | undefined;
  /** If set, `signal` sends this message instead, so that the process can clean up before it exits. */
  readonly stopMessage?: Out;
  /** The process starts at once, but gets its request when this resolves. It is killed if this rejects. */
  readonly after?: Promise<unknown> | undefined;
  readonly onSpawn?: ((pid: number) => void) | undefined;
  /** Receives every message. `extend` restarts the timeout and the time limits, for a task that progresses. */
  readonly onMessage?: (message: In, extend: () => void) => void;
}

export interface ChildTaskOutcome<In extends { kind: string }> extends ChildExit {
  /** The last message of each kind. */
  readonly replies: { readonly [Message in In as Message['kind']]?: Message };
  /** The limit that the process exceeded, as a verb phrase for an error message. */
  readonly exceeded: string | undefined;
  readonly timedOut: boolean;
}

/** Resolves when the process has exited for any reason. Rejects only if it cannot be started. */
export async function runChildTask<In extends { kind: string }, Out extends { kind: string }>(
  kind: ChildKind,
  request: Out,
  reaper: ChildProcessReaper,
  {
    limits,
    timeoutMs,
    signal,
    stopMessage,
    after,
    onSpawn,
    onMessage,
    ...launch
  }: ChildTaskOptions<In, Out> = {},
): Promise<ChildTaskOutcome<In>> {
  const replies: Record<string, In> = {};
  let timedOut = false;
  const child = new SupervisedChildProcess<In, Out>(
    kind,
    reaper,
    (message) => {
      replies[message.kind] = message;
      onMessage?.(message, extend);
    },
    limits?.heapMibMax === undefined ? launch : { ...launch, heapMibMax: limits.heapMibMax },
  );
  const kill = (): void => child.signal('SIGKILL');
  const expire = (): void => {
    timedOut = true;
    kill();
  };
  const timer = timeoutMs === undefined ? undefined : new AwakeTimer(expire, timeoutMs);
  const watchdog = new ProcessWatchdog(child);
  const extend = (): void => {
    timer?.refresh();
    if (limits !== undefined && watchdog.exceeded === undefined) watchdog.begin(limits);
  };
  if (limits !== undefined) watchdog.begin(limits, true);
  const stop = stopMessage === undefined ? kill : (): void => void child.send(stopMessage);
  signal?.addEventListener('abort', stop);
  if (signal?.aborted === true) kill();
  onSpawn?.(child.pid);
  if (after === undefined) child.send(request);
  else void after.then(() => child.send(request), kill);
  const exit = await child.exited;
  timer?.cancel();
  watchdog.end();
  signal?.removeEventListener('abort', stop);
  return {
    ...exit,
    replies: replies as ChildTaskOutcome<In>['replies'],
    exceeded: watchdog.exceeded,
    timedOut,
  };
}
