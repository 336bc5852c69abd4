/** Names an incident in a few words. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type ClaimOf, type IncidentClaim } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { formatDuration } from '../../text/time-format.ts';
import { EXIT_VERBS } from '../../trace/wording/describe-leader-loss.ts';
import { describeServerWarning } from '../../trace/wording/describe-server-warning.ts';
import { formatList, capitalize } from '../wording/format.ts';
import { capitalizeClause } from '../wording/fault-phrases.ts';
import { formatFaultsHeading, hedge, selectFaults, type FaultClaim } from './fault-sentences.ts';

export type Claimed = Pick<Incident, 'kind' | 'claims' | 'toNs'>;
export type TroubleClaim = ClaimOf<(typeof TROUBLE_TYPES)[number]>;

export const TROUBLE_TYPES = [
  'space-alarm',
  'slow-syncs',
  'crash-loop',
  'cannot-catch-up',
  'failed-elections',
  'lost-contact',
  'warnings',
] as const;

interface IncidentTitle {
  /** The title on its own, and inside a sentence. The name of a member keeps its case. */
  readonly heading: string;
  readonly phrase: string;
  /** The member with whose name the title begins, if it is about only one. */
  readonly member?: NodeId | undefined;
}

function startWithWord(phrase: string): IncidentTitle {
  return { heading: capitalize(phrase), phrase };
}

function startWithName(phrase: string, nodes: readonly (NodeId | null)[]): IncidentTitle {
  const [member, other] = new Set(nodes);
  return { heading: phrase, phrase, member: other === undefined ? (member ?? undefined) : undefined };
}

function getFaultsTitle(faults: readonly FaultClaim[]): IncidentTitle {
  const nodes = faults.map((fault) => (fault.type === 'node-down' ? fault.node : null));
  const title = startWithName(formatFaultsHeading(faults), nodes);
  const named = faults.map((fault) => (fault.type === 'node-down' ? { targets: [fault.node] } : fault));
  return { ...title, heading: capitalizeClause(title.phrase, named) };
}

export function getIncidentTitle({ kind, claims }: Claimed): IncidentTitle {
  if (kind === 'leader-lost') return startWithWord(formatLossTitle(claims));
  if (kind === 'writes-stalled') return startWithWord('writes stalled');
  if (kind === 'no-leader')
    return startWithWord(
      `no leader was ${selectClaims(claims, 'leaderless').length > 0 ? 'elected' : 'seen'}`,
    );
  const troubles = selectClaims(claims, ...TROUBLE_TYPES);
  const named = troubles.filter(({ type }) => type === kind);
  const faults = selectFaults(claims, 'meanwhile');
  const first = named[0] ?? (faults.length === 0 ? troubles[0] : undefined);
  if (first === undefined) return getFaultsTitle(faults);
  const emptied = selectClaims(claims, 'warnings').flatMap(({ about, node }) =>
    about === 'empty-restart' ? node : [],
  );
  if (emptied.length > 0)
    return startWithName(`${formatList([...new Set(emptied)].sort())} restarted without data`, emptied);
  const phrase = formatTroubleHeading(addUpPeers(first, claims), named);
  if (first.type === 'space-alarm' || first.node === null) return startWithWord(phrase);
  return startWithName(
    phrase,
    [first, ...named].map(({ node }) => node),
  );
}

/** A title that names no peer counts the member's warnings about all of them. */
function addUpPeers(first: TroubleClaim, claims: readonly IncidentClaim[]): TroubleClaim {
  if (first.type !== 'warnings' || first.peer !== undefined) return first;
  const alike = selectClaims(claims, 'warnings').filter(
    ({ node, about }) => node === first.node && about === first.about,
  );
  return { ...first, times: alike.reduce((sum, { times }) => sum + times, 0) };
}

/** Warnings about several peers are titled after the first, which must be the one that the cause explains. */
export function putExplainedFirst(incident: Claimed & Pick<Incident, 'causes'>): Claimed {
  const { kind, claims, causes } = incident;
  const rank = (claim: IncidentClaim): number =>
    Number(claim.type === 'warnings' && claim.peer !== undefined && claim.peer === causes[0]?.node) +
    2 * Number(claim.type === 'warnings' && claim.about === causes[0]?.warning);
  return kind === 'fault' ? { ...incident, claims: claims.toSorted((a, b) => rank(b) - rank(a)) } : incident;
}

function formatLossTitle(claims: readonly IncidentClaim[]): string {
  const [loss] = selectClaims(claims, 'leader-lost');
  const triggers = selectFaults(claims, 'trigger');
  if (!loss) return `the leader was lost${triggers.length > 0 ? `: ${formatFaultsHeading(triggers)}` : ''}`;
  const own = selectClaims(triggers, 'fault-active').find(({ evidence }) =>
    evidence.some((id) => loss.evidence.includes(id)),
  );
  const why =
    loss.how === 'lost-quorum'
      ? formatFaultsHeading(triggers)
      : loss.how === 'went-down' && own && formatFaultsHeading([own]);
  return `leader ${loss.node} ${formatLossVerb(loss)}${why ? `: ${why}` : ''}`;
}

/** Returns what happened to a leader, as a phrase that follows its name. */
export function formatLossVerb(loss: ClaimOf<'leader-lost'>): string {
  const { how, outage } = loss;
  if (how === 'went-down')
    return hedge(
      outage === undefined ? 'went down' : outage === 'stopped' ? 'was stopped' : EXIT_VERBS[outage],
      loss,
    );
  const verbs = {
    transferred: 'transferred its leadership',
    'lost-quorum': 'lost its quorum',
    'stepped-down': 'stepped down',
    deposed: 'was deposed',
    replaced: 'was replaced',
    unknown: 'lost its leadership',
  };
  return hedge(verbs[how], loss);
}

/** @param alike The claims of the same type, whose members the heading names too. */
export function formatTroubleHeading(claim: TroubleClaim, alike: readonly TroubleClaim[] = []): string {
  const node = claim.node ?? 'a node';
  switch (claim.type) {
    case 'space-alarm':
      return `the space alarm was raised${claim.node === null ? '' : ` for ${node}`}`;
    case 'slow-syncs':
      return formatSlowSyncs(alike.length > 0 ? alike : [claim], node);
    case 'crash-loop':
      return `${node} ${hedge('crashed', claim)} ${claim.times} times in a row`;
    case 'cannot-catch-up':
      return `${node} ${hedge('could not catch up', claim)}`;
    case 'failed-elections':
      return `${node} started ${claim.times === 1 ? 'an election' : `${claim.times} elections`} without winning`;
    case 'lost-contact':
      return `${node} lost contact with ${claim.leader === null ? 'its leader' : `leader ${claim.leader}`}${claim.times > 1 ? ` ${claim.times} times` : ''}`;
    case 'warnings': {
      const { about, times, worstNs, peer } = claim;
      return describeServerWarning(
        {
          source: node,
          about,
          times,
          forNs: 0,
          ...(worstNs && { worstNs }),
          ...(peer && { peer }),
        },
        'reported',
      );
    }
  }
}

function formatSlowSyncs(all: readonly TroubleClaim[], node: string): string {
  const times = all.reduce((sum, one) => sum + one.times, 0);
  const nodes = formatList([...new Set(all.map((one) => one.node ?? node))]);
  const worstNs = Math.max(...all.map((one) => one.worstNs ?? 0));
  const worst = worstNs === 0 ? '' : ` of ${times > 1 ? 'up to ' : ''}${formatDuration(worstNs)}`;
  return `${nodes} had ${times === 1 ? 'a slow sync' : `${times} slow syncs`}${worst}`;
}
