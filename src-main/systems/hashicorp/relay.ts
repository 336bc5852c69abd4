/** Listens on a server's advertised RPC port, and passes its connections through the wire. */
import { connect, createServer, type Socket } from 'node:net';
import type { NodeId } from '../../consensus/replica.ts';
import { listenWhileUp, LOOPBACK } from '../wire/listening.ts';
import type { EntryDialect } from './log-entry.ts';
import { OrderedStream, type RelayWire } from './ordered-stream.ts';
import { RaftCalls, readSenderAddress } from './raft-calls.ts';

export interface RelayedServer {
  readonly id: NodeId;
  /** The loopback address on which the server listens for RPCs. */
  readonly host: string;
  /** The server's RPC port. The relay listens on the same port of 127.0.0.1, which the server advertises. */
  readonly rpcPort: number;
}

export interface RelayDialect extends EntryDialect {
  /** The first byte of a Raft connection. Other connections carry forwarded client requests. */
  readonly raftByte: number;
  /** The first byte of a connection whose caller closes its own direction, and then waits for the reply. */
  readonly halfClosingByte?: number;
  /** Returns the member that opened a connection. It is called only if the first bytes do not name the member. */
  findCaller(socket: Socket): NodeId | undefined;
}

/** Relays connections to a server until it exits. */
export async function relayTo(
  server: RelayedServer,
  wire: RelayWire,
  dialect: RelayDialect,
  exited: AbortSignal,
): Promise<void> {
  const listener = createServer({ noDelay: true }, (caller) => {
    // A failed socket also emits `close`.
    caller.on('error', () => undefined);
    const callee = connect({ host: server.host, port: server.rpcPort, noDelay: true });
    const close = (): void => {
      caller.destroySoon();
      callee.destroySoon();
    };
    callee.on('error', () => undefined);
    caller.on('close', close);
    callee.on('close', close);
    callee.on('connect', () =>
      identifyCaller(caller, dialect, (from, first) => {
        if (from === undefined) return close();
        // A server's calls to itself cross no link.
        if (from === server.id) {
          callee.write(first);
          return void caller.pipe(callee).pipe(caller);
        }
        const raft = first[0] === dialect.raftByte ? new RaftCalls(dialect) : undefined;
        caller.allowHalfOpen = first[0] === dialect.halfClosingByte;
        const closeCalls = caller.allowHalfOpen ? () => void callee.end() : close;
        const calls = new OrderedStream(
          wire,
          { from, to: server.id, sink: callee, close: closeCalls },
          raft?.calls,
        );
        if (caller.allowHalfOpen) caller.on('end', () => calls.end());
        const replies = new OrderedStream(
          wire,
          { from: server.id, to: from, sink: caller, close },
          raft?.replies,
        );
        for (const [source, stream] of [
          [caller, calls],
          [callee, replies],
        ] as const)
          source
            .off('close', close)
            .on('close', () => stream.end())
            .on('data', (chunk: Buffer) => stream.write(chunk));
        if (raft !== undefined) callee.write(first.subarray(0, 1));
        calls.write(raft === undefined ? first : first.subarray(1));
      }),
    );
  });
  await listenWhileUp(listener, { host: LOOPBACK, port: server.rpcPort }, exited);
}

/**
 * Reads from a connection until its caller is known, and passes on the bytes that it has read. The sender that a
 * Raft call names comes first, because {@link RelayDialect.findCaller} can be slow enough to delay an election.
 */
export function identifyCaller(
  caller: Socket,
  dialect: RelayDialect,
  identified: (from: NodeId | undefined, first: Buffer) => void,
): void {
  let first = Buffer.alloc(0);
  const receive = (chunk: Buffer): void => {
    first = Buffer.concat([first, chunk]);
    const address = first[0] === dialect.raftByte ? readSenderAddress(first.subarray(1)) : '';
    if (address === undefined) return;
    caller.off('data', receive);
    identified(dialect.findMember(address) ?? dialect.findCaller(caller), first);
  };
  caller.on('data', receive);
}
