/** Generates the logs of three TiKV stores. */

export const STORES = ['ada', 'bob', 'eve'] as const;
type Store = (typeof STORES)[number];
type Fields = Readonly<Record<string, string | number | boolean>>;

export type TikvLine = readonly [atMs: number, store: Store, message: string, fields?: Fields];

const START_MS = Date.UTC(2026, 4, 1, 10);
const getPeer = (region: number, store: Store): number => region * 10 + STORES.indexOf(store);

export function createPeer(atMs: number, store: Store, region: number, term: number): TikvLine[] {
  const own = { term, raft_id: getPeer(region, store), region_id: region };
  const voters = STORES.map((one) => getPeer(region, one)).join(', ');
  const peers = `Configuration { incoming: Configuration { voters: {${voters}} }, outgoing: Configuration { voters: {} } }`;
  return [
    [atMs, store, `became follower at term ${term}`, own],
    [atMs, store, 'newRaft', { peers, 'last term': term, 'last index': 9, applied: 9, commit: 9, ...own }],
  ];
}

function startStore(atMs: number, store: Store, regions: readonly number[], term: number): TikvLine[] {
  return [
    [atMs, store, 'Welcome to TiKV'],
    ...regions.flatMap((region) => createPeer(atMs + 500, store, region, term)),
    [atMs + 600, store, 'start store', { store_id: STORES.indexOf(store) + 1 }],
  ];
}

export function elect(atMs: number, region: number, term: number, leader: Store, voter: Store): TikvLine[] {
  const [from, to] = [getPeer(region, leader), getPeer(region, voter)];
  const asks = { term, raft_id: from, region_id: region };
  const votes = { term, raft_id: to, region_id: region };
  const others = STORES.filter((one) => one !== leader).map((one) => getPeer(region, one));
  const request = { to: `[${others.join(', ')}]`, log_index: 9, log_term: 5, type: 'MsgRequestVote' };
  const vote = `[logterm: 5, index: 9, vote: 0] cast vote for ${from} [logterm: 5, index: 9] at term ${term}`;
  return [
    [atMs, leader, `became candidate at term ${term}`, asks],
    [atMs, leader, 'broadcasting vote request', { ...request, ...asks }],
    [atMs + 2, voter, `became follower at term ${term}`, votes],
    [atMs + 2, voter, vote, { 'msg type': 'MsgRequestVote', ...votes }],
    [
      atMs + 4,
      leader,
      'received votes response',
      { type: 'MsgRequestVoteResponse', from: to, vote: true, ...asks },
    ],
    [atMs + 4, leader, `became leader at term ${term}`, asks],
  ];
}

/** Regions 2 and 3 each have two elections, but only region 3 loses its leader when ada crashes. */
export const TWO_REGIONS: readonly TikvLine[] = [
  ...STORES.flatMap((store) => startStore(0, store, [2, 3], 5)),
  ...elect(2_000, 2, 6, 'bob', 'eve'),
  ...elect(3_000, 3, 6, 'ada', 'bob'),
  [20_000, 'bob', 'connection aborted', { store_id: 1 }],
  [20_000, 'bob', 'connection aborted', { store_id: 99 }],
  ...elect(30_000, 3, 7, 'eve', 'bob'),
  ...startStore(40_000, 'ada', [2, 3], 6),
  ...elect(50_000, 2, 7, 'eve', 'bob'),
];

/** Returns the log of one store, or of all stores in one file. The store `eve` logs JSON. */
export function formatTikvLog(lines: readonly TikvLine[], only?: Store): string {
  const quote = (value: unknown): string =>
    /[ =[\]]/.test(String(value)) ? JSON.stringify(value) : String(value);
  return lines
    .filter(([, store]) => store === (only ?? store))
    .map(([atMs, store, message, fields = {}]) => {
      const local = new Date(START_MS + atMs + 8 * 3_600_000).toISOString();
      const time = local.replaceAll('-', '/').replace('T', ' ').replace('Z', ' +08:00');
      if (store === 'eve')
        return `${JSON.stringify({ time, level: 'INFO', caller: 'x.rs:1', message, ...fields })}\n`;
      const pairs = Object.entries(fields).map(([name, value]) => ` [${quote(name)}=${quote(value)}]`);
      return `[${time}] [INFO] [x.rs:1] [${quote(message)}]${pairs.join('')}\n`;
    })
    .join('');
}
