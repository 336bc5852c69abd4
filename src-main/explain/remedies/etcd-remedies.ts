/** The remedies for etcd. */
import type { RemedyId } from '../../formats/model/diagnosis.ts';
import type { Remedy, RemedyStep } from './remedy.ts';

const PAGES = {
  'Runtime reconfiguration': 'runtime-configuration',
  'Data Corruption': 'data_corruption',
  Maintenance: 'maintenance',
};

function linkTo(page: keyof typeof PAGES, section: string): { title: string; url: string } {
  return {
    title: `“${page}”, section “${section}”`,
    url: `https://etcd.io/docs/v3.5/op-guide/${PAGES[page]}/#${section.toLowerCase().replaceAll(' ', '-')}`,
  };
}

/** etcdctl rejects `--endpoints` if the operator has exported this variable. `:?` prevents a default endpoint. */
const ETCDCTL = 'ETCDCTL_ENDPOINTS=${ENDPOINT:?} etcdctl';
const OWN_ETCDCTL = 'ETCDCTL_ENDPOINTS=${OWN_URL:?} etcdctl';
const LIST_MEMBERS = `${ETCDCTL} member list -w table`;
const LIST_ALARMS = `${ETCDCTL} alarm list`;
const SHOW_STATUS = `${ETCDCTL} endpoint status --cluster -w table`;
const REVISION = "endpoint status -w fields | grep -E 'ClusterID|Revision'";
const KEYS = "get '' --prefix --keys-only --consistency s --limit 20";

const MANAGED = 'If k3s, RKE2, k0s, Talos or a Kubernetes operator manages etcd, follow its documentation.';
const MEMBER_SCOPE = `For one faulty voter among three or more. Without a quorum, see etcd’s “Disaster recovery”. ${MANAGED}`;

function confirm(sign: string, ...commands: string[]): RemedyStep {
  return {
    effect: 'none',
    text: `Set ENDPOINT to a working member’s client URL. Check that the list shows the right cluster. ${sign}`,
    command: [LIST_MEMBERS, SHOW_STATUS, ...commands].join('\n'),
  };
}

/** Reads the faulty member first, so that a write between the two commands cannot make it look ahead. */
function compareData(...commands: string[]): RemedyStep {
  return {
    effect: 'none',
    text: 'Set OWN_URL to the faulty member’s client URL. Do not continue if its revision is higher, or if the other members lack your keys: it may hold the only copy of the data. If it is down, its revision is unknown, so also read your most recent keys from ENDPOINT.',
    command: [`${OWN_ETCDCTL} ${REVISION}`, `${ETCDCTL} ${REVISION}`, `${ETCDCTL} ${KEYS}`, ...commands].join(
      '\n',
    ),
  };
}

const BACK_UP: RemedyStep = {
  effect: 'backup',
  text: 'Save a snapshot of a working member. Check that you are on the faulty member’s machine.',
};

const STILL_FAULTY = 'the member is still faulty, and all other voters are running.';
const REPLACEMENT = linkTo('Runtime reconfiguration', 'Replace a failed machine');

/** A member that is emptied but keeps its settings may start a second cluster. */
const REJOIN: RemedyStep = {
  effect: 'membership',
  text: 'Follow etcd’s procedure. Stop the member, and move its data and WAL aside; never delete them. Before it starts, set initial-cluster-state to existing, and initial-cluster to the list that is printed when you add the member. Set both where etcd reads them: a configuration file overrides flags and variables.',
  precondition: STILL_FAULTY,
  links: [REPLACEMENT],
};

export const ETCD_REMEDIES: Readonly<Record<RemedyId, Remedy>> = {
  'etcd-full-database': {
    title: 'Free space in the database',
    scope: `For a database that is full of old revisions. If current keys fill it, the alarm will return. ${MANAGED}`,
    steps: [
      confirm('The alarm must be NOSPACE, and a database must be near --quota-backend-bytes.', LIST_ALARMS),
      {
        effect: 'backup',
        text: 'Save a snapshot. Compaction discards history permanently: clients can no longer read older revisions, and a watcher that is behind must read its keys again.',
      },
      {
        effect: 'data',
        text: 'Follow etcd’s procedure to compact, defragment and disarm the alarm. Give each command your endpoint. Defragment every member, one at a time: it serves no requests meanwhile, and needs disk space for a second copy. A running learner cannot be defragmented, and raises the alarm again.',
        precondition: 'all members are running, and there is no CORRUPT alarm. Disarming clears every alarm.',
        links: [linkTo('Maintenance', 'Space quota')],
      },
      { effect: 'none', text: 'Repeat step 1. Expect no alarm, and every database well below the quota.' },
    ],
  },
  'etcd-damaged-data': {
    title: 'Replace the damaged member',
    scope: MEMBER_SCOPE,
    steps: [
      confirm(
        'Expect one member down, or a CORRUPT alarm and one different hash. If a data folder is empty, first check that its volume is mounted.',
        LIST_ALARMS,
        `${ETCDCTL} endpoint hashkv --cluster`,
      ),
      compareData(),
      BACK_UP,
      {
        ...REJOIN,
        text: `${REJOIN.text} Disarm a CORRUPT alarm only when all hashes are equal.`,
        links: [REPLACEMENT, linkTo('Data Corruption', 'Restoring a corrupted member')],
      },
    ],
  },
  'etcd-removed-member': {
    title: 'Add the removed member again',
    scope: `If the removal was intended, there is nothing to repair. ${MEMBER_SCOPE}`,
    steps: [
      confirm('It must have the former peers of the removed member, but not that member itself.'),
      compareData(),
      BACK_UP,
      { ...REJOIN, links: [linkTo('Runtime reconfiguration', 'Add a new member')] },
    ],
  },
  'etcd-wrong-cluster': {
    title: 'Rejoin the member that is in another cluster',
    scope: MEMBER_SCOPE,
    steps: [
      confirm(
        'Expect a different member list or cluster ID on the faulty member in step 2. Keep clients away from it, and save any keys that only it has: rejoining discards them.',
      ),
      compareData(`${OWN_ETCDCTL} member list -w table`, `${OWN_ETCDCTL} ${KEYS}`),
      BACK_UP,
      REJOIN,
    ],
  },
  'etcd-changed-address': {
    title: 'Update the address of the member',
    scope: MEMBER_SCOPE,
    steps: [
      confirm('The faulty member’s peer URL must have an address that its machine no longer has.'),
      compareData(),
      BACK_UP,
      {
        effect: 'membership',
        text: 'Follow etcd’s procedure, and keep the member’s data and WAL in place. Set its listen and advertise URLs where etcd reads them: a configuration file overrides flags and variables.',
        precondition: `the new address is permanent, any TLS certificates name it, ${STILL_FAULTY}`,
        links: [linkTo('Runtime reconfiguration', 'Update advertise peer URLs')],
      },
    ],
  },
};
