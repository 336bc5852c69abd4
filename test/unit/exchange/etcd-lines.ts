/** Builds lines in the trace format of etcd-io/raft. */

export interface Line {
  name: string;
  nid: string;
  term?: number;
  vote?: string;
  commit?: number;
  role?: string;
  log?: number;
  conf?: [string[], string[]];
  msg?: object;
  prop?: object;
}

export const MEMBERS = ['1', '2', '10'];

export function line(
  {
    name,
    nid,
    term = 1,
    vote = '0',
    commit = 0,
    role = 'Follower',
    log = 0,
    conf = [MEMBERS, []],
    msg,
    prop,
  }: Line,
  ts?: number | string,
) {
  const event = {
    name,
    nid,
    state: { term, vote, commit },
    role: `State${role}`,
    log,
    conf,
    ...(msg && { msg }),
    ...(prop && { prop }),
  };
  return JSON.stringify(
    ts === undefined ? { event } : { level: 'debug', ts, msg: 'trace', tag: 'trace', event },
  );
}

export function message(type: string, from: string, to: string, more: object = {}): object {
  const none = { entries: 0, logTerm: 0, index: 0, commit: 0, vote: '0', reject: false, rejectHint: 0 };
  return { type, term: 2, from, to, ...none, ...more };
}
