import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { WhatIfSettings } from '../model/what-if.ts';
import type { ResizedCluster } from './resize-cluster.ts';

export interface Label {
  readonly name: string;
  readonly title: string;
  readonly detail: string;
  /** The change as the subject of a sentence, such as `A longer election timeout`. */
  readonly subject: string;
  /** Set if the price does not follow from the settings. */
  readonly price?: string | undefined;
  /** True for a step that an operator takes during the incident, which can end it but not prevent it. */
  readonly isRemedy?: boolean;
}

/** The incident with one setting. */
export interface Variant extends Label, ResizedCluster {
  readonly settings: WhatIfSettings;
  readonly options: ProtocolOptions;
  /** A sentence about the write latency with more members, if their distance matters. */
  readonly writePrice?: string;
}
