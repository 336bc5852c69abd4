/** The remedies for etcd. */
import type { RemedyId } from '../../api/index.ts';
import {
  ADDRESS_GUARD,
  BASIC_GUARDS,
  CLUSTER_GUARDS,
  MEMBER_GUARDS,
  OWN_WRITES_GUARD,
  PEERS_GUARD,
  QUOTA_GUARDS,
  REPLACEMENT_GUARDS,
  SPACE_GUARD,
} from './etcd-guards.ts';
import { ADDRESS_SETTINGS, JOIN_SETTINGS, SETTINGS_GUARDS } from './etcd-settings-guards.ts';
import type { Remedy, RemedyStep } from './remedy.ts';

const SELF_MANAGED =
  'If k3s, RKE2, k0s, Talos or a Kubernetes operator manages etcd, follow its documentation instead. If etcd has user authentication, follow the etcd documentation.';
const MEMBER_SCOPE = `For one faulty voter among three or more, which systemd, a script or kubeadm starts. Work on its machine, which may not be the one that logged the errors. Without a quorum, see “Disaster recovery” in the etcd documentation, and for another set-up, “Runtime reconfiguration”. ${SELF_MANAGED}`;

const BACKUP_VARIABLE = "BACKUP_DIR=''  # an existing folder with room for twice the data";
const MEMBER_VARIABLES = [
  "ENDPOINT=''    # the client URL of one healthy voter",
  "NAME=''        # the --name of the faulty member",
  "PEER_URL=''    # the peer URL at which the faulty member should be reached",
  "STARTED_BY=''  # the name of its systemd unit, or the path of its start script or kubeadm manifest",
  "DATA_DIR=''    # its --data-dir",
  "WAL_DIR=''     # its --wal-dir, if it has one",
  BACKUP_VARIABLE,
];

const LIST_MEMBERS = 'ctl member list -w table';
const SHOW_STATUS = 'ctl alarm list\nctl endpoint status --cluster -w table';

function prepare(variables: readonly string[], guards: readonly string[]): RemedyStep[] {
  return [
    {
      effect: 'none',
      text: 'Run bash, and use that session for every step. Fill in these variables. With TLS, also export ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.',
      command: variables.join('\n'),
    },
    {
      effect: 'none',
      text: 'Paste the safety checks. They change nothing. If a later step prints STOP, do what it says before you continue.',
      command: [BASIC_GUARDS, CLUSTER_GUARDS, ...guards].join('\n'),
    },
  ];
}

function confirm(sign: string, command: string): RemedyStep {
  return { effect: 'none', text: `Confirm the cause, without changing anything. ${sign}`, command };
}

function backUp(guards: string): RemedyStep {
  return {
    effect: 'backup',
    text: 'Check that the repair is safe, and save a snapshot.',
    command: `${guards} &&
  backup=$(mktemp -d "\${BACKUP_DIR:?}/etcd-XXXXXX") &&
  ctl snapshot save "$backup/snapshot.db" && echo OK`,
  };
}

const STOP: RemedyStep = {
  effect: 'stop',
  text: 'Stop etcd on the faulty member, and keep it from restarting. With kubeadm, move the manifest out of its folder, and set STARTED_BY to the new path.',
  precondition: 'the previous step printed OK.',
};

const CHANGE_SETTINGS: RemedyStep = {
  effect: 'none',
  text: 'Change the settings that this command prints, in the place that it names: the flags, the environment, the configuration file or the manifest. After editing a unit, run systemctl daemon-reload. Do not start etcd yet.',
  command: 'show_changes',
};

const START: RemedyStep = {
  effect: 'start',
  text: 'Start etcd through STARTED_BY, and run the next step at once. With kubeadm, move the manifest back.',
  precondition: 'the previous step printed OK.',
};

const VERIFY: RemedyStep = {
  effect: 'none',
  text: 'Check the result. Repeat this step while a member is catching up.',
  command: 'all_agree && healthy && echo OK',
};

const VERIFY_REPLACEMENT: RemedyStep = {
  ...VERIFY,
  command: 'has_joined && all_agree && has_space && healthy && echo OK',
};

/**
 * A member that is emptied but keeps its id has forgotten its votes, and panics when it hears from the leader. One
 * that is emptied but keeps its settings may start a second cluster, so the settings change before the data moves.
 */
function replaceMember(confirmation: RemedyStep, { isForeign = false } = {}): RemedyStep[] {
  const guards = [
    'backed_up',
    'can_start',
    'is_stopped',
    isForeign ? 'no_own_writes' : '{ knows_peers || no_own_writes; }',
    'others_agree',
    'is_broken',
  ];
  return [
    ...prepare(
      [...MEMBER_VARIABLES, "OWN_URL=''     # the client URL of the faulty member", 'DISCARD_WRITES=no'],
      [
        MEMBER_GUARDS,
        REPLACEMENT_GUARDS,
        SPACE_GUARD,
        OWN_WRITES_GUARD,
        ...(isForeign ? [] : [PEERS_GUARD]),
        SETTINGS_GUARDS,
        JOIN_SETTINGS,
      ],
    ),
    confirmation,
    backUp('filled OWN_URL && has flock && others_agree && is_broken && knows_setup'),
    STOP,
    CHANGE_SETTINGS,
    {
      effect: 'membership',
      text: 'Remove the member if it is listed, and move any data and WAL to the backup folder.',
      precondition:
        'the member is stopped and has the new settings, and all other members are healthy. If its data may hold writes from another cluster, this step refuses.',
      command: `${guards.join(' && ')} &&
  row=$(rows 1) && { [ -z "$row" ] || ctl member remove "\${row%%,*}"; } &&
  { [ ! -e "$WAL_DIR" ] || mv "\${WAL_DIR%/}" "$backup/wal"; } &&
  { [ ! -e "$DATA_DIR/member" ] || mv "$DATA_DIR/member" "$backup/"; } && echo OK`,
    },
    {
      effect: 'membership',
      text: 'Add the member as a voter with a new id. If etcd answers “unhealthy cluster”, repeat this step after five seconds.',
      precondition: 'the old data was moved, and all other members are healthy.',
      command: `backed_up && can_start && is_empty && others_agree &&
  ctl member add "$NAME" --peer-urls "$PEER_URL" >/dev/null && echo OK`,
    },
    START,
  ];
}

export const ETCD_REMEDIES: Readonly<Record<RemedyId, Remedy>> = {
  'etcd-full-database': {
    title: 'Free space in the database',
    scope: `For a database that is full of old revisions. If current keys fill it, the alarm returns: see “Maintenance” in the etcd documentation. ${SELF_MANAGED}`,
    steps: [
      ...prepare(["ENDPOINT=''    # the client URL of one voter", BACKUP_VARIABLE], [QUOTA_GUARDS]),
      confirm('The alarm is NOSPACE, and a database is near --quota-backend-bytes.', SHOW_STATUS),
      backUp('is_full && no_learner && all_agree'),
      {
        effect: 'data',
        text: 'Delete the old revisions. If etcd answers that the revision has been compacted, continue.',
        precondition: 'no client needs an old revision. A watcher that is behind must read its keys again.',
        command: `backed_up && is_full && all_agree &&
  ctl compact --physical --command-timeout 10m "$(ctl endpoint status -w fields | field Revision)"`,
      },
      {
        effect: 'data',
        text: 'Defragment the members, and disarm the alarm. Each member in turn serves no requests meanwhile.',
        precondition: 'the data volume of every member has room for a second copy of the database.',
        command: `backed_up && is_full && all_agree &&
  ctl defrag --cluster --command-timeout 10m && is_full && ctl alarm disarm`,
      },
      {
        effect: 'none',
        text: `${VERIFY.text} Every database must now be well below the quota, or the alarm will return.`,
        command: `ctl endpoint status --cluster -w table\nno_alarm && ${VERIFY.command}`,
      },
    ],
  },
  'etcd-damaged-data': {
    title: 'Replace the damaged member',
    scope: MEMBER_SCOPE,
    steps: [
      ...replaceMember(
        confirm(
          'Only this member is down, or only its hash differs during a CORRUPT alarm. If its data folder is empty or missing, first check that its volume is mounted.',
          `${SHOW_STATUS}\nctl endpoint hashkv --cluster`,
        ),
      ),
      {
        effect: 'alarm',
        text: 'Disarm the corruption alarm, if there is one. That also clears a NOSPACE alarm, until a write raises it again. Repeat this step while the member is catching up.',
        precondition: 'all members have the same data.',
        command: `backed_up && has_joined && all_agree && alarms=$(ask alarm list) &&
  { [[ $alarms != *CORRUPT* ]] || ctl alarm disarm; }`,
      },
      VERIFY_REPLACEMENT,
    ],
  },
  'etcd-removed-member': {
    title: 'Add the removed member again',
    scope: `If the removal was intended, there is nothing to repair. ${MEMBER_SCOPE}`,
    steps: [
      ...replaceMember(
        confirm('The list has the former peers of this member, but not the member itself.', LIST_MEMBERS),
      ),
      VERIFY_REPLACEMENT,
    ],
  },
  'etcd-wrong-cluster': {
    title: 'Rejoin the member that is in another cluster',
    scope: `This member may hold the only copy of the original data, if the others were restarted empty. Continue only if the others have your keys. ${MEMBER_SCOPE}`,
    steps: [
      ...replaceMember(
        confirm(
          'The faulty member has another member list or cluster ID, or does not answer. The first member of a cluster can have the same ID and list only itself. If it lists keys, the other members may lack them: save those that you need now. Keep clients away from it.',
          `${LIST_MEMBERS}
ENDPOINT=$OWN_URL ${LIST_MEMBERS}
ctl endpoint status -w fields | field ClusterID
ENDPOINT=$OWN_URL ctl endpoint status -w fields | field ClusterID
ENDPOINT=$OWN_URL ctl get '' --prefix --keys-only --consistency s --limit 20`,
        ),
        { isForeign: true },
      ),
      VERIFY_REPLACEMENT,
    ],
  },
  'etcd-changed-address': {
    title: 'Update the address of the member',
    scope: MEMBER_SCOPE,
    steps: [
      ...prepare(MEMBER_VARIABLES, [MEMBER_GUARDS, ADDRESS_GUARD, SETTINGS_GUARDS, ADDRESS_SETTINGS]),
      confirm(
        'The listed peer URL of this member has an address that its machine no longer has.',
        `${LIST_MEMBERS}\nip -brief address`,
      ),
      backUp('others_agree && knows_setup && is_intact'),
      STOP,
      CHANGE_SETTINGS,
      {
        effect: 'membership',
        text: 'Change the peer URL in the member list.',
        precondition:
          'the new address is permanent, any TLS certificates of the member name it, and all other members are healthy.',
        command: `backed_up && can_start && others_agree && is_intact &&
  ctl member update "$(rows 1 | cut -d, -f1)" --peer-urls "$PEER_URL" && echo OK`,
      },
      START,
      VERIFY,
    ],
  },
};
