/**
 * Supervises the process that checks safety rules while a run is in progress. The checker only reads the
 * spools (the event files that nodes write), so it never blocks the run. If it dies, it is restarted and
 * rereads the spools from the beginning. Under a retention policy, the beginning may already be deleted.
 * Violations found earlier then remain valid, and the remaining rules report only that data is missing.
 */
import type { ProtocolSettings } from '../checks/model/rule.ts';
import type {
  MessageFromLiveChecker,
  LiveCheckStatus,
  MessageToLiveChecker,
  LiveVerdict,
} from '../checks/live/live-check-messages.ts';
import type { RuleStatus } from '../checks/live/run-checks.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { LiveCheckResults } from '../trace/model/state/live-snapshot.ts';
import type { NewFinding } from '../trace/model/queries/rows.ts';
import { SupervisedChildProcess } from '../processes/child.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { readAwakeMs } from '../runtime/sleep/awake-clock.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

const RESTART_MS = 100;
const EXIT_GRACE_MS = 5_000;
const FAILURES_MAX = 5;
/**
 * If a checker process exits after running for at least this long, the count of consecutive failures is
 * reset.
 */
const STEADY_MS = 10_000;
/**
 * If the checker has not reported for longer than this, the time since its last report is added to its
 * displayed lag.
 */
const REPORT_MS_MAX = 2_000;
/**
 * A checker that is silent for this long is killed. It reports every second, except during a long
 * linearizability search.
 */
const SILENCE_MS_MAX = 60_000;

export class CheckerSupervisor {
  readonly #request: MessageToLiveChecker;
  readonly #reaper: ChildProcessReaper;
  readonly #found: (findings: readonly NewFinding[]) => void;
  readonly #reached: (untilNs: Nanoseconds) => void;
  readonly #findings: NewFinding[] = [];
  readonly #known = new Set<string>();
  #child: SupervisedChildProcess<MessageFromLiveChecker, MessageToLiveChecker> | undefined;
  #failures = 0;
  /** When the current checker process sent its first report, or Infinity until then. */
  #atWorkMs = Infinity;
  #heardMs = 0;
  #standing: LiveCheckStatus | undefined;
  #isEnding = false;
  #isOver = false;
  #ended: (verdict: LiveVerdict | undefined) => void = () => undefined;
  #silence: AwakeTimer | undefined;
  /** The callers that are waiting for the checker to reach a given time. */
  #waiting: { readonly untilNs: Nanoseconds; readonly knows: () => void }[] = [];

  /**
   * @param found Called once for each rule violation, even if a restarted checker finds it again.
   * @param reached Called with the time up to which events have been checked, and with Infinity once checking
   *   has ended.
   */
  constructor(
    config: { readonly spoolFolder: string; readonly facts: ProtocolSettings },
    reaper: ChildProcessReaper,
    found: (findings: readonly NewFinding[]) => void,
    reached: (untilNs: Nanoseconds) => void = () => undefined,
  ) {
    this.#request = { kind: 'follow', ...config };
    this.#reaper = reaper;
    this.#found = found;
    this.#reached = reached;
    reached(0);
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /**
   * Returns the latest status of the checks. Null before the first report and after checking has ended.
   *
   * @param findings The number of findings in the trace.
   */
  status(
    findings: number,
    cluster: Pick<LiveCheckResults, 'stopsAtFinding' | 'frozenAt'>,
  ): LiveCheckResults | null {
    if (this.#standing === undefined || this.#isOver) return null;
    const { rules, behindMs } = this.#standing;
    const silentMs = readAwakeMs() - this.#heardMs;
    return {
      rules: rules.map(({ rule: id, ...standing }) => ({ id, ...standing })),
      findings,
      ...cluster,
      behindMs: behindMs + (silentMs > REPORT_MS_MAX ? Math.round(silentMs) : 0),
    };
  }

  start(): void {
    const child = new SupervisedChildProcess<MessageFromLiveChecker, MessageToLiveChecker>(
      'checker',
      this.#reaper,
      (message) => {
        this.#resetWatchdog();
        // Ignore a `failed` message: the checker exits after sending it, and the exit triggers a restart.
        if (message.kind !== 'failed') this.#take(message);
      },
    );
    this.#child = child;
    this.#atWorkMs = Infinity;
    void child.exited.then(() => {
      if (!this.#isOver) this.#restart();
    });
    child.send(this.#request);
    if (this.#isEnding) child.send({ kind: 'finish' });
    this.#resetWatchdog();
  }

  /** Resolves once the checker has processed all events up to `untilNs`, or checking has ended. */
  async waitUntilChecked(untilNs: Nanoseconds): Promise<void> {
    if (this.#isOver) return;
    await new Promise<void>((knows) => this.#waiting.push({ untilNs, knows }));
  }

  /**
   * Finishes checking. Call this after all processes have stopped recording and before their spool files are
   * deleted. It resolves after the checker has exited, so the files can then be removed.
   *
   * @returns The verdict, or undefined if no checker process could finish.
   */
  async finish(): Promise<LiveVerdict | undefined> {
    const verdict = await new Promise<LiveVerdict | undefined>((resolve) => {
      this.#ended = resolve;
      this.#isEnding = true;
      if (this.#isOver) resolve(undefined);
      else this.#child?.send({ kind: 'finish' });
    });
    await this.#child?.waitForExit(EXIT_GRACE_MS);
    return verdict;
  }

  /** Kills the checker without a verdict. */
  async abandon(): Promise<void> {
    this.#end(undefined);
    this.#child?.signal('SIGKILL');
    await this.#child?.exited;
  }

  #take({ kind, standing, findings }: Exclude<MessageFromLiveChecker, { kind: 'failed' }>): void {
    this.#heardMs = readAwakeMs();
    this.#atWorkMs = Math.min(this.#atWorkMs, this.#heardMs);
    const fresh = findings.filter((finding) => this.#isNew(finding));
    this.#findings.push(...fresh);
    const rules = standing.rules.map((rule) => this.#withFindings(rule));
    this.#standing = { ...standing, rules };
    if (fresh.length > 0) this.#found(fresh);
    this.#reach(standing.reachedNs);
    if (kind === 'finished') this.#end({ rules, keys: standing.keys, findings: this.#findings });
  }

  /**
   * Keeps a rule marked as violated if an earlier checker process found violations, even if the restarted
   * checker did not see them.
   */
  #withFindings(standing: RuleStatus): RuleStatus {
    const { rule, violations, reason: _reason, reasonCode: _code, ...counts } = standing;
    const found = this.#findings.filter((finding) => finding.rule === rule).length;
    if (found === 0) return standing;
    return { rule, ...counts, verdict: 'violated', violations: Math.max(violations, found) };
  }

  #reach(knownNs: Nanoseconds): void {
    this.#reached(knownNs);
    const waiting = this.#waiting;
    this.#waiting = waiting.filter(({ untilNs }) => untilNs > knownNs);
    for (const { untilNs, knows } of waiting) if (untilNs <= knownNs) knows();
  }

  #isNew({ rule, event, text }: NewFinding): boolean {
    const name = `${rule} ${event} ${text}`;
    if (this.#known.has(name)) return false;
    this.#known.add(name);
    return true;
  }

  #restart(): void {
    // Reset the failure count after a checker has run for a while, but not once the run is ending. A caller
    // is then waiting for the verdict, so the number of restarts must be bounded.
    if (!this.#isEnding && readAwakeMs() - this.#atWorkMs > STEADY_MS) this.#failures = 0;
    if (++this.#failures > FAILURES_MAX) {
      this.#end(undefined);
      return;
    }
    setTimeout(() => {
      if (!this.#isOver) this.start();
    }, RESTART_MS * this.#failures);
  }

  #end(verdict: LiveVerdict | undefined): void {
    this.#isOver = true;
    this.#reach(Infinity);
    this.#silence?.cancel();
    this.#ended(verdict);
  }

  #resetWatchdog(): void {
    this.#silence?.cancel();
    if (this.#isOver) return;
    this.#silence = new AwakeTimer(() => this.#child?.signal('SIGKILL'), SILENCE_MS_MAX).unref();
  }
}
