/**
 * Chooses the Raft group that becomes the run. The logs may cover several programs, several clusters of one
 * program, or servers that each run thousands of groups.
 */
import { pluralizePlain } from '../../text/words.ts';
import type { GroupChoice, RaftGroupSummary } from '../../formats/model/exchange-formats.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { selectGroupLogs } from './group-logs.ts';
import { ONLY_GROUP, surveyGroups, type GroupActivity } from './group-survey.ts';
import type { ServerLog } from '../reading/server-log.ts';
import { selectServerLogs } from './whole-servers.ts';
import { splitClusters, type ClusterLogs } from './split-clusters.ts';

interface ChosenCluster {
  readonly logs: readonly ServerLog[];
  /** Sentences that tell the user what was left out. */
  readonly notes: readonly string[];
  /** Absent if the logs hold only one group. */
  readonly groups?: GroupChoice;
  /** True if the logs show only the servers and no Raft group, so that roles, terms and votes are unknown. */
  readonly hasNoGroup?: true;
}

interface Candidate {
  readonly id: string;
  readonly cluster: ClusterLogs;
  readonly group: string;
  readonly activity: GroupActivity | undefined;
}

/** The programs that run many groups: their word for a group, and how to make them log elections. */
const SHARDED: Readonly<Record<string, { readonly noun: string; readonly remedy: string }>> = {
  TiKV: {
    noun: 'region',
    remedy: 'TiKV logs them at level INFO. Provide logs of that level around the incident.',
  },
  CockroachDB: {
    noun: 'range',
    remedy: 'CockroachDB logs them only if its nodes are started with --vmodule=raft=2.',
  },
  Fabric: {
    noun: 'channel',
    remedy: 'Fabric logs them at level INFO. Provide logs of that level around the incident.',
  },
};
const LISTED_MAX = 50;
const NAMED_MAX = 5;
const LOSSES = { crash: 'lost a leader in a crash', quorum: 'had a leader that lost its quorum' } as const;

/**
 * Returns the logs of the wanted group. By default, that is the group with the most elections, and among equals
 * one that lost a leader.
 *
 * @param wanted The id of a group, or the name of a program.
 * @throws ExchangeError if there is no such group.
 */
export function chooseCluster(logs: readonly ServerLog[], wanted?: string): ChosenCluster {
  if (wanted === undefined && logs.every(({ system }) => system === 'unknown'))
    return { logs, notes: [], hasNoGroup: true };
  const clusters = splitClusters(logs);
  // CockroachDB writes range 7 as `r7`.
  const id = wanted
    ?.trim()
    .toLowerCase()
    .replace(/^r(?=\d+$)/, '');
  const candidates = clusters
    .flatMap((cluster) => listCandidates(cluster, clusters, id))
    .sort(compareCandidates);
  const withoutElections = clusters.filter((one) => !candidates.some((it) => it.cluster === one));
  const groupless = withoutElections.find(({ program }) =>
    id === undefined ? candidates.length === 0 : id === toId(program),
  );
  // A log without elections, as CockroachDB writes by default, still shows the trouble of its server.
  if (groupless !== undefined) {
    const notes = [`Leaders are unknown. ${withoutElections.flatMap(explainNoElections).join(' ')}`];
    return { logs: selectServerLogs(groupless.logs), notes, hasNoGroup: true };
  }
  if (candidates.length === 0) throw new ExchangeError(clusters.flatMap(explainNoElections).join(' '));
  const chosen =
    candidates.find((one) => id === undefined || one.id === id || toId(one.cluster.program) === id) ??
    // PD embeds etcd, and earlier versions listed it under that name.
    candidates.find((one) => id === 'etcd' && one.cluster.program === 'PD');
  if (chosen === undefined)
    throw new ExchangeError(
      `The logs have no Raft group "${wanted}". Choose one of these: ${list(candidates)}.`,
    );
  const { cluster, group } = chosen;
  const own = group === ONLY_GROUP ? cluster.logs : selectGroupLogs(cluster.logs, group);
  const others = candidates.filter((one) => one !== chosen);
  const notes = [
    ...explainChoice(chosen, others, id === undefined),
    ...withoutElections.flatMap(explainNoElections),
    ...explainOmissions(chosen, own),
  ];
  if (others.length === 0) return { logs: own, notes };
  const listed = [chosen, ...others.slice(0, LISTED_MAX - 1)].map(summarize);
  return { logs: own, notes, groups: { chosen: chosen.id, count: candidates.length, listed } };
}

function listCandidates(cluster: ClusterLogs, all: readonly ClusterLogs[], wanted?: string): Candidate[] {
  const { program, number, logs } = cluster;
  if (!(program in SHARDED)) {
    // Counting takes another pass over the logs, so it is skipped if nothing depends on it.
    const activity =
      all.length > 1 || program === 'InfluxDB' ? surveyGroups(logs).get(ONLY_GROUP) : undefined;
    const id = toId(number === undefined ? program : `${program}-${number}`);
    return [{ id, cluster, group: ONLY_GROUP, activity }];
  }
  const prefix = all.filter((one) => one.program in SHARDED).length > 1 ? `${toId(program)}-` : '';
  return [...surveyGroups(logs, wanted?.slice(prefix.length))]
    .filter(([, activity]) => activity.hasRoleChange)
    .map(([group, activity]) => ({ id: prefix + group, cluster, group, activity }));
}

function toId(name: string): string {
  return name.toLowerCase().replace(/[/ ]/g, '-');
}

function compareCandidates(a: Candidate, b: Candidate): number {
  const hasLoss = ({ activity }: Candidate): number => Number(activity?.loss !== undefined);
  return (
    (b.activity?.elections ?? 0) - (a.activity?.elections ?? 0) ||
    hasLoss(b) - hasLoss(a) ||
    (a.activity?.transfers ?? 0) - (b.activity?.transfers ?? 0) ||
    a.group.localeCompare(b.group, 'en', { numeric: true })
  );
}

function summarize({ id, cluster: { program, number, logs }, group, activity }: Candidate): RaftGroupSummary {
  const elections = activity?.elections ?? 0;
  if (group !== ONLY_GROUP) return { id, name: `${program} ${SHARDED[program]?.noun} ${group}`, elections };
  return { id, name: number === undefined ? program : `${program} cluster of ${logs[0]?.file}`, elections };
}

function describe(candidate: Candidate): string {
  const { id, name, elections } = summarize(candidate);
  const idText = name.toLowerCase().endsWith(id) ? '' : `id ${id}, `;
  return `${name} (${idText}${pluralizePlain(elections, 'election')})`;
}

function list(candidates: readonly Candidate[]): string {
  const more = candidates.length - NAMED_MAX;
  return candidates.slice(0, NAMED_MAX).map(describe).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

function explainChoice(chosen: Candidate, others: readonly Candidate[], isDefault: boolean): string[] {
  const shown = `The run shows ${describe(chosen)}`;
  const [next] = others;
  if (next === undefined) return chosen.group === ONLY_GROUP ? [] : [`${shown}.`];
  const loss = chosen.activity?.loss;
  const why = isDefault ? ` No group has more elections${loss ? `, and this one ${LOSSES[loss]}` : ''}.` : '';
  return [
    `${shown}, one of ${others.length + 1} Raft groups in the logs.${why} It leaves out ${list(others)}. To see another group, open the logs again and choose it, or import them with an option such as --group ${next.id}.`,
  ];
}

function explainNoElections({ program }: ClusterLogs): string[] {
  const sharded = SHARDED[program];
  return sharded ? [`The ${program} logs contain no election messages. ${sharded.remedy}`] : [];
}

function explainOmissions(chosen: Candidate, own: readonly ServerLog[]): string[] {
  const { cluster, activity } = chosen;
  if (cluster.program === 'InfluxDB' && activity?.hasCandidate !== true)
    return ['The logs show no candidates. InfluxDB logs elections only if cluster-tracing is turned on.'];
  const kept = new Set(own.map(({ file }) => file));
  const left = [...new Set(cluster.logs.map(({ file }) => file))].filter((file) => !kept.has(file));
  if (left.length === 0) return [];
  const files = left.length > NAMED_MAX ? `${left.length} files` : left.join(', ');
  return [`The run leaves out the logs that do not mention ${summarize(chosen).name}: ${files}.`];
}
