import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { EMPTY_CONFIGURATION } from '../../consensus/configuration.ts';
import type { StorageId } from '../../consensus/replica.ts';
import { copyDisk } from '../../node/disk/disk-damage.ts';
import type { MessageFromNode, MessageToNode, NodeStartMessage } from '../../node/node-messages.ts';
import { canUseSigstop } from '../../processes/can-use-sigstop.ts';
import { SupervisedChildProcess, type ProcessHandle } from '../../processes/child.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { EventId } from '../../trace/model/events.ts';
import type { MemberAdmin, MemberDisk } from '../member.ts';
import { SupervisedMember } from '../supervised-member.ts';
import type { SystemContext } from '../system.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';
import { removeFile, removeFolder } from '../../runtime/busy-files.ts';
import { BlockingPause } from './blocking-pause.ts';

const STOPPED_MS_MAX = 100;
const STOPPED_POLL_MS = 2;
/**
 * Matches a stopped or zombie process in `/proc/<pid>/stat`, where the state follows the name in parentheses.
 */
const STOPPED_STATE = /\) [TtZ] /;

/** A cluster member that runs Quorum Lab's own node process. */
export class NodeSupervisor extends SupervisedMember {
  readonly disk: MemberDisk;
  readonly admin: MemberAdmin = {
    updateAddresses: (members) => {
      this.settings = { ...this.settings, members: [...members] };
      this.send({ kind: 'members', members: [...members] });
    },
    setOptions: (options, changes, cause) => {
      this.settings = { ...this.settings, options };
      this.admin.operate({ kind: 'set-options', options: changes }, cause);
    },
    operate: (command, cause) => this.send({ kind: 'operator', command, cause }),
  };
  readonly #reaper: ChildProcessReaper;
  /** Pauses the current process if SIGSTOP is not available. */
  #blocking: BlockingPause | undefined;

  /** @param copyFolder The folder for a copy of the node's disk. */
  constructor(start: NodeStartMessage, copyFolder: string, context: SystemContext) {
    super(start, context);
    this.#reaper = context.reaper;
    this.disk = {
      folder: start.folder,
      witness: start.witness,
      copyFolder,
      hash: undefined,
      get hasCopy() {
        return existsSync(copyFolder);
      },
      reset: (storageId) => this.#resetDisk(storageId),
      copy: (cause) => this.#copyDisk(cause),
    };
  }

  protected spawn(
    spawned: (pid: number, port?: number) => void,
    onMessage: (message: MessageFromNode) => void,
  ): ProcessHandle<MessageToNode> {
    const blocks = !canUseSigstop();
    const child = new SupervisedChildProcess<MessageFromNode, MessageToNode>(
      'node',
      this.#reaper,
      (message) => {
        if (message.kind === 'ready') this.disk.hash = message.hash;
        this.#blocking?.receive(message);
        onMessage(message);
      },
      { stdin: blocks ? 'pipe' : 'ignore' },
    );
    this.#blocking = blocks ? new BlockingPause(child) : undefined;
    spawned(child.pid, this.settings.members.find(({ id }) => id === this.id)?.port);
    return child;
  }

  protected override suspendProcess(confirm: () => void): Promise<void> {
    return this.#blocking?.begin(confirm) ?? super.suspendProcess(confirm);
  }

  protected override continueProcess(): void {
    if (this.#blocking) this.#blocking.end();
    else super.continueProcess();
  }

  #resetDisk(storageId: StorageId): void {
    if (this.alive) throw new Error(`The disk of ${this.id} cannot be replaced while the node is up.`);
    removeFolder(this.settings.folder);
    if (this.settings.witness !== undefined) removeFile(this.settings.witness);
    this.settings = { ...this.settings, storageId, configuration: EMPTY_CONFIGURATION };
    this.renew();
  }

  async #copyDisk(cause?: EventId): Promise<void> {
    const { pid } = this;
    const stop = this.alive && !this.paused;
    if (stop) await this.pause(cause);
    try {
      if (this.alive && !this.isSuspended)
        throw new RequestRejectedError(
          'node-unresponsive',
          `${this.id} did not pause, so its disk cannot be copied.`,
        );
      if (this.alive && pid !== undefined && !this.#blocking) await waitUntilStopped(pid);
      copyDisk(this.settings.folder, this.disk.copyFolder);
    } finally {
      if (stop && this.alive && this.paused) this.resume(cause);
    }
  }
}

/**
 * Waits for SIGSTOP to take effect. If the system does not report the process state, it waits for the whole
 * timeout.
 */
async function waitUntilStopped(pid: number): Promise<void> {
  const deadline = readAwakeMs() + STOPPED_MS_MAX;
  while (readAwakeMs() < deadline && !STOPPED_STATE.test(statusOf(pid))) await wait(STOPPED_POLL_MS);
}

/** Returns `/proc/<pid>/stat`, or an empty string on other systems or if the process has exited. */
function statusOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return '';
  }
}
