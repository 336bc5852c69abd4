/** The cases of the campaign `remedies`. */
import { rm } from 'node:fs/promises';
import type { RemedyId } from '../../../src-main/formats/model/diagnosis.ts';
import type { EtcdFixture } from './etcd-fixture.ts';
import { getPeerUrl, type EtcdSetup } from './etcd-setup.ts';
import {
  bootstrapAgain,
  changeAddress,
  damageValue,
  damageWal,
  fillDatabase,
  raiseBothAlarms,
  raiseCorruptionAlarm,
  refoundCluster,
  removeMember,
  restartEmpty,
  startOwnCluster,
  waitForMismatches,
  writeToOwnCluster,
} from './faults.ts';

export interface RemedyCase extends EtcdSetup {
  /** The remedy that the lab must print. */
  readonly remedy: RemedyId;
  readonly inject: (fixture: EtcdFixture) => Promise<void>;
  /** Set to break the leader instead of a follower. */
  readonly breaksLeader?: true;
  /** Set to repair the cluster first, and then follow the same remedy again. */
  readonly isRepeated?: true;
  /** Set if the database is also full, so that its remedy must follow. Says what the first remedy does to NOSPACE. */
  readonly spaceAlarm?: 'kept' | 'cleared';
  /** Set to diagnose without the log of the faulty member. */
  readonly omitsOwnLog?: true;
  /** Changes the cluster between the diagnosis and the remedy. */
  readonly afterDiagnosis?: (fixture: EtcdFixture) => unknown;
  /** Replaces the right values of the remedy's variables. */
  readonly variables?: (fixture: EtcdFixture) => Readonly<Record<string, string>>;
  /** Matches the text of a step that the operator leaves out. */
  readonly skips?: RegExp;
  /** Set if the operator leaves the settings as they are, or exports them although etcd has a configuration file. */
  readonly mistake?: 'forgets' | 'exports';
  /** A line that is pasted after the safety checks. */
  readonly shell?: string;
  /** If set, this runs after the refusal. The operator then follows the remedy again, without a mistake. */
  readonly beforeRetry?: (fixture: EtcdFixture) => unknown;
  /** If set, the operator pastes every command despite errors. One must print this, and nothing may change. */
  readonly refusal?: RegExp;
  /** If set, the case is a control: the final check of the cluster must fail with this message. */
  readonly failure?: RegExp;
}

const SMALL_QUOTA = { 'quota-backend-bytes': '4000000' };
const CORRUPTION_CHECK = { 'experimental-corrupt-check-time': '3s' };

const FULL: RemedyCase = {
  remedy: 'etcd-full-database',
  settings: () => SMALL_QUOTA,
  inject: fillDatabase,
};
const DAMAGED: RemedyCase = { remedy: 'etcd-damaged-data', inject: damageWal };
const CORRUPT: RemedyCase = {
  ...DAMAGED,
  settings: () => CORRUPTION_CHECK,
  inject: raiseCorruptionAlarm,
};
const REMOVED: RemedyCase = { remedy: 'etcd-removed-member', inject: removeMember };
const MOVED: RemedyCase = { remedy: 'etcd-changed-address', inject: changeAddress };
const SEPARATE: RemedyCase = { remedy: 'etcd-wrong-cluster', inject: startOwnCluster };
const HAS_OWN_WRITES = /STOP: this member may hold writes/;
const NEEDS_OTHERS = /STOP: this needs one faulty voter and two or more other voters/;
const DIFFERS = /STOP: the members differ/;
const LACKS_SETTINGS = /STOP: .* lacks .*\nNext: do not start etcd/;

const SEPARATE_WAL: RemedyCase = { ...REMOVED, settings: ({ folder }) => ({ 'wal-dir': `${folder}-wal` }) };
const REFOUNDED: RemedyCase = { ...SEPARATE, isGrown: true, inject: refoundCluster };
const LEARNER: EtcdSetup = { isGrown: true, hasLearner: true };
const EXPORTED: Partial<RemedyCase> = {
  place: 'config-file',
  mistake: 'exports',
  refusal: LACKS_SETTINGS,
  beforeRetry: () => {},
};
/** The operator even starts the member despite the refusal. It still has its damaged data, so it exits. */
const FORGETFUL: RemedyCase = {
  ...DAMAGED,
  isGrown: true,
  mistake: 'forgets',
  refusal: LACKS_SETTINGS,
  beforeRetry: ({ cluster, faulty }) => cluster.startInVain(faulty),
};

function mistakeMember({ second }: EtcdFixture): Record<string, string> {
  return { NAME: second.name, DATA_DIR: second.folder, PEER_URL: `http://${second.host}:${second.peerPort}` };
}

export const CASES: Readonly<Record<string, RemedyCase>> = {
  'full-database': FULL,
  'damaged-wal': DAMAGED,
  'damaged-leader': { ...DAMAGED, breaksLeader: true },
  'corruption-alarm': CORRUPT,
  'full-and-damaged': {
    ...DAMAGED,
    settings: () => SMALL_QUOTA,
    inject: (fixture) => fillDatabase(fixture).then(() => damageWal(fixture)),
    spaceAlarm: 'kept',
  },
  'full-and-corrupt': {
    ...DAMAGED,
    settings: () => ({ ...SMALL_QUOTA, ...CORRUPTION_CHECK }),
    inject: raiseBothAlarms,
    spaceAlarm: 'cleared',
  },
  'emptied-member': { ...DAMAGED, inject: restartEmpty },
  'removed-member': REMOVED,
  'changed-address': MOVED,
  'own-cluster': SEPARATE,
  'own-cluster-seen-by-peers': { ...SEPARATE, omitsOwnLog: true },
  'own-cluster-of-leader': { ...SEPARATE, omitsOwnLog: true, breaksLeader: true },
  'wrong-token': {
    ...SEPARATE,
    settings: ({ name }) => ({ 'initial-cluster-token': name === 'gamma' ? 'other' : 'usual' }),
    inject: waitForMismatches,
  },
  'tls-full-database': { ...FULL, hasTls: true },
  'separate-wal': SEPARATE_WAL,
  'beside-learner': { ...DAMAGED, ...LEARNER },
  'already-bootstrapped': { ...DAMAGED, inject: bootstrapAgain },
  'emptied-first-member': { ...DAMAGED, isGrown: true, inject: bootstrapAgain },
  'empty-folder': { ...DAMAGED, afterDiagnosis: (fixture) => fixture.wipe() },
  'missing-folder': { ...DAMAGED, afterDiagnosis: ({ faulty }) => rm(faulty.folder, { recursive: true }) },

  'forgotten-flags': FORGETFUL,
  'forgotten-environment': { ...FORGETFUL, place: 'environment' },
  'forgotten-manifest': { ...FORGETFUL, place: 'manifest', hasTls: true },
  'exported-beside-file': { ...FORGETFUL, place: 'config-file', hasTls: true, mistake: 'exports' },
  'own-cluster-exported': { ...SEPARATE, ...EXPORTED, hasTls: true },
  'same-cluster-id': { ...REFOUNDED, ...EXPORTED },
  'forgotten-address': {
    ...MOVED,
    afterDiagnosis: (fixture) =>
      fixture.configure(fixture.faulty, { 'initial-advertise-peer-urls': getPeerUrl(fixture.faulty, {}) }),
    mistake: 'forgets',
    refusal: LACKS_SETTINGS,
    beforeRetry: () => {},
  },
  'full-with-learner': {
    ...FULL,
    ...LEARNER,
    refusal: /STOP: the learner delta/,
    beforeRetry: (fixture) => fixture.promoteLearner(),
  },

  'unnamed-wal': {
    ...SEPARATE_WAL,
    variables: () => ({ WAL_DIR: '' }),
    refusal: /STOP: the member's wal-dir/,
  },
  'no-certificates': {
    ...FULL,
    hasTls: true,
    shell: 'unset ETCDCTL_CERT ETCDCTL_KEY',
    refusal: /STOP: could not check the alarm list/,
  },
  'same-cluster-id-with-writes': {
    ...REFOUNDED,
    afterDiagnosis: (fixture) => fixture.write(fixture.faulty),
    refusal: HAS_OWN_WRITES,
  },
  'no-quorum': {
    ...DAMAGED,
    afterDiagnosis: (fixture) => damageWal(fixture, fixture.second),
    refusal: /STOP: could not check .*\nNext: .*Disaster recovery/,
  },
  'second-member-differs': {
    ...DAMAGED,
    afterDiagnosis: (fixture) =>
      damageValue(fixture, fixture.second).then(() => fixture.write(fixture.second)),
    refusal: DIFFERS,
  },
  'healthy-member-named': { ...SEPARATE, variables: mistakeMember, refusal: DIFFERS },
  'one-other-member': { ...REMOVED, variables: mistakeMember, refusal: NEEDS_OTHERS },
  'single-member': {
    ...SEPARATE,
    variables: ({ faulty }) => ({ ENDPOINT: `http://127.0.0.1:${faulty.apiPort}` }),
    refusal: NEEDS_OTHERS,
  },
  'own-writes': { ...SEPARATE, inject: writeToOwnCluster, refusal: HAS_OWN_WRITES },
  'removed-with-own-writes': {
    ...SEPARATE,
    inject: (fixture) => removeMember(fixture).then(() => writeToOwnCluster(fixture)),
    refusal: HAS_OWN_WRITES,
  },
  'removed-with-unlogged-writes': { ...REMOVED, afterDiagnosis: writeToOwnCluster, refusal: HAS_OWN_WRITES },
  'damaged-with-unlogged-writes': { ...DAMAGED, afterDiagnosis: writeToOwnCluster, refusal: HAS_OWN_WRITES },
  'still-running': { ...CORRUPT, skips: /^Stop etcd/, refusal: /STOP: etcd is still running/ },
  'already-repaired': { ...DAMAGED, isRepeated: true, refusal: /STOP: this member is healthy/ },
  'no-backup': { ...DAMAGED, skips: /save a snapshot/, refusal: /STOP: there is no backup/ },
  'unset-variables': { ...DAMAGED, skips: /^Run bash/, refusal: /STOP: could not check without OWN_URL/ },
  'empty-name': { ...MOVED, variables: () => ({ NAME: '' }), refusal: /STOP: could not check without NAME/ },
  'full-with-member-down': {
    ...FULL,
    afterDiagnosis: ({ cluster, faulty }) => cluster.stop(faulty),
    refusal: /STOP: could not check all of the members/,
  },

  'without-start-guard': {
    ...SEPARATE,
    place: 'config-file',
    mistake: 'exports',
    shell: 'can_start() { true; }',
    failure: /second cluster acknowledged/,
  },
  'without-learner-guard': {
    ...FULL,
    ...LEARNER,
    shell: 'no_learner() { true; }; etcdctl() { command etcdctl "$@" || [ "$3" = defrag ]; }',
    failure: /accepts a write|alarm/,
  },
  'without-compaction': { ...FULL, skips: /^Delete the old revisions/, failure: /accepts a write|alarm/ },
  'without-member-update': {
    ...MOVED,
    skips: /^Change the peer URL/,
    failure: /accepts a write|member list/,
  },
  'without-remove-and-add': {
    ...DAMAGED,
    inject: restartEmpty,
    skips: /^(?:Remove|Add|Disarm) the/,
    failure: /gamma accepts a write/,
  },
  'discarded-writes': {
    ...SEPARATE,
    inject: writeToOwnCluster,
    variables: () => ({ DISCARD_WRITES: 'yes' }),
    failure: /lacks 1 of the acknowledged writes/,
  },
};
