/**
 * Keeps a process at work that checks the run while it goes on. It only reads the spools, so the run never waits for it; one that dies is
 * started again, reads them from the beginning and finds the same once more. Where only windows of the run are kept the beginning is gone
 * by then: what was found stands, and of the other rules the next one can say no more than that something is missing.
 */
import type { ProtocolFacts } from '../checks/model/rule.ts';
import type { FromFollower, RunStanding, ToFollower } from '../checks/live/follow-messages.ts';
import type { RuleStanding } from '../checks/live/run-checks.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { LiveChecks } from '../trace/model/live-snapshot.ts';
import type { NewFinding } from '../trace/model/rows.ts';
import { Child } from './child.ts';
import type { Reaper } from './reaper.ts';

export interface RunVerdict {
  readonly rules: RunStanding['rules'];
  readonly keys: number;
  /** The first findings of each rule, in the order in which they came. */
  readonly findings: readonly NewFinding[];
}

const RESTART_MS = 100;
const EXIT_GRACE_MS = 5_000;
const FAILURES_MAX = 5;
/** One that was at work for this long did not fail because of how it was started. */
const STEADY_MS = 10_000;
/** Longer without a word, and how the rules stand has grown old by that. */
const WORD_MS_MAX = 2_000;
/** The checker says something every second; only a long search in the clients' history keeps it from that. */
const SILENCE_MS_MAX = 60_000;

export class LiveChecking {
  readonly #request: ToFollower;
  readonly #reaper: Reaper;
  readonly #found: (findings: readonly NewFinding[]) => void;
  readonly #reached: (untilNs: Nanoseconds) => void;
  readonly #findings: NewFinding[] = [];
  readonly #known = new Set<string>();
  #child: Child<FromFollower, ToFollower> | undefined;
  #failures = 0;
  /** When this process said its first word; Infinity before it. */
  #atWorkMs = Infinity;
  #heardMs = 0;
  #standing: RunStanding | undefined;
  #isEnding = false;
  #isOver = false;
  #ended: (verdict: RunVerdict | undefined) => void = () => undefined;
  #silence: NodeJS.Timeout | undefined;
  /** Callers that wait until it knows of all that had happened by a moment. */
  #waiting: { readonly untilNs: Nanoseconds; readonly knows: () => void }[] = [];

  /**
   * @param found hears of each finding once, also when a later process finds it again
   * @param reached hears up to when all has been looked at; Infinity once nobody looks any more
   */
  constructor(
    config: { readonly spoolFolder: string; readonly facts: ProtocolFacts },
    reaper: Reaper,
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

  /** What it said last; null before the first word, and where no such process can live. @param findings so many stand in the trace */
  told(findings: number, cluster: Pick<LiveChecks, 'stopsAtFinding' | 'frozenAt'>): LiveChecks | null {
    if (this.#standing === undefined || this.#isOver) return null;
    const { rules, behindMs } = this.#standing;
    const silentMs = performance.now() - this.#heardMs;
    return {
      rules: rules.map(({ rule: id, ...standing }) => ({ id, ...standing })),
      findings,
      ...cluster,
      behindMs: behindMs + (silentMs > WORD_MS_MAX ? Math.round(silentMs) : 0),
    };
  }

  start(): void {
    const child = new Child<FromFollower, ToFollower>('checker', this.#reaper, (message) => {
      this.#hear();
      // One that failed says so and leaves.
      if (message.kind !== 'failed') this.#take(message);
    });
    this.#child = child;
    this.#atWorkMs = Infinity;
    void child.exited.then(() => {
      if (!this.#isOver) this.#again();
    });
    child.send(this.#request);
    if (this.#isEnding) child.send({ kind: 'finish' });
    this.#hear();
  }

  /** Resolves once it has said what it makes of all that had happened by that moment, or nobody can say any more. */
  async knowsAll(untilNs: Nanoseconds): Promise<void> {
    if (this.#isOver) return;
    await new Promise<void>((knows) => this.#waiting.push({ untilNs, knows }));
  }

  /**
   * Call this when every source has ended and the spools still exist. Resolves after the checker has exited, so the spools can be removed.
   * @returns undefined if no checker process could finish
   */
  async finish(): Promise<RunVerdict | undefined> {
    const verdict = await new Promise<RunVerdict | undefined>((resolve) => {
      this.#ended = resolve;
      this.#isEnding = true;
      if (this.#isOver) resolve(undefined);
      else this.#child?.send({ kind: 'finish' });
    });
    await this.#child?.leave(EXIT_GRACE_MS);
    return verdict;
  }

  /** Ends the process without a verdict. */
  async abandon(): Promise<void> {
    this.#end(undefined);
    this.#child?.signal('SIGKILL');
    await this.#child?.exited;
  }

  #take({ kind, standing, findings }: Exclude<FromFollower, { kind: 'failed' }>): void {
    this.#heardMs = performance.now();
    this.#atWorkMs = Math.min(this.#atWorkMs, this.#heardMs);
    const fresh = findings.filter((finding) => this.#isNew(finding));
    this.#findings.push(...fresh);
    const rules = standing.rules.map((rule) => this.#withFindings(rule));
    this.#standing = { ...standing, rules };
    if (fresh.length > 0) this.#found(fresh);
    this.#reach(standing.reachedNs);
    if (kind === 'finished') this.#end({ rules, keys: standing.keys, findings: this.#findings });
  }

  /** A rule that was seen broken is, also where this process could not see it. */
  #withFindings(standing: RuleStanding): RuleStanding {
    const { rule, checked, violations } = standing;
    const found = this.#findings.filter((finding) => finding.rule === rule).length;
    if (found === 0) return standing;
    return { rule, verdict: 'violated', checked, violations: Math.max(violations, found) };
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

  #again(): void {
    // Once the run has ended somebody waits, so there only so many are tried, however long each of them lasts.
    if (!this.#isEnding && performance.now() - this.#atWorkMs > STEADY_MS) this.#failures = 0;
    if (++this.#failures > FAILURES_MAX) {
      this.#end(undefined);
      return;
    }
    setTimeout(() => {
      if (!this.#isOver) this.start();
    }, RESTART_MS * this.#failures);
  }

  #end(verdict: RunVerdict | undefined): void {
    this.#isOver = true;
    this.#reach(Infinity);
    clearTimeout(this.#silence);
    this.#ended(verdict);
  }

  #hear(): void {
    clearTimeout(this.#silence);
    if (this.#isOver) return;
    this.#silence = setTimeout(() => this.#child?.signal('SIGKILL'), SILENCE_MS_MAX).unref();
  }
}
