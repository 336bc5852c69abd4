import { describe, expect, it } from 'vitest';
import { explainLongWait } from '../../../src-main/explain/summary/client-effect.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';

const ETCD = 'etcdserver: request timed out';
const OWN = 'no reply from n1 within 7000 ms';

/** Explains a wait from 1 s to `untilNs`, in a cluster that had a leader again at 2.4 s. */
const explain = (errors, untilNs = 8e9) =>
  explainLongWait(
    () => Promise.resolve({ operations: errors.map((error) => ({ error })) }),
    { longestWait: { fromNs: 1e9, toNs: untilNs } },
    2.4e9,
    { coverage: FULL_COVERAGE },
  );

describe('a client wait that outlasts the election', () => {
  it('is blamed on the timeout that ended every pending operation', async () => {
    expect(await explain([ETCD, ETCD])).toMatch(/last 5\.60 s there was a leader.*etcd’s request timeout/);
    expect(await explain([OWN])).toMatch(/their own timeout/);
  });

  it.each([
    ['an operation succeeded', [ETCD, null]],
    ['an operation failed for another reason', [ETCD, 'the connection was lost']],
    ['no operation is known', []],
  ])('is not explained if %s', async (_case, errors) => {
    expect(await explain(errors)).toBe('');
  });

  it('is not explained if it ended with the election', async () => {
    expect(await explain([ETCD], 2.45e9)).toBe('');
  });
});
