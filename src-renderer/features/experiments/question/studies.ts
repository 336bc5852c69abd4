/** The ready-made studies of the Experiments view. Each entry is one card. */
import { Gauge, GitCompareArrows, Hourglass, Network, Server, Timer, TrendingUp, Vote } from '@lucide/vue';
import type { Component } from 'vue';
import { THROUGHPUT_AXIS, TIMEOUT_COMPARISON_TRIALS } from '../../../../src-main/api/index.ts';
import CompareTimeouts from '../CompareTimeouts.vue';
import PlanPage from '../plan/PlanPage.vue';
import type { ExperimentPreset } from '../presets.ts';

interface StudyCard {
  /** The name of the study's page. */
  readonly id: string;
  readonly icon: Component;
  readonly text: string;
  /** What the experiment measures, in one or two sentences. */
  readonly measures: string;
  /** Roughly how long the simulation takes on two cores. */
  readonly takes: string;
}

/** A study runs a built-in experiment, or it has its own page, which `button` opens. */
type Study = StudyCard &
  (
    | { readonly preset: ExperimentPreset; readonly page?: undefined }
    | { readonly preset?: undefined; readonly page: Component; readonly button: string }
  );

export const STUDIES: readonly Study[] = [
  {
    id: 'election-latency',
    icon: Vote,
    text: 'How long does an election take?',
    measures:
      'The time to replace a crashed leader with six timeout ranges, compared with the results in the Raft dissertation.',
    takes: 'About 10 seconds',
    preset: {
      name: 'election-latency',
      trials: 100,
      only: ['150-155', '150-175', '150-200', '150-300', '100-200', '12-24'],
    },
  },
  {
    id: 'timeouts',
    icon: Timer,
    text: 'Which election timeout is better?',
    measures: `The time to elect a new leader in ${TIMEOUT_COMPARISON_TRIALS} crashes with each of two timeout ranges that you choose.`,
    takes: 'About 5 seconds',
    page: CompareTimeouts,
    button: 'Compare two ranges',
  },
  {
    id: 'timeout-policies',
    icon: Hourglass,
    text: 'Should a candidate retry sooner or back off?',
    measures: 'The time to elect a new leader with four timeout policies from the paper Raft Refloated.',
    takes: 'About 10 seconds',
    preset: { name: 'timeout-policies', trials: 100 },
  },
  {
    id: 'plan',
    icon: Network,
    text: 'Choose timeouts for my network',
    measures:
      'The timers to set for etcd, Consul, Nomad or Vault with your zones and disks, and what a failover costs.',
    takes: 'About 20 seconds',
    page: PlanPage,
    button: 'Describe my network',
  },
  {
    id: 'compare-systems',
    icon: Server,
    text: 'How long do clients wait in a failover?',
    measures:
      'The time until the lab’s Raft serves requests again, with the default timers of etcd, Consul and four others.',
    takes: 'About 20 seconds',
    preset: {
      name: 'compare-systems',
      trials: 100,
      only: ['raft-paper', 'etcd', 'cockroachdb', 'tikv', 'consul', 'influxdb'],
    },
  },
  {
    id: 'raft-and-paxos',
    icon: GitCompareArrows,
    text: 'Does Paxos cost more than Raft?',
    measures: 'Messages, bytes and round trips per command, and the cost of a failover, on 3 to 9 nodes.',
    takes: 'About a minute',
    preset: { name: 'raft-and-paxos', trials: 10 },
  },
  {
    id: 'latency-and-load',
    icon: TrendingUp,
    text: 'How much load can a cluster sustain?',
    measures: 'Write latency against throughput on three distant nodes, with and without pipelining.',
    takes: 'About 15 seconds',
    preset: { name: 'latency-and-load', trials: 10, figure: { x: THROUGHPUT_AXIS } },
  },
  {
    id: 'coordinated-omission',
    icon: Gauge,
    text: 'Can a benchmark hide a stalled leader?',
    measures:
      'The p99 latency of clients that wait for each response, and of clients that send at a fixed rate.',
    takes: 'About a minute',
    preset: { name: 'coordinated-omission', trials: 10 },
  },
];
