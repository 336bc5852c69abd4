import type { PlantedBug } from './planted-bugs.ts';

/** What a planted bug changes outside the protocol. */
export interface HostDefects {
  /** The state machine ignores the option `clientSessions`. */
  readonly forgetsSessions: boolean;
  /** The state machine stores its applied index in a transaction of its own. */
  readonly storesApart: boolean;
  /** The node starts from an empty disk, or from one that is not its own. */
  readonly acceptsAnyDisk: boolean;
}

export function getHostDefects(bug: string | null | undefined): HostDefects {
  const is = (name: PlantedBug): boolean => bug === name;
  return {
    forgetsSessions: is('retry-applies-twice'),
    storesApart: is('applied-not-atomic'),
    acceptsAnyDisk: is('wiped-node-rejoins'),
  };
}
