import type { FigureFlags } from './experiment-figure.ts';

/** The flags of `quorum-lab experiment`. */
export interface ExperimentFlags extends FigureFlags {
  engine?: string;
  system?: string;
  without?: string;
  trials?: string;
  quantiles?: string;
  only?: string[];
  timeouts?: string;
  against?: string[];
  out?: string;
  workers?: string;
  shard?: string;
  submit?: string;
  shards?: string;
  fromSubmission?: boolean;
  details?: boolean;
  json?: boolean;
}
