import { describe, expect, it } from 'vitest';
import { describeElection } from '../../../../src-renderer/stores/elections.ts';
import {
  formatElectionHeadline,
  formatElectionPhases,
  formatElectionBreakdown,
} from '../../../../src-main/explain/wording/election-times.ts';
import { election } from '../timeline/timeline-rows.ts';

describe('the headline number of an election', () => {
  it.each([
    [2_137.4, 152.3, 293.6, '2.58 s'],
    [41.26, 8.13, 6.02, '55.4 ms'],
    [0.204, 0.304, 0.104, '612 µs'],
    [58_900, 300, 96, '59.3 s'],
  ])('is the same in every view for %d + %d + %d ms', (detectionMs, campaignMs, firstCommitMs, headline) => {
    const row = election({ previousLeader: 'n1', leader: 'n5', detectionMs, campaignMs, firstCommitMs });
    expect(describeElection(row)).toBe(`n5 elected, the failover took ${headline}`);
    expect(formatElectionHeadline(row)).toBe(`the failover took ${headline}`);
    expect(formatElectionBreakdown(row).split(' = ')[0]).toBe(headline);
  });

  it('is the sum of its rounded parts', () => {
    const row = election({ detectionMs: 137.4, campaignMs: 152.3, firstCommitMs: 293.3 });
    expect(formatElectionPhases(row)).toEqual({ detection: '138 ms', campaign: '152 ms', commit: '293 ms' });
    expect(formatElectionHeadline(row)).toBe('the failover took 583 ms');
  });

  it('gives each part its own unit when the total is in seconds', () => {
    const row = election({ detectionMs: 58_900, campaignMs: 300, firstCommitMs: 96 });
    expect(formatElectionBreakdown(row)).toBe('59.3 s = 58.9 s detection + 300 ms campaign + 96.0 ms commit');
  });
});
