import type { ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';

export interface Profile {
  name: string;
  title: string;
  description: string;
  /** A citation for the timer and option values. Null for profiles that do not model a real system. */
  source: string | null;
  protocol: ProtocolId;
  options: ProtocolOptions;
}

/**
 * The suffix for the name of a profile's second variant, which uses the values of common claims
 * instead of the modelled system's actual defaults.
 */
export const ARTICLE_SUFFIX = '-documented';
