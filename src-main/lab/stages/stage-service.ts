/** Lists the stages and their results for the UI, and runs them on the program that the user chose. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { MethodParams, MethodResult, RunId } from '../../api/contract.ts';
import type { RunningStage, StageOverview, TestedProgram } from '../../api/stage-types.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { formatCliCommand, quoteForShell } from '../../runtime/command-text.ts';
import { describeTaskError } from '../../runtime/full-disk.ts';
import { listStages, type BuiltInScenario } from '../../scenarios/scenario.ts';
import { getProgramIdentity, type ProgramCommand } from '../../systems/program/user-program.ts';
import type { ChosenProgram } from '../content/chosen-program.ts';
import type { DataRoot } from '../files/data-root.ts';
import { hasPassed, listStageResults } from './list-stage-results.ts';
import { FileFingerprints } from './program-files.ts';
import { runAndRecordStages } from './record-stages.ts';
import { getProgramKey, StageRecordStore } from './stage-records.ts';

/** Other processes write results and edit programs, so the lab polls while a window shows the stages. */
const POLL_MS = 1_000;
const PROGRAMS_MAX = 20;
const FIRST_COMMANDS = ['starter javascript', 'test --stages --bin node raft.mjs'];

/** What the stages need from the lab's runs. */
interface StageRuns {
  /** Throws if a cluster is running. */
  assertNoCluster(): void;
  has(runId: RunId): boolean;
  openFile(file: string): Promise<RunId>;
  /** Reports that the data folder may have a new run. */
  changed(): void;
}

export class StageService {
  readonly #trash: string;
  readonly #records: StageRecordStore;
  readonly #program: ChosenProgram;
  readonly #runs: StageRuns;
  readonly #fingerprints = new FileFingerprints();
  readonly #watchers = new Set<() => void>();
  #stages: readonly BuiltInScenario[] | undefined;
  #running: RunningStage | null = null;
  #stop = new AbortController();
  #ended: Promise<void> = Promise.resolve();
  /** What went wrong in the last run of the stages, apart from the program. */
  #failure: string | undefined;

  constructor(root: Pick<DataRoot, 'stages' | 'trash'>, program: ChosenProgram, runs: StageRuns) {
    this.#trash = root.trash;
    this.#records = new StageRecordStore(root.stages);
    this.#program = program;
    this.#runs = runs;
  }

  /** What the user must stop before other heavy work starts. `LiveRuns.findObstacle` adds the reason. */
  get obstacle(): string | undefined {
    return this.#running === null ? undefined : 'The stages are running. Stop them under Learn first';
  }

  /** Describes the results of the program with this key. By default, the first program in the list is shown. */
  describe(key?: string): StageOverview {
    const keys = this.#records.listKeys().slice(0, PROGRAMS_MAX);
    const chosen = this.#program.current;
    const chosenKey = chosen && getProgramKey(chosen.program);
    const listed = [...new Set([chosenKey ?? [], keys].flat())];
    const shown = listed.find((one) => one === key) ?? listed[0] ?? null;
    const { records = [], problems = [] } = shown === null ? {} : this.#records.read(shown);
    const programs = listed.flatMap((one): TestedProgram[] => {
      const recorded = one === shown ? records[0]?.program : this.#records.readProgram(one);
      if (chosen && one === chosenKey) return [{ ...describeProgram(one, chosen.program), id: chosen.id }];
      return recorded ? [describeProgram(one, recorded)] : [];
    });
    return {
      programs,
      shown,
      ...listStageResults(this.#listStages(), records, this.#fingerprints),
      running: this.#running,
      problems: this.#failure === undefined ? problems : [this.#failure, ...problems],
      firstCommands: FIRST_COMMANDS.map(formatCliCommand),
    };
  }

  /** Emits the overview soon, and again after every change. Returns a function that unsubscribes. */
  watch(
    key: string | undefined,
    emit: (overview: StageOverview) => void,
    end: (reason: string) => void,
  ): () => void {
    let sent = '';
    const look = (): void => {
      if (!this.#watchers.has(look)) return;
      try {
        const overview = this.describe(key);
        const text = JSON.stringify(overview);
        if (text !== sent) emit(overview);
        sent = text;
      } catch (error) {
        unwatch();
        end(`Cannot read the results of the stages: ${describeTaskError(error)}`);
      }
    };
    const timer = setInterval(look, POLL_MS).unref();
    const unwatch = (): void => {
      clearInterval(timer);
      this.#watchers.delete(look);
    };
    this.#watchers.add(look);
    queueMicrotask(look);
    return unwatch;
  }

  /** Starts one stage, or those that have not passed, or all if all have passed. Throws if it cannot start. */
  run({ program: id, stage: name }: MethodParams<'runStages'>): void {
    const program = this.#program.find(id) as UserProgram;
    this.#runs.assertNoCluster();
    const key = getProgramKey(program);
    const { stages, next } = this.describe(key);
    const wanted = stages.filter((one) =>
      name === undefined ? next === null || !hasPassed(one) : one.name === name,
    );
    if (wanted[0] === undefined) throw new Error(`There is no stage "${name}". Reload the window.`);
    this.#failure = undefined;
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    const report = (stage: string, activity: string | null = null): void =>
      this.#setRunning({ key, name: stage, activity, isStopping: signal.aborted });
    report(wanted[0].name);
    const scenarios = this.#listStages().filter((stage) => wanted.some((one) => one.name === stage.name));
    this.#ended = runAndRecordStages(scenarios, program, {
      signal,
      onProgress: ({ stage, activity }) => report(stage.name, activity),
      onStageEnd: () => this.#runs.changed(),
      onUnsaved: (problem) => (this.#failure = problem),
    })
      .then(
        () => undefined,
        (error: unknown) => void (this.#failure = describeTaskError(error)),
      )
      .finally(() => this.#setRunning(null));
  }

  /** Stops the running stage, which then has no result. Resolves once its cluster is down. */
  stop(): Promise<void> {
    this.#stop.abort();
    if (this.#running !== null) this.#setRunning({ ...this.#running, isStopping: true });
    return this.#ended;
  }

  clear(key: string): void {
    this.#records.remove(key, this.#trash);
    this.#failure = undefined;
    this.#publish();
  }

  /** Finds the trace of a result. Rejects with a user-facing message if the trace no longer exists. */
  async openTrace({
    key,
    stage,
    outcome,
  }: MethodParams<'openStageTrace'>): Promise<MethodResult<'openStageTrace'>> {
    const { trace } =
      this.#records.read(key).records.find((one) => one.stage === stage && one.outcome === outcome) ?? {};
    // A file that was named with `--trace` may hold a later run by now.
    const isPresent =
      trace &&
      (this.#runs.has(trace.runId) ||
        (existsSync(trace.file) && (await this.#runs.openFile(trace.file)) === trace.runId));
    if (!trace || !isPresent)
      throw new Error(
        'The trace of this run was deleted or replaced. Run the stage again to record a new one.',
      );
    this.#runs.changed();
    return { runId: trace.runId, atNs: trace.atMs === null ? null : Math.round(trace.atMs * 1e6) };
  }

  #listStages(): readonly BuiltInScenario[] {
    return (this.#stages ??= listStages());
  }

  #setRunning(running: RunningStage | null): void {
    this.#running = running;
    this.#publish();
  }

  #publish(): void {
    for (const look of this.#watchers) look();
  }
}

function describeProgram(key: string, program: ProgramCommand): TestedProgram {
  const { file, args, fieldsFile } = program;
  const identity = getProgramIdentity(program);
  const words = [
    ...(fieldsFile === undefined ? [] : ['--fields', fieldsFile]),
    '--bin',
    file,
    ...(args.some((word) => word.startsWith('-')) ? ['--'] : []),
    ...args,
  ];
  return {
    key,
    label: identity.map((word) => (path.isAbsolute(word) ? path.basename(word) : word)).join(' '),
    folder: path.dirname(args.find((word) => path.isAbsolute(word)) ?? file),
    command: formatCliCommand(`test --stages ${words.map(quoteForShell).join(' ')}`),
  };
}
