/** Validates and previews the editor's text in a child process, so that typing never waits for either. */
import type { StreamParams } from '../../api/contract.ts';
import type { DocumentStatus } from '../../api/document-types.ts';
import { SupervisedChildProcess } from '../../processes/child.ts';
import { ProcessWatchdog, type ProcessLimits } from '../../processes/process-watchdog.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import {
  describeOversizedPreview,
  type MessageFromPreviewer,
  type MessageToPreviewer,
} from './preview-messages.ts';

const BUDGET: ProcessLimits = { cpuMsMax: 30_000, wallMsMax: 120_000, rssBytesMax: 1536 * 2 ** 20 };
/** How long a process waits for the next edit. */
const IDLE_MS_MAX = 120_000;

interface Previewer {
  readonly child: SupervisedChildProcess<MessageFromPreviewer, MessageToPreviewer>;
  /** The handlers of the request in progress. */
  task?: { onMessage(message: MessageFromPreviewer): void; onExit(lastWords: string | undefined): void };
}

export class PreviewService {
  readonly #reaper: ChildProcessReaper;
  readonly #obstacle: () => string | undefined;
  readonly #budget: ProcessLimits;
  readonly #previewers = new Set<Previewer>();
  #idleTimer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** @param obstacle Returns why nothing may be simulated now, if that is so. */
  constructor(reaper: ChildProcessReaper, obstacle: () => string | undefined, budget = BUDGET) {
    this.#reaper = reaper;
    this.#obstacle = obstacle;
    this.#budget = budget;
  }

  /** Implements the `previewDocument` stream. Returns a function that cancels it. */
  preview(
    document: StreamParams<'previewDocument'>,
    emit: (status: DocumentStatus) => void,
    failed: (reason: string) => void,
  ): () => void {
    const previewer = this.#getIdlePreviewer();
    const { child } = previewer;
    const scratch = createScratchFolder('preview');
    const watchdog = new ProcessWatchdog(child);
    let validated: DocumentStatus | undefined;
    let isOver = false;
    const finish = (): void => {
      isOver = true;
      delete previewer.task;
      watchdog.end();
      scratch.remove();
    };
    previewer.task = {
      onMessage: ({ kind, status }) => {
        if (isOver || watchdog.exceeded !== undefined) return;
        validated = status;
        if (kind === 'finished') finish();
        emit(status);
      },
      onExit: (lastWords = 'its process exited') => {
        const wasCancelled = isOver;
        finish();
        if (wasCancelled) return;
        const { exceeded } = watchdog;
        if (validated && exceeded !== undefined)
          emit({ ...validated, noPreview: describeOversizedPreview(exceeded) });
        else failed(`The preview ${exceeded ?? `failed: ${lastWords}`}.`);
      },
    };
    watchdog.begin(this.#budget);
    child.send({ kind: 'preview', document, folder: scratch.folder, obstacle: this.#obstacle() });
    return () => {
      if (isOver) return;
      isOver = true;
      child.signal('SIGKILL');
      // The next process starts while the user is still typing.
      if (!this.#isClosed) this.#getIdlePreviewer();
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#idleTimer);
    await Promise.all([...this.#previewers].map((one) => this.#end(one)));
  }

  #getIdlePreviewer(): Previewer {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => {
      for (const one of this.#previewers) if (one.task === undefined) void this.#end(one);
    }, IDLE_MS_MAX).unref();
    return (
      [...this.#previewers].find(({ task, child }) => task === undefined && child.running) ?? this.#start()
    );
  }

  #start(): Previewer {
    const previewer: Previewer = {
      child: new SupervisedChildProcess('previewer', this.#reaper, (message) =>
        previewer.task?.onMessage(message),
      ),
    };
    this.#previewers.add(previewer);
    void previewer.child.exited.then(({ lastWords }) => {
      this.#previewers.delete(previewer);
      previewer.task?.onExit(lastWords);
    });
    return previewer;
  }

  #end(previewer: Previewer): Promise<unknown> {
    this.#previewers.delete(previewer);
    previewer.child.signal('SIGKILL');
    return previewer.child.exited;
  }
}
