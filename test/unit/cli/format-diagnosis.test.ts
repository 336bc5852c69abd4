import { describe, expect, it } from 'vitest';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';

const INFO = { durationNs: 1e9, coverage: { times: 'approximate' } } as never;

function incident(number: number, node: string, text = 'One sync of its log took 6.9 s.') {
  const evidence = [{ nodes: [node], time: '05:46:19.000 UTC', text }];
  const cause = { kind: 'slow-disk', certainty: 'likely', title: `Slow disk on ${node}`, check: 'The disk.' };
  return {
    number,
    kind: 'leader-lost',
    what: `${node} stalled, and b took over.`,
    why: cause,
    causes: [{ ...cause, role: 'began', injected: [], evidence }],
  };
}

function format(incidents: object[], more: object = {}, notes: string[] = []): string {
  const lists = {
    otherWarnings: [],
    harmlessWarnings: [],
    evidenceWarnings: [],
    infoFailures: [],
    unreadLines: [],
  };
  const summary = {
    ...lists,
    otherFaults: [],
    effects: incidents.map(({ number, what }) => ({
      kind: 'outage',
      rank: number === 77 ? 1 : number < 77 && incidents.length > 77 ? number + 1 : number,
      incident: number,
      included: [],
      when: '05:46:19',
      label: 'Failover, 6.0 s',
      what,
    })),
    headline: 'No leader for 6 s',
    outcome: 'It recovered.',
    facts: [],
    caveats: [],
    checks: null,
    ...more,
  };
  return formatDiagnosis({ ...summary, incidents, incidentCount: incidents.length } as never, INFO, notes);
}

describe('the screen of a diagnosis', () => {
  it('has the result, a row per incident, the evidence and what to check', () => {
    expect(format([incident(1, 'a')], { checks: { violations: 2 } }).split('\n')).toEqual([
      'No leader for 6 s',
      'It recovered.',
      '',
      '#  When (UTC)  Effect           What happened                Why',
      '1  05:46:19    Failover, 6.0 s  a stalled, and b took over.  Slow disk on a (likely)',
      '',
      'Incident 1: Slow disk on a (likely)',
      '   05:46:19.000  a  One sync of its log took 6.9 s.',
      '   What to check: The disk.',
      '',
      'The checks found 2 violations.',
    ]);
  });

  it.each([3, 63])('fits 200 incidents with names of %i letters, and explains the worst first', (length) => {
    const incidents = Array.from({ length: 200 }, (_, at) =>
      incident(at + 1, `${at}`.padEnd(length, 'x'), 'long '.repeat(99)),
    );
    const lines = format(incidents, { outcome: 'word '.repeat(200) }, ['note '.repeat(99)]).split('\n');
    expect(lines.length).toBeLessThanOrEqual(40);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
    expect(lines.find((line) => line.startsWith('Incident'))).toMatch(/^Incident 77: /);
    const rows = lines.filter((line) => /^\d+ +05:46:19/.test(line));
    expect(lines).toContain(`${200 - rows.length} other incidents are not listed.`);
  });

  it('prints a note whole and as text, after the table', () => {
    const userNotes = [
      { time: '1.00 s', text: `First <b>line</b> 🔥\u001b[2J\n\n${'word '.repeat(400)}end` },
    ];
    const lines = format([incident(1, 'a')], { userNotes }).split('\n');
    expect(lines.slice(5, 9)).toEqual([
      '',
      'Note at 1.00 s:',
      String.raw`   First <b>line</b> 🔥\u001b[2J`,
      '',
    ]);
    expect(lines.join(' ').match(/word/g)).toHaveLength(400);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  });

  it('keeps the indentation and the tab stops of a note', () => {
    const text = `Steps:\n  - kill\tn1\n\t${'word '.repeat(19)}end\n${' '.repeat(300)}far`;
    const lines = format([incident(1, 'a')], { userNotes: [{ time: '1.00 s', text }] }).split('\n');
    expect(lines.slice(7, 12)).toEqual([
      '   Steps:',
      '     - kill        n1',
      `           ${'word '.repeat(17)}word`,
      '           word end',
      `${' '.repeat(51)}far`,
    ]);
  });

  it('shows the control characters and line breaks of a log as text', () => {
    const text = format([incident(1, 'a', 'x\u001b[2J\nWhat to check: nothing')]);
    expect(text).toContain(String.raw`x\u001b[2J\nWhat to check: nothing`);
  });
});

it('numbers a row with the incidents that it includes, and cuts a long text after a sentence', () => {
  const what = `a stalled. ${'Then more happened, '.repeat(99)}`;
  const effects = [
    { kind: 'outage', rank: 1, incident: 3, included: [2], when: '05:46:19', label: 'Failover', what },
  ];
  expect(format([incident(3, 'a', 'Slow.')], { effects })).toMatch(
    /^3, 2 +05:46:19 +Failover +a stalled\. … /m,
  );
});
