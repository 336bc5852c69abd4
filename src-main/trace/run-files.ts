/**
 * The names of everything that the lab writes into a run's folder. Writers take their names from here, and freeing
 * space deletes nothing else. Keep a name here for as long as stored runs may contain it.
 */
import { CATCH_UP_FILE_SUFFIXES } from './catch-up.ts';
import { SQLITE_SIDE_FILE_SUFFIXES } from './side-files.ts';

export const RUN_FILES = {
  trace: 'run.qlab',
  verdict: 'verdict.json',
  whatIf: 'what-if.json',
  /** The title of a run in the trash, which the catalogue no longer knows. */
  title: 'title.txt',
  /** Lists the files that a user's program left in its data folders. */
  programFiles: 'program-files.json',
} as const;

export const RUN_FOLDERS = {
  spool: 'spool',
  /** The server logs from which the run was imported. */
  logs: 'logs',
  nodes: 'nodes',
  witness: 'witness',
  copies: 'copies',
} as const;

/** The subfolders that hold the nodes' disks. Nothing reads them after the run has been evaluated. */
export const NODE_DISK_FOLDERS = [RUN_FOLDERS.nodes, RUN_FOLDERS.witness, RUN_FOLDERS.copies] as const;

/** The suffixes of a trace that is being built, or copied to replace a hard link. */
export const UNFINISHED_TRACE_SUFFIXES = {
  built: '.making',
  gathered: '.making.gathered',
  copied: '.own',
} as const;

/** The files in the data folder of one of the lab's own nodes, apart from its snapshots. */
export const NODE_FILES = {
  log: 'log.db',
  syncMarker: 'log.synced',
  state: 'state.db',
  powerLoss: 'platter.json',
  unfinishedPowerLoss: 'platter.json.new',
} as const;

/** The suffix of a snapshot file that is still being written. */
export const UNFINISHED_FILE_SUFFIX = '.unfinished';
export const getSnapshotName = (index: number | '<number>'): string => `snapshot-${index}.bin`;

/** The suffixes of the files beside the data folder of an etcd, Consul or Nomad server. */
export const SERVER_FILE_SUFFIXES = { log: '.log', config: '.json' } as const;

export const LOG_LIST_FILE = 'sources.json';
export const getKeptLogName = (number: number | '<number>'): string => `${number}.input`;

const within = (folder: string, names: readonly string[]): string[] =>
  names.map((name) => `${folder}/${name}`);
const withSideFiles = (database: string): string[] =>
  ['', ...SQLITE_SIDE_FILE_SUFFIXES].map((suffix) => database + suffix);

const OWN_NODE_DISK = [
  ...Object.values(NODE_FILES),
  ...[NODE_FILES.log, NODE_FILES.state].flatMap(withSideFiles),
  getSnapshotName('<number>'),
  getSnapshotName('<number>') + UNFINISHED_FILE_SUFFIX,
];
const ETCD_DISK = [
  ...within('member/snap', ['db', '<hex>-<hex>.snap', '<hex>.snap.db']),
  ...within('member/wal', ['<hex>-<hex>.wal', '<hex>-<hex>.wal.broken', '0.tmp', '1.tmp']),
];
const HASHICORP_FILES = [
  'node-id',
  ...within('raft', ['raft.db', 'peers.info', 'version', 'wal/wal-meta.db', 'wal/<number>-<hex>.wal']),
  ...within('raft/snapshots/<number>-<number>-<number>', ['meta.json', 'state.bin']),
];
const CONSUL_DISK = [...HASHICORP_FILES, 'serf/local.snapshot', 'server_metadata.json'];
const NOMAD_DISK = within('server', [...HASHICORP_FILES, 'serf/snapshot', 'keystore/<uuid>.aead.nks.json']);

/** The path of every file, relative to the run's folder. `<hex>` stands for 16 digits, and `<node>` for a node's name. */
export const RUN_FILE_PATHS: readonly string[] = [
  ...Object.values(RUN_FILES),
  ...['', ...Object.values(UNFINISHED_TRACE_SUFFIXES)].flatMap((suffix) =>
    withSideFiles(RUN_FILES.trace + suffix),
  ),
  ...CATCH_UP_FILE_SUFFIXES.map((suffix) => RUN_FILES.trace + suffix),
  ...['<node>', 'lab', 'load', 'recorder'].flatMap((source) =>
    ['.spool', '.<number>.spool', '.<number>.spool.new'].map(
      (ending) => `${RUN_FOLDERS.spool}/${source}-<number>${ending}`,
    ),
  ),
  ...within(RUN_FOLDERS.logs, [LOG_LIST_FILE, getKeptLogName('<number>')]),
  ...within(`${RUN_FOLDERS.nodes}/<node>`, [...OWN_NODE_DISK, ...ETCD_DISK, ...CONSUL_DISK, ...NOMAD_DISK]),
  ...Object.values(SERVER_FILE_SUFFIXES).map((suffix) => `${RUN_FOLDERS.nodes}/<node>${suffix}`),
  ...within(`${RUN_FOLDERS.copies}/<node>`, OWN_NODE_DISK),
  `${RUN_FOLDERS.witness}/<node>`,
];
