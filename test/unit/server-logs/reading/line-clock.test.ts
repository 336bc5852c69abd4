import { afterAll, describe, expect, it } from 'vitest';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { readLogTexts } from './read-text.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const LEADS = 'c4 became leader at term 7';
const journal = (time: string, text = LEADS): string => `${time} host etcd[1]: ${text}`;
const json = (ts: string): string => JSON.stringify({ ts, msg: LEADS });

/** Returns the time of each line. It ends in `Z` only if the zone is known. */
function readTimes(lines: string[], modified?: string): string[] {
  return readLogTexts(folder, [lines.join('\n')], modified)
    .flatMap((log) => log.lines)
    .map(({ atUs, isZoned }) => new Date(atUs / 1_000).toISOString().slice(0, 19) + (isZoned ? 'Z' : ''));
}

describe('the time of a line', () => {
  it('takes its year from the file’s date, and rolls over into the next year', () => {
    expect(readTimes([journal('Dec 31 23:59:59'), journal('Jan  1 00:00:01')], '2027-01-15')).toEqual([
      '2026-12-31T23:59:59',
      '2027-01-01T00:00:01',
    ]);
  });

  it('takes its year and zone from a later or an earlier line', () => {
    const lines = [
      journal('Apr 11 11:15:00'),
      journal('Apr 11 11:15:02', json('2023-04-11T09:15:02Z')),
      journal('Apr 11 11:16:00'),
    ];
    expect(readTimes(lines)).toEqual([
      '2023-04-11T09:15:00Z',
      '2023-04-11T09:15:02Z',
      '2023-04-11T09:16:00Z',
    ]);
  });

  it.each([
    ['Mar  4', '2024-03-04', '2024-03-04'],
    ['Dec 31', '2024-01-01', '2023-12-31'],
    ['Sep  4', '2024-03-04', '2028-09-04'],
  ])('on %s, beside another log of %s, is on %s', (day, stated, expected) => {
    const [log] = readLogTexts(folder, [journal(`${day} 08:00:00`), json(`${stated}T08:00:00Z`)]);
    expect(log?.lines[0]?.atUs).toBe(Date.parse(`${expected}T08:00:00Z`) * 1_000);
  });

  it('does not come from systemd’s message about the server', () => {
    const lines = [
      'Mar 04 08:00:00 elm nomad[4]: 2024-03-04T08:00:00.400Z [INFO]  nomad: serf: started',
      'Mar 04 08:00:01 elm systemd[1]: nomad.service: Main process exited, code=exited, status=1/FAILURE',
    ];
    expect(readTimes(lines)).toEqual(['2024-03-04T08:00:00Z']);
  });

  it('takes only the year from a line that has no zone', () => {
    const lines = [
      journal('Apr 11 11:15:00'),
      journal('Apr 11 11:15:02', `raft2020/04/11 11:15:02 INFO: ${LEADS}`),
    ];
    expect(readTimes(lines)).toEqual(['2020-04-11T11:15:00', '2020-04-11T11:15:02']);
  });

  it('takes the zone from its wrapper, also when summer time ends', () => {
    const lines = [
      `2023-10-29T00:59:59.1Z stderr F raft2023/10/29 02:59:59 INFO: ${LEADS}`,
      `2023-10-29T01:00:01.1Z stderr F raft2023/10/29 02:00:01 INFO: ${LEADS}`,
    ];
    expect(readTimes(lines)).toEqual(['2023-10-29T00:59:59Z', '2023-10-29T01:00:01Z']);
  });

  it('is in the zone that other lines of the same program state', () => {
    const lines = [`2023-04-11 11:15:00 I | raft: ${LEADS}`, json('2023-04-11T11:15:02+0200')];
    expect(readTimes(lines)).toEqual(['2023-04-11T09:15:00Z', '2023-04-11T09:15:02Z']);
  });

  it.each([
    ['déc.', '12'],
    ['Okt', '10'],
    ['апр', '04'],
    ['4月', '04'],
  ])('is read from the month %s', (name, month) => {
    expect(readTimes([journal(`${name} 11 09:15:02`)], '2027-01-15')).toEqual([`2026-${month}-11T09:15:02`]);
  });
});
