/** Runs one scenario as the flags of `quorum-lab run` ask. */
import { DEFAULT_TRACE_RETENTION_POLICY } from '../../cluster/default-retention-policy.ts';
import { describePastFailure } from '../../runtime/full-disk.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { isSoakTest } from '../../scenarios/performing/soak.ts';
import type { CheckedTraceListener, ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { runScenario } from '../../scenarios/run-scenario.ts';
import type { BuiltInScenario } from '../../scenarios/scenario.ts';
import { saveScenarioVerdict } from '../../lab/runs/scenario-verdict.ts';
import { describeClientAccess } from '../../explain/wording/client-command.ts';
import { reportSimulatedTime } from '../../scenarios/forking/report-simulated-time.ts';
import { pluralizePlain } from '../../text/words.ts';
import { createBacklogReporter } from './backlog-reporter.ts';
import { ShutdownProgressReporter } from './finishing-report.ts';
import { onInterrupt } from '../interruptible.ts';
import { EventReporter } from './event-reporter.ts';
import { planRequestedRun, type RunFlags } from './plan-requested-run.ts';
import { printProgress, printWarning, printNotice, printDetail } from '../output.ts';
import { chooseRunLocation } from '../../lab/runs/run-location.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { WorkKeptError } from '../../runtime/finished-work.ts';

const PROGRESS_MS = 3_000;

/**
 * Returns the result without printing it. Rejects with a UsageError for invalid flags, and also if the cluster
 * cannot start.
 */
export async function runScenarioWithFlags(
  source: BuiltInScenario,
  flags: RunFlags,
  named: UserProgram | undefined,
  onChecked?: CheckedTraceListener,
): Promise<ScenarioResult> {
  const { planned, engine, system, group, forMs, traceBytesMax, overrides, notes, warning } =
    await planRequestedRun(source, flags, named);
  for (const line of notes) printProgress(line);
  if (warning !== undefined) printWarning(warning);
  const { scenario, header, options, program } = planned;
  const { protocol, profile, seed } = header;
  const { groups } = scenario.cluster;
  const place = chooseRunLocation(flags, header.runId, engine);
  printDetail(
    `engine ${engine}, system ${system.id}, protocol ${protocol}, profile ${profile}, seed ${seed}`,
  );
  printDetail(`options ${JSON.stringify(options)}`);
  printDetail(`recording to ${place.traceFile}`);
  const ended = new AbortController();
  const finishing = new ShutdownProgressReporter();
  const stopListening = onInterrupt(() => {
    ended.abort();
    finishing.start();
  });
  // Only real processes need a timer to enforce `--for`. A simulation ends in virtual time, and a soak test
  // stops by itself after its current round.
  const isCutShort = forMs !== undefined && engine === 'process' && !isSoakTest(scenario.steps);
  const timer = isCutShort ? new AwakeTimer(() => ended.abort(), forMs) : undefined;
  const plan = {
    ...planned,
    source: source.text,
    ...place,
    signal: ended.signal,
    ...(group === undefined ? {} : { group }),
    ...(forMs === undefined ? {} : { forMs }),
  };
  const reporter = new EventReporter(protocol, flags.details);
  let failure: string | undefined;
  try {
    let result: ScenarioResult;
    if (engine === 'simulation') {
      printProgress(
        `${scenario.title}: ${pluralizePlain(header.nodes.length, 'simulated node')}${groups === undefined ? '' : `, ${pluralizePlain(groups, 'group')}`}, run ${header.runId}`,
      );
      // Load the simulation on demand. It is a third of all the code, so loading it would delay runs on real
      // processes.
      const { runSimulatedScenario } = await import('../../scenarios/run-simulated.ts');
      result = await runSimulatedScenario({
        ...plan,
        onChecked,
        onClusterEvent: (event) => reporter.report(event),
        onProgress: (next) => finishing.update(next),
        ...(groups === undefined
          ? {}
          : { onSimulated: reportSimulatedTime(scenario, PROGRESS_MS, printProgress) }),
      });
      place.started();
    } else
      result = await runScenario({
        ...plan,
        ...(traceBytesMax === undefined ? {} : { limits: { traceBytesMax } }),
        ...(flags.stopAtFinding === true ? { stopAtFinding: true } : {}),
        ...(flags.keep === 'windows' ? { windows: DEFAULT_TRACE_RETENTION_POLICY } : {}),
        onStarted: (cluster) => {
          place.started();
          printProgress(
            `${scenario.title}: ${pluralizePlain(cluster.nodes.length, 'node')} up${program ? ` (${header.nodes.join(', ')})` : ''}, run ${header.runId}`,
          );
          const access = describeClientAccess(system.id, cluster.addresses);
          if (access === undefined) return;
          printProgress(`Client addresses: ${access.addresses}`);
          printProgress(`To use your own client: ${access.command}`);
        },
        onChecked,
        onClosing: createBacklogReporter(),
        ...reporter.listeners,
      });
    if (flags.trace === undefined && flags.keepDisks === undefined) saveScenarioVerdict(place.folder, result);
    if (result.ok || 'advanceOnRestart' in { ...overrides }) return result;
    timer?.cancel();
    const { findRestartHint } = await import('../../scenarios/forking/restart-hint.ts');
    const hint = await findRestartHint(plan, result);
    return hint === undefined ? result : { ...result, optionHint: hint };
  } catch (error) {
    failure = describePastFailure(error);
    if (engine === 'simulation' && !(error instanceof WorkKeptError))
      printNotice(`No trace was written. To reproduce the run, repeat the command with --seed ${seed}.`);
    throw error;
  } finally {
    timer?.cancel();
    stopListening();
    place.cleanUp(failure);
  }
}
