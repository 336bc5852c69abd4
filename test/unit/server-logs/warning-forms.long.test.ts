import { describe, expect, it } from 'vitest';
import { recognizeLine } from '../../../src-main/server-logs/facts/log-system.ts';
import { unwrapLine } from '../../../src-main/server-logs/reading/unwrap.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';

/** A line, and its warnings as `KIND[ PEER][ DURATION]`. A question mark follows a peer that may be an outsider. */
type Row = readonly [line: string, warnings: string];

const TIME = '2026-05-01T10:00:00.000Z';
const TIMEOUT = 'dial tcp 10.0.0.2:2380: i/o timeout';
const REFUSED = 'dial tcp 10.0.0.2:2380: connect: connection refused';
const FULL = 'write wal/0.tmp: no space left on device';

const zap = (msg: string, fields = {}): string => JSON.stringify({ level: 'warn', ts: TIME, msg, ...fields });
const text = (message: string, level = 'W'): string =>
  `2026-05-01 10:00:00.000000 ${level} | etcdserver: ${message}`;
const hclog = (message: string, part = 'agent.server.raft'): string => `${TIME} [ERROR] ${part}: ${message}`;
const hclogJson = (message: string, fields = {}): string =>
  JSON.stringify({ '@message': message, '@module': 'nomad.raft', '@timestamp': TIME, ...fields });
const old = (message: string, part = 'raft'): string => `2026/05/01 10:00:00 [ERR] ${part}: ${message}`;
const tikv = (message: string, fields = '', level = 'WARN'): string =>
  `[2026/05/01 10:00:00.000 +00:00] [${level}] [x.rs:1] ["${message}"] ${fields}`;
const crdb = (message: string, level = 'W', tags = 'T1,n1'): string =>
  `${level}260501 10:00:00.000000 9 kv/x.go:1 ⋮ [${tags}] 45  ${message}`;
const fabric = (message: string, level = 'WARN'): string =>
  `2026-05-01 10:00:00.000 UTC 002a ${level} [orderer.consensus.etcdraft] run -> ${message} channel=a node=1`;
const glog = (message: string, file = 'draft.go', level = 'W'): string =>
  `${level}0501 10:00:00.000000      19 ${file}:1] ${message}`;

function read(line: string) {
  const unwrapped = unwrapLine(line);
  const known = unwrapped && recognizeLine(unwrapped.line);
  return { ...known, warnings: known?.facts.filter((fact) => fact.kind === 'complaint') ?? [] };
}

const TO_B2 = { 'remote-peer-id': 'b2' };
const FORMS: Record<string, readonly Row[]> = {
  'certificates and gossip keys': [
    [
      text(
        'rejected connection from "10.0.0.2:4101" (error "tls: client didn\'t provide a certificate", ServerName "")',
      ),
      'rejected-certificate',
    ],
    [
      hclog(
        'failed to read byte: conn=from=10.0.0.2:4101 error="remote error: tls: bad certificate"',
        'agent.server.rpc',
      ),
      'rejected-certificate',
    ],
    [
      hclog('failed to read first RPC byte: error="remote error: tls: expired certificate"', 'nomad.rpc'),
      'rejected-certificate',
    ],
    [
      hclogJson('failed TLS handshake', { error: 'tls: failed to verify certificate: x509: bad name' }),
      'rejected-certificate',
    ],
    [
      old('failed to read byte: x509: certificate has expired from=10.0.0.2:4101', 'consul.rpc'),
      'rejected-certificate',
    ],
    [
      hclog('TLS handshake error from 10.0.0.2:4101: remote error: tls: unknown certificate', 'http'),
      'rejected-certificate',
    ],
    [hclog('TLS handshake error from 10.0.0.2:4101: EOF', 'http'), ''],
    [
      hclog('failed to get raft challenge: error="x509: certificate signed by unknown authority"', 'core'),
      'certificate',
    ],
    [hclog('failed to renew token: error="Put https://vault: x509: bad name"', 'nomad.vault'), ''],
    [
      crdb('http: TLS handshake error from 10.0.0.2:4101: remote error: tls: bad certificate'),
      'rejected-certificate',
    ],
    [
      tikv('Handshake failed with fatal error SSL_ERROR_SSL: certificate verify failed.'),
      'rejected-certificate',
    ],
    [fabric('TLS handshake failed with error remote error: tls: bad certificate'), 'rejected-certificate'],
    [glog('transport: authentication handshake failed: x509: bad name'), 'rejected-certificate'],
    [
      old(
        'Decrypt packet failed: No installed keys could decrypt the message from=10.0.0.2:8301',
        'memberlist',
      ),
      'gossip-key',
    ],
    [
      hclogJson(
        'memberlist: failed to receive: no installed keys could decrypt the message from=[fd00::2]:4101',
      ),
      'gossip-key',
    ],
  ],
  'members that cannot start or join': [
    [zap('apply request took too long', { took: '2s', error: 'context canceled' }), 'slow-apply 2000'],
    [zap('serving /health false due to an alarm', { alarm: 'memberID:178 alarm:NOSPACE ' }), 'quota b2?'],
    [zap('serving /health false; no leader'), 'no-leader'],
    [
      zap('Detected compaction hash mismatch', { 'peer-ids': 'b2', 'quorum-exist': true }),
      'corruption-alarm b2',
    ],
    [
      zap('Detected compaction hash mismatch', { 'peer-ids': 'b2,c3', 'quorum-exist': true }),
      'corruption-alarm',
    ],
    [zap('Detected compaction hash mismatch', { 'peer-ids': 'b2', 'quorum-exist': false }), 'data-mismatch'],
    [
      zap('Health check error', { reason: '[-]data_corruption failed: alarm activated: CORRUPT' }),
      'corruption-alarm',
    ],
    [zap('Health check error', { reason: '[+]data_corruption ok' }), ''],
    [zap('failed compaction hash check', { 'follower-peer-id': 'b2' }), 'data-mismatch b2'],
    [zap('failed to check version compatibility', { 'local-member-id': 'a1' }), 'version-mismatch'],
    [zap('failed to check version compatibility'), ''],
    [zap('snap file is corrupt'), 'damaged-data'],
    [zap('starting initial corruption check'), ''],
    [zap('failed version compatibility check'), 'version-mismatch'],
    [zap('failed to publish local member to cluster through raft'), 'not-joined'],
    [
      zap('rejected connection', { error: 'tls: "10.0.0.2" does not match any of DNSNames ["b"]' }),
      'certificate',
    ],
    [zap('rejected connection', { error: 'remote error: tls: bad certificate' }), 'rejected-certificate'],
    [text('removed member b2 from cluster c9', 'I'), 'peer-removed b2?'],
    [text('read wal error (walpb: crc mismatch)', 'C'), 'damaged-data, fatal'],
    [text('open wal error: permission denied', 'C'), 'fatal'],
    [text('cluster cannot be downgraded', 'C'), 'version-mismatch, fatal'],
    [hclog('failed to accept connection: error="accept4: too many open files"'), 'file-limit'],
    [hclog('failed to accept connection: error="Raft RPC layer closed"'), ''],
    [hclog('failed to get log: index=4 error="log not found"'), ''],
    [hclog('CRC checksum failed: stored=1 computed=2'), 'damaged-data'],
    [hclog('failed to unseal core: error="key service is down"', 'core'), 'sealed'],
    [hclog('skipping adding Raft peer because an existing peer is in bootstrap mode', 'nomad'), 'membership'],
    [crdb('ERROR: server startup failed: no stores', 'E'), 'failed-start, fatal'],
    [crdb(`disconnected (was healthy for 5s): ${TIMEOUT}`, 'E', 'n1,rnode=2'), 'peer-timeout node-2?'],
  ],
  'etcd in JSON': [
    [zap('slow fdatasync', { took: '1.25s' }), 'slow-disk 1250'],
    [zap('apply request took too long', { took: '101.5ms' }), 'slow-apply 101.5'],
    [
      zap('leader failed to send out heartbeat on time; took too long', {
        to: '0b2',
        'exceeded-duration': '1s',
      }),
      'slow-heartbeat b2 1000',
    ],
    [zap('waiting for ReadIndex response took too long, retrying'), 'slow-read'],
    [zap('finished defragmenting directory', { took: '1m2s' }), 'defragmentation 62000'],
    [zap('dropped internal Raft message since sending buffer is full', TO_B2), 'full-buffer b2'],
    [
      zap('dropped internal Raft message since sending buffer is full (overloaded network)', TO_B2),
      'full-buffer b2',
    ],
    [
      zap('dropped internal Raft message since receiving buffer is full (overloaded network)', TO_B2),
      'slow-processing',
    ],
    [
      zap('peer became inactive (message send to peer failed)', { 'peer-id': 'b2', error: TIMEOUT }),
      'peer-timeout b2',
    ],
    [zap('lost TCP streaming connection with remote peer', { ...TO_B2, error: TIMEOUT }), 'peer-timeout b2'],
    [zap('prober detected unhealthy status', { ...TO_B2, error: REFUSED }), 'peer-refused b2'],
    [zap('failed to reach the peer URL', { 'remote-member-id': 'b2', error: REFUSED }), 'peer-refused b2'],
    [zap('prober found high clock drift', { ...TO_B2, 'clock-drift': '3s' }), 'clock b2 3000'],
    [zap('message exceeded backend quota; raising alarm'), 'quota'],
    [zap('alarm raised', { alarm: 'NOSPACE', from: 'b2' }), 'quota b2?'],
    [zap('failed to apply request', { error: 'etcdserver: no space' }), 'quota'],
    [zap('alarm raised', { alarm: 'CORRUPT', from: 'b2' }), 'corruption-alarm b2?'],
    [zap('alarm disarmed', { alarm: 'NOSPACE', from: 'b2' }), 'quota-cleared b2?'],
    [zap('failed to preallocate space when creating a new WAL', { error: FULL }), 'no-space'],
    [zap('failed to save Raft hard state and entries', { level: 'fatal', error: FULL }), 'no-space, fatal'],
    [zap('failed to commit tx', { level: 'fatal', error: 'input/output error' }), 'disk-error, fatal'],
    [zap('failed to open database', { level: 'panic' }), 'fatal'],
    [zap('request cluster ID mismatch', { 'remote-peer-server-name': 'b2' }), 'cluster-mismatch b2?'],
    [zap('request sent was ignored by remote peer due to cluster ID mismatch', TO_B2), 'cluster-mismatch b2'],
    [
      zap('rejected connection on peer endpoint', { error: 'remote error: tls: bad certificate' }),
      'certificate',
    ],
    [zap('rejected connection on peer endpoint', { error: 'read tcp: i/o timeout' }), ''],
    [
      zap('rejected connection on client endpoint', { error: 'remote error: tls: bad certificate' }),
      'rejected-certificate',
    ],
    [zap('rejected connection on client endpoint', { error: 'EOF' }), ''],
    [
      zap('failed to get cluster response', { error: 'Get "https://b/members": x509: bad name' }),
      'certificate',
    ],
    [zap('rejected Raft message from removed member', { 'removed-member-id': 'b2' }), 'membership b2?'],
    [
      zap('server error', { error: 'the member has been permanently removed from the cluster' }),
      'removed-member, fatal',
    ],
    [zap('failed to send database snapshot', { ...TO_B2, error: 'EOF' }), 'snapshot-failed b2'],
    [zap('failed to save incoming database snapshot', { error: FULL }), 'no-space, snapshot-failed'],
    [zap('a1 [term: 4] received a MsgAppResp message with higher term from b2 [term: 9]'), 'higher-term b2'],
    [zap('a1 [term: 4] received a MsgVote message with higher term from b2 [term: 5]'), ''],
    [zap('a1 [term: 4] received a MsgApp message with higher term from b2 [term: 5]'), ''],
    [zap('a1 no leader at term 4; dropping index reading msg'), 'no-leader'],
  ],
  'etcd in text': [
    [text('sync duration of 1.25s, expected less than 1s'), 'slow-disk 1250'],
    [
      text('read-only range request "key:\\"a\\"" with result "size:5" took too long (101.5ms) to execute'),
      'slow-apply 101.5',
    ],
    [text('apply entries took too long [2s for 1 entries]'), 'slow-apply 2000'],
    [
      text('failed to send out heartbeat on time (exceeded the 100ms timeout for 2s, to b2)'),
      'slow-heartbeat b2 2000',
    ],
    [text('failed to send out heartbeat on time (exceeded the 100ms timeout for 2s)'), 'slow-heartbeat 2000'],
    [text('timed out waiting for read index response (local node might have slow network)'), 'slow-read'],
    [text('starting to defragment the storage backend...'), 'defragmentation'],
    [
      text(
        "dropped internal raft message to b2 since stream Message's sending buffer is full (bad/overloaded network)",
      ),
      'full-buffer b2',
    ],
    [
      text('dropped internal raft message from b2 since receiving buffer is full (overloaded network)'),
      'slow-processing',
    ],
    [text(`failed to read b2 on stream MsgApp v2 (${TIMEOUT})`), 'peer-timeout b2'],
    [
      text(`health check for peer b2 could not connect: ${REFUSED} (prober "ROUND_TRIPPER_SNAPSHOT")`),
      'peer-refused b2',
    ],
    [text(`failed to reach the peerURL(http://b:2380) of member b2 (${REFUSED})`), 'peer-refused b2'],
    [text('the clock difference against peer b2 is too high [3s > 1s]'), 'clock b2 3000'],
    [text('applying raft message exceeded backend quota'), 'quota'],
    [text('failed to apply request "put" took (2ms) to execute, err is etcdserver: no space'), 'quota'],
    [text('alarm NOSPACE raised by peer b2'), 'quota b2?'],
    [text('alarm disarmed action:DEACTIVATE memberID:178 alarm:NOSPACE '), 'quota-cleared'],
    [text(`failed to allocate space when creating new wal file (${FULL})`), 'no-space'],
    [text(`failed to save state and entries error: ${FULL}`, 'C'), 'no-space, fatal'],
    [text('streaming request ignored (cluster ID mismatch got c1 want c2)'), 'cluster-mismatch'],
    [text('request cluster ID mismatch (got c1 want c2)'), 'cluster-mismatch'],
    [text('request sent was ignored (cluster ID mismatch: remote[b2]=c1, local=c2)'), 'cluster-mismatch b2'],
    [text('reject message from removed member b2'), 'membership b2?'],
    [text('database snapshot [index: 9, to: b2] failed to be sent out (EOF)'), 'snapshot-failed b2'],
    ['raft2026/05/01 10:00:00 PANIC: tocommit(9) is out of range [lastIndex(0)]', 'damaged-data, fatal'],
  ],
  'hashicorp/raft': [
    [hclog('unauthorized raft connection: remote_addr=10.0.0.2:50114', 'nomad.rpc'), 'certificate'],
    [hclog('failed to contact: server-id=bob time=2.5s'), 'peer-silent bob 2500'],
    [hclogJson('failed to contact', { 'server-id': 'bob', time: 2_500_000_000 }), 'peer-silent bob 2500'],
    [hclog('failed to contact quorum of nodes, stepping down'), ''],
    [hclog(`failed to heartbeat to: peer=10.0.0.2:8300 error="${TIMEOUT}"`), 'peer-timeout 10.0.0.2:8300'],
    [
      hclog(`failed to appendEntries to: peer="{Voter bob 10.0.0.2:8300}" error="${REFUSED}"`),
      'peer-refused bob',
    ],
    [
      hclogJson('failed to make requestVote RPC', { target: { ID: 'bob' }, error: TIMEOUT }),
      'peer-timeout bob',
    ],
    [hclog('peer has newer term, stopping replication: peer="{Voter bob 10.0.0.2:8300}"'), 'higher-term bob'],
    [hclog(`failed to commit logs: error="${FULL}"`), 'no-space'],
    [hclog(`failed to append to logs: error="${FULL}"`), 'no-space'],
    [hclog('failed to take snapshot: error="nothing new to snapshot"'), ''],
    [hclog('failed to send snapshot to: peer="{Voter bob 10.0.0.2:8300}" error=EOF'), 'snapshot-failed bob'],
    [hclog('failed to install snapshot: peer=bob id=4-9-1 error=EOF'), ''],
    [hclog('failed to install snapshot: error="failed to decode peers"'), 'snapshot-failed'],
    [hclog(`failed to copy snapshot: error="${FULL}"`), 'no-space, snapshot-failed'],
    [hclog('no known peers, aborting election'), 'membership'],
    [
      hclog('rejecting vote request since node is not in configuration: from=10.0.0.9:8300'),
      'membership 10.0.0.9:8300?',
    ],
    [
      hclog(
        'Two nodes are in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer.',
      ),
      'membership',
    ],
    [hclog('unable to get address for server, using fallback address: id=bob fallback=10.0.0.2:8300'), ''],
    [hclog('Coordinate update error: error="No cluster leader"', 'agent'), 'no-leader'],
    [hclog('yamux: keepalive failed: i/o deadline reached', 'agent'), 'peer-timeout'],
    [
      hclog('memberlist: Suspect bob has failed, no acks received', 'agent.server.memberlist.lan'),
      'peer-silent name bob?',
    ],
    [
      hclog('memberlist: Was able to connect to bob but other probes failed', 'agent'),
      'peer-silent name bob?',
    ],
  ],
  'hashicorp/raft before 1.1': [
    [
      old(`failed to dequeue evaluation: rpc error: failed to get conn: ${REFUSED}`, 'worker'),
      'peer-refused 10.0.0.2:2380?',
    ],
    [
      old('RPC failed: rpc error getting client: dial tcp <nil>->10.0.0.2:8300: i/o timeout', 'consul'),
      'peer-timeout 10.0.0.2:8300?',
    ],
    [old('Failed to contact bob in 500ms'), 'peer-silent bob 500'],
    [old(`Failed to heartbeat to 10.0.0.2:8300: ${TIMEOUT}`), 'peer-timeout 10.0.0.2:8300'],
    [old(`Failed to AppendEntries to {Voter bob 10.0.0.2:8300}: ${REFUSED}`), 'peer-refused bob'],
    [old(`Failed to make RequestVote RPC to {Voter bob 10.0.0.2:8300}: ${TIMEOUT}`), 'peer-timeout bob'],
    [old('peer {Voter bob 10.0.0.2:8300} has newer term, stopping replication'), 'higher-term bob'],
    [old(`Failed to commit logs: ${FULL}`), 'no-space'],
    [old('Failed to send snapshot to {Voter bob 10.0.0.2:8300}: EOF'), 'snapshot-failed bob'],
    [old("'ada' and 'bob' are both in bootstrap mode. Only one node should be", 'consul'), 'membership'],
    [old('failed to sync remote state: No cluster leader', 'agent'), 'no-leader'],
  ],
  TiKV: [
    [tikv('[store 1] async write too slow, write_kv: 0s, write_raft: 2.5s, send: 0.1s'), 'slow-disk 2500'],
    [tikv('[store 1] async write too slow, write_kv: 0s, write_raft: 0.01s, send: 2s'), ''],
    [
      tikv('[store 1] handle 9 pending peers include 8 ready, 7 entries', '[takes=1200]'),
      'slow-processing 1200',
    ],
    [tikv('scheduling store_heartbeat timeout, force report store slow score to pd.'), 'slow-processing'],
    [
      tikv('connection aborted', '[receiver_err="keepalive watchdog timeout"] [store_id=2]'),
      'peer-timeout store-2?',
    ],
    [tikv('connection aborted', '[receiver_err="Socket closed"] [store_id=2]'), ''],
    [tikv('wait connect timeout', '[store_id=2]'), 'peer-silent store-2?'],
    [tikv('broadcasting unreachable', '[unreachable_store_id=2] [store_id=1]'), 'peer-silent store-2?'],
    [tikv('disk usage Normal->AlmostFull (raft engine usage: Normal)'), 'low-space'],
    [tikv('disk usage AlmostFull->Normal (raft engine usage: Normal)'), ''],
    [tikv('try to transfer leader because of current leader disk full', '[region_id=2]'), 'low-space'],
    [tikv('failed to write: IO error: No space left on device', '', 'FATAL'), 'no-space, fatal'],
    [tikv('system time jumped back'), 'clock'],
    [tikv('failed to send snap', '[to_addr=10.0.0.2:20160]'), 'snapshot-failed 10.0.0.2:20160?'],
  ],
  CockroachDB: [
    [crdb('disk stall detected: unable to sync log files within 20s', 'F'), 'slow-disk 20000, fatal'],
    [crdb('disk stall detected: pebble unable to write to ‹1.log› in 21.50 seconds', 'E'), 'slow-disk 21500'],
    [
      crdb(
        'file write stall detected: disk slowness detected: syncdata on file 1.log has been ongoing for 20.1s',
      ),
      'slow-disk 20100',
    ],
    [crdb('slow heartbeat took 3s; err=disk write failed while updating node liveness'), 'slow-disk 3000'],
    [crdb('slow heartbeat took 3s; err=<nil>'), 'slow-heartbeat 3000'],
    [crdb('slow heartbeat took 3.0s'), 'slow-heartbeat 3000'],
    [
      crdb(
        'raft ready handling: 2.10s [append=0.00s, commit-batch-sync=2.00s]; node might be overloaded',
        'I',
        'n1,r7/1:/a',
      ),
      'slow-disk 2000',
    ],
    [
      crdb('raft ready handling: 2.10s [apply=2.00s, sync=0.10s]; node might be overloaded'),
      'slow-processing 2100',
    ],
    [crdb('handle raft ready: 0.7s [applied=1]; node might be overloaded'), 'slow-processing 700'],
    [crdb('raft receive queue for r7 is full'), 'slow-processing'],
    [crdb('failed node liveness heartbeat: operation timed out after 3s'), 'liveness-failed'],
    [crdb('clock synchronization error: this node is more than 400ms away', 'F'), 'clock, fatal'],
    [
      crdb(`unable to connect to n2: initial connection heartbeat failed: ${REFUSED}`),
      'peer-refused node-2?',
    ],
    [
      crdb(
        'failed connection attempt (last connected 5s ago): context deadline exceeded',
        'E',
        'n1,rnode=2,rpc',
      ),
      'peer-timeout node-2?',
    ],
    [
      crdb('node belongs to cluster x but is attempting to connect to a gossip network for cluster y'),
      'cluster-mismatch',
    ],
    [crdb(FULL, 'F'), 'no-space, fatal'],
    [crdb('a panic has occurred!', 'E'), 'fatal'],
    [crdb('a stack').replace('W', 'F').replace('45  ', '45 !'), ''],
    ['W260501 10:00:00.000000 9 storage/x.go:1  [n1,hb] slow heartbeat took 4.5s', 'slow-heartbeat 4500'],
    ['W260501 10:00:00.000000 9 storage/x.go:1  [n1,hb] 45 slow heartbeat took 4.5s', 'slow-heartbeat 4500'],
    [
      JSON.stringify({ t: '1777629600.000000000', sev: 'F', g: 9, f: 'x.go', r: 1, message: FULL }),
      'no-space, fatal',
    ],
  ],
  'programs that embed etcd': [
    ['[2026/05/01 10:00:00.000 +00:00] [WARN] [wal.go:1] ["slow fdatasync"] [took=2s]', 'slow-disk 2000'],
    [
      '2026/05/01 10:00:00.000 log.go:86: [warning] wal: [sync duration of 2s, expected less than 1s]',
      'slow-disk 2000',
    ],
    [
      fabric('WAL sync took 6.5 seconds and the network is configured to start elections after 5 seconds'),
      'slow-disk 6500',
    ],
    [fabric(`Failed to send StepRequest to 12, because: ${REFUSED}`, 'ERRO'), 'peer-refused node-12'],
    [fabric('Failed to persist data', 'PANI'), 'fatal'],
    [
      glog('Raft.Ready took too long to process: Timer Total: 2.1s. Breakdown: [{disk 2s} {advance 0s}]'),
      'slow-disk 2000',
    ],
    [
      glog(
        'Raft.Ready took too long to process: Timer Total: 600ms. Breakdown: [{proposals 590ms} {disk 10ms}]',
      ),
      'slow-processing 600',
    ],
    [glog(FULL, 'log.go', 'F'), 'no-space, fatal'],
  ],
  'a failed write in any message': [
    [`2026/05/01 10:00:00 etcdserver: save state and entries error: ${FULL}`, 'no-space, fatal'],
    ['May 01 10:00:00 ada etcd[7]: cannot commit tx (input/output error)', 'disk-error, fatal'],
    [zap('failed to do something new', { error: FULL }), 'no-space'],
    [text('something new (no space left on device)'), 'no-space'],
    [hclog('failed to rotate: error="write /data/raft.db: input/output error"', 'agent'), 'disk-error'],
    [hclog('failed to watch a file: error="no space left on device"', 'agent'), ''],
    [hclog(`Request error: error="rpc error making call: ${FULL}"`, 'agent.http'), ''],
    [hclog(`failed to appendEntries to: peer="{Voter bob 10.0.0.2:8300}" error="${FULL}"`), ''],
    [old(`Failed to install snapshot 4-9-1: ${FULL}`), ''],
  ],
  'the runtime of Go': [
    [`panic: failed to save current term: ${FULL}`, 'no-space, fatal'],
    ['etcd-1  | fatal error: runtime: out of memory', 'out-of-memory, fatal'],
    ['May 01 10:00:00 ada consul[7]: panic: assertion failed: key=4', 'fatal'],
    [JSON.stringify({ log: 'SIGSEGV: segmentation violation\n', time: TIME }), 'fatal'],
    [hclog('panic: recovered in a handler', 'agent.http'), ''],
    ['2026/05/01 10:00:00 http: panic serving 10.0.0.9:4000: oops', ''],
  ],
};

describe.each(Object.entries(FORMS))('the warnings of %s', (_system, rows) => {
  it.each(rows)('%s', (line, expected) => {
    const found = read(line).warnings.map(({ about, peer, mayBeOutsider, tookMs }) =>
      [about, peer && peer + (mayBeOutsider ? '?' : ''), tookMs]
        .filter((part) => part !== undefined)
        .join(' '),
    );
    expect(found.join(', ')).toBe(expected);
  });
});

it.each(Object.entries(FORMS))('no warning of %s is unexplained in a diagnosis', async (_system, rows) => {
  for (const [line] of rows.filter(([, warnings]) => warnings !== '')) {
    const { otherWarnings, infoFailures } = (await diagnose({ elm: line })).summary;
    expect(
      [...otherWarnings, ...infoFailures].filter(({ explanation }) => !explanation),
      line,
    ).toEqual([]);
  }
});

it.each([
  ['dial tcp 10.0.0.2:2380: connect: no route to host', 'peer-timeout'],
  ['net/http: TLS handshake timeout', 'peer-timeout'],
  ['dial tcp: lookup bob on 10.0.0.53:53: read udp 10.0.0.1:9->10.0.0.53:53: i/o timeout', 'peer-unresolved'],
  ['x509: certificate has expired or is not yet valid', 'certificate'],
  ['failed to dial b2 on stream Message (cluster ID mismatch)', 'cluster-mismatch'],
  ['CommonName authentication failed', 'certificate'],
  ['unexpected EOF', undefined],
  ['read tcp 10.0.0.1:9->10.0.0.2:2380: read: connection reset by peer', undefined],
  ['context canceled', undefined],
  ['dial tcp: lookup bob: operation was canceled', undefined],
  ['tls: use of closed connection', undefined],
  ['remote error: tls: internal error', undefined],
])('classifies the connection error "%s"', (error, about) => {
  const { warnings } = read(zap('prober detected unhealthy status', { ...TO_B2, error }));
  expect(warnings).toMatchObject(
    about === undefined ? [] : [{ kind: 'complaint', about, peer: 'b2', error }],
  );
});

it('quotes the message and the error of a fatal line', () => {
  const { warnings } = read(zap('failed to commit tx', { level: 'fatal', error: FULL }));
  expect(warnings.at(-1)?.error).toBe(`failed to commit tx: ${FULL}`);
});

it.each([
  hclog('Coordinate update error: error="No cluster leader"', 'agent'),
  hclog('memberlist: Suspect bob has failed, no acks received', 'agent.client.memberlist.lan'),
  zap('cannot start', { level: 'fatal' }),
  glog('leaderelection lost', 'server.go', 'F'),
])('does not take the writer of this line for a Raft server: %s', (line) => {
  expect(read(line).isIdentifying).toBe(false);
});

it('recognises etcd by the package of a fatal line', () => {
  const line = zap('failed to commit tx', { level: 'fatal', caller: 'backend/batch_tx.go:1' });
  expect(read(line)).toMatchObject({ system: 'etcd', isIdentifying: true });
});
