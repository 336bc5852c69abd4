/** The cases of the campaign `remedies`. */
import type { RemedyId } from '../../../src-main/api/index.ts';
import type { EtcdFixture, EtcdSetup } from './etcd-fixture.ts';
import {
  bootstrapAgain,
  changeAddress,
  damageWal,
  fillDatabase,
  raiseCorruptionAlarm,
  removeMember,
  startOwnCluster,
} from './faults.ts';
import { freeSpace, replaceMember, updateAddress } from './repairs.ts';

export interface RemedyCase extends EtcdSetup {
  readonly remedy: RemedyId;
  readonly inject: (fixture: EtcdFixture) => Promise<void>;
  readonly repair: (fixture: EtcdFixture) => Promise<void>;
  /** What the printed commands must show before the repair. */
  readonly sign?: RegExp;
  readonly breaksLeader?: true;
  /** Set if ENDPOINT belongs to a second cluster, which is in this state. */
  readonly otherCluster?: 'healthy' | 'full';
  /** Set if OWN_URL and the working folder belong to a healthy member. */
  readonly isOnWrongMachine?: true;
  /** Set to paste the commands of every remedy, and not only of the diagnosed one. */
  readonly pastesAll?: true;
}

const FULL: RemedyCase = {
  remedy: 'etcd-full-database',
  flags: ['--quota-backend-bytes=4000000'],
  inject: fillDatabase,
  repair: freeSpace,
};
const DAMAGED: RemedyCase = {
  remedy: 'etcd-damaged-data',
  inject: damageWal,
  repair: replaceMember,
  sign: /"Revision" : \d\d[^]*k0000/,
};

export const CASES: Readonly<Record<string, RemedyCase>> = {
  'full-database': { ...FULL, sign: /alarm:NOSPACE/ },
  'damaged-leader': { ...DAMAGED, breaksLeader: true },
  'corruption-alarm': {
    ...DAMAGED,
    flags: ['--experimental-corrupt-check-time=3s'],
    inject: raiseCorruptionAlarm,
    sign: /alarm:CORRUPT[^]*k0000/,
  },
  'removed-leader': { ...DAMAGED, remedy: 'etcd-removed-member', inject: removeMember, breaksLeader: true },
  'separate-cluster': {
    ...DAMAGED,
    remedy: 'etcd-wrong-cluster',
    inject: startOwnCluster,
    sign: /"Revision" : 1\n.*\n"Revision" : \d\d/,
  },
  'changed-address': {
    remedy: 'etcd-changed-address',
    inject: changeAddress,
    repair: updateAddress,
    sign: /gamma \| http:\/\/127.0.1.3:/,
  },
  'full-and-other-healthy': { ...FULL, otherCluster: 'healthy' },
  'full-and-other-full': { ...FULL, otherCluster: 'full' },
  'other-cluster': { ...DAMAGED, inject: bootstrapAgain, otherCluster: 'healthy', pastesAll: true },
  'wrong-machine': { ...DAMAGED, isOnWrongMachine: true, pastesAll: true },
  'two-peer-urls': { ...DAMAGED, hasTwoPeerUrls: true, pastesAll: true },
};
