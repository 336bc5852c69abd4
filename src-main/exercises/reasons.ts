/** Why an objective is not met yet: what comes next, and how things stand. Pure. */
import type { NodeId } from '../consensus/replica.ts';
import { countHeld } from '../trace/model/held.ts';
import type { ClusterState } from '../trace/model/state.ts';
import type { Exercise } from './exercise.ts';
import { IN_PANEL, type Act, type InPanel, type Moment, type OfferStanding, type Wanted } from './moments.ts';

/** With the node that is meant, or without one. */
const ACTS_IN_WORDS: Readonly<Record<Act, readonly [one: (node: string) => string, any: string]>> = {
  kill: [(node) => `kill ${node}`, 'kill a node'],
  restart: [(node) => `start ${node} again (“Restart”)`, 'start a dead node again (“Restart”)'],
  pause: [(node) => `pause ${node}`, 'pause a node'],
  resume: [(node) => `let ${node} go on`, 'let a paused node go on'],
  partition: [() => 'make the cut', 'make the cut'],
  heal: [(node) => `heal ${node} (“Heal all”)`, 'heal what is broken (“Heal all”)'],
  release: [(node) => `deliver a message held before ${node}`, 'press “Deliver” at one of the held messages'],
  campaign: [
    (node) => `select ${node} and press “Time out”, so that it stands for election`,
    'select a node and press “Time out”, so that it stands for election',
  ],
  transfer: [(node) => `let ${node} take over`, 'let another node take over'],
  workload: [(node) => `change the workload of ${node}`, 'change the workload'],
  add: [(node) => `add ${node}`, 'add a node'],
  remove: [(node) => `remove ${node}`, 'remove a node'],
  promote: [
    (node) => `make ${node} a voter (select it, “Promote”)`,
    'make a learner a voter (select it, “Promote”)',
  ],
  replace: [
    (node) => `replace the disk of ${node} (select it, “Replace the disk”)`,
    'replace a disk (select its node, “Replace the disk”)',
  ],
  'lying-disk': [(node) => `let the disk of ${node} lie about syncs`, 'let a disk lie about syncs'],
};

const PANEL_IN_WORDS: Readonly<Record<InPanel, string>> = {
  point: 'Next: select the event, and press “This is it”.',
  answer: 'Next: answer the question.',
};

/** What is looked for, and not brought about: how things stand says nothing of it. */
export function panelWords({ did }: Moment): string | undefined {
  const asked = IN_PANEL.find((one) => one === did);
  return asked && PANEL_IN_WORDS[asked];
}

export function awaitedWords(
  { did, when, none, for: forMs }: Moment,
  { offers }: Pick<Exercise, 'offers'>,
  named: ReadonlyMap<string, NodeId>,
): string {
  const lasting = forMs === undefined ? '' : ` for ${forMs / 1000} s`;
  const said = (sentence: string): string =>
    sentence.replace(/\$[a-z0-9-]+/g, (name) => named.get(name) ?? name);
  if (when !== undefined)
    return `Still to come: ${offerWords(when, offers) ?? `“${said(when.sentence)}”`}${lasting}.`;
  if (none !== undefined)
    return `Next: wait${lasting}. In that time this must not happen: ${said(none.sentence)}.`;
  if (typeof did === 'string') {
    const offer = offers[did];
    return `Next: ${offer === undefined ? ACTS_IN_WORDS[did as Act][1] : `press “${offer.label}”`}.`;
  }
  const [act, who = ''] = Object.entries(did ?? {})[0] ?? [];
  const node = who === 'leader' ? 'the leader' : who === 'follower' ? 'a follower' : who;
  return `Next: ${ACTS_IN_WORDS[act as Act][0](node)}.`;
}

const ANSWERED: Readonly<Record<OfferStanding, string>> = {
  open: 'has no answer',
  acknowledged: 'is answered: ok',
  failed: 'fails',
};

/** What becomes of what a button asked for, by what the button says; undefined for any other condition. */
function offerWords(when: Wanted, offers: Exercise['offers']): string | undefined {
  if (when.kind !== 'offer' && when.kind !== 'offer-gives') return undefined;
  const label = `“${offers[when.offer]?.label ?? when.offer}”`;
  return when.kind === 'offer'
    ? `${label} ${ANSWERED[when.standing]}`
    : `${label} is answered: ${when.value}`;
}

/** `Now n1 leads term 1; n3 is down; 2 messages are held.` */
export function standingWords({ nodes }: Pick<ClusterState, 'nodes'>): string {
  const leaders = nodes
    .filter(({ role, status }) => role === 'leader' && status === 'running')
    .map(({ id, term }) => `${id} leads term ${term}`);
  const down = nodes
    .filter(({ status }) => ['killed', 'stopped', 'failed'].includes(status))
    .map(({ id }) => id);
  const isLed = nodes.every(({ role }) => role !== 'proposer');
  const held = nodes.reduce((sum, node) => sum + countHeld(node), 0);
  const parts = [
    ...(leaders.length === 0 && isLed ? ['nobody leads'] : leaders),
    ...(down.length === 0 ? [] : [`${enumerated(down)} ${down.length === 1 ? 'is' : 'are'} down`]),
    ...(held === 0 ? [] : [held === 1 ? '1 message is held' : `${held} messages are held`]),
  ];
  return parts.length === 0 ? '' : `Now ${parts.join('; ')}.`;
}

function enumerated(parts: readonly string[]): string {
  const last = parts.at(-1) ?? '';
  return parts.length < 2 ? last : `${parts.slice(0, -1).join(', ')} and ${last}`;
}
