/** Tests a changed timeout in clusters whose network only delays messages. Such a harm has no short run. */
import { getProtocol } from '../../consensus/protocols.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import type {
  Counterexample,
  PlayedRun,
  ReportRun,
  RuleSearchRequest,
  ScenarioDraft,
} from './counterexample.ts';
import { confirmDraft, confirmPlayedDraft, playDraft } from './play-scenario.ts';
import { DEADLINE_TIMEOUTS, playWithScaledDeadline } from './scale-deadline.ts';

/** Without a delay, the first candidate would win before a rival with the same timeout could start. */
const NETWORK = [{ wait: 'everybody is connected' }, { delay: { on: 'all', by: '5ms' } }];
/** An idle cluster is watched for this many of the usual timeouts. */
const WATCHED_TIMEOUTS = 30;
/** A leader lasts if it leads for this many of them. */
const LASTING_TIMEOUTS = 3;

export async function searchTimeouts(
  request: RuleSearchRequest,
  report: ReportRun,
): Promise<Counterexample | undefined> {
  const { protocol, rules } = request;
  if (rules.timeout === undefined) return undefined;
  const options = { rules, ...request.options };
  const usualMs = (
    request.options?.electionTimeoutMs ?? getProtocol(protocol).options.defaults.electionTimeoutMs
  ).max;
  const sizes = request.nodes === undefined ? [3, 5] : [request.nodes];
  for (const [at, nodes] of sizes.entries())
    for (const test of [testLastingLeader, testFailover]) {
      const found = await test(
        { nodes, protocol, profile: 'raft-paper', awaitLeader: false, options },
        usualMs,
      );
      await report((at + 1) / sizes.length);
      if (found !== undefined) return found;
    }
  return undefined;
}

/** Finds timeouts that expire between heartbeats so often that no leader lasts. */
async function testLastingLeader(
  cluster: ScenarioDraft['cluster'],
  usualMs: number,
): Promise<Counterexample | undefined> {
  const healthy = createInitialNodeIds(cluster.nodes);
  const half = `${(WATCHED_TIMEOUTS * usualMs) / 2}ms`;
  const steps = [
    ...NETWORK,
    { campaign: 'n1', refused: 'allowed' },
    { stable: { healthy, commitWithin: half, noLeaderChange: half } },
    { end: 'run' },
  ];
  const found = await confirmDraft({ cluster, steps });
  return found && hasOnlyBriefLeaders(found.changed, LASTING_TIMEOUTS * usualMs * 1e6) ? found : undefined;
}

/** True if there were leaders, and no term lasted for `lastingNs`. */
function hasOnlyBriefLeaders({ events }: PlayedRun, lastingNs: number): boolean {
  const starts = [...events.filter(({ kind }) => kind === 'term'), ...events.slice(-1)].map(
    ({ atNs }) => atNs,
  );
  return (
    events.some((event) => event.kind === 'role' && event.to === 'leader') &&
    starts.every((atNs, at) => atNs - (starts[at - 1] ?? atNs) < lastingNs)
  );
}

/** Finds timeouts with which the followers of a crashed leader never elect another one. */
async function testFailover(
  cluster: ScenarioDraft['cluster'],
  usualMs: number,
): Promise<Counterexample | undefined> {
  // Two nodes, or a rule with large quorums, cannot survive the crash. Only the timeout is tested here.
  const { rules, ...others } = cluster.options as Pick<RuleSearchRequest, 'rules'>;
  if (cluster.nodes < 3) return undefined;
  const healthy = createInitialNodeIds(cluster.nodes).slice(1);
  const { draft, ...changed } = await playWithScaledDeadline(usualMs, async (longestMs) => {
    const stable = { healthy, commitWithin: `${DEADLINE_TIMEOUTS * longestMs}ms` };
    const steps = [
      ...NETWORK,
      { campaign: 'n1', refused: 'allowed' },
      { after: '100ms', kill: 'n1' },
      { stable },
      { end: 'run' },
    ];
    const scaled = {
      cluster: { ...cluster, options: { rules: { timeout: rules.timeout }, ...others } },
      steps,
    };
    return { ...(await playDraft(scaled)), draft: scaled };
  });
  return confirmPlayedDraft(draft, changed);
}
