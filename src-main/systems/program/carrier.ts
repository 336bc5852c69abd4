/** Starts the members of a user's program, and routes the lines that they write. */
import type { NodeId } from '../../consensus/replica.ts';
import type { IncomingClientRequest } from '../../node/host/ports.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import type { ChildExit } from '../../processes/child.ts';
import { watchGroupSizes } from '../../processes/group-size.ts';
import type {
  CarriedCluster,
  Carrier,
  InitialState,
  Launch,
  MemberPipes,
  Place,
  Wire,
} from '../wire/external-system.ts';
import { ClientGateway, isClientName } from './client-gateway.ts';
import { PLAIN_READER, type MessageReader } from './message-reader.ts';
import { looksForRaft } from './program-coverage.ts';
import { ProgramMember, type ErrorOutputBudget } from './program-member.ts';
import { ERROR_CODES } from '../../trace/model/program-errors.ts';
import { isJsonObject } from './program-values.ts';
import { formatLine, parseServiceRequest, type MessageBody, type ProgramMessage } from './protocol.ts';
import { RaftReader } from './raft/raft-reader.ts';
import { createError, KeyValueService, SERVICE_NAMES } from './services.ts';

/** The variables that the lab and its launchers set for their own processes. */
const LAB_VARIABLE = /^(?:QUORUM_LAB_|ELECTRON_|NODE_COMPILE_CACHE$|NODE_CHANNEL_|NODE_OPTIONS$)/;
/** How much of a line the trace keeps. */
const OWN_BYTES_MAX = 1_024;
const NEWLINE = Buffer.from('\n');
/** How much the members may send before all of them have answered their first `init`. */
const EARLY_BYTES_MAX = 16_000_000;
/** The extra output that a client request allows each member, per member of the cluster. */
const REQUEST_GRANT_MS = 2;
/** Messages that waited for a paused member, or in a fault, arrive in a burst. Each allows extra output. */
const LATE_MESSAGE = { afterNs: 500e6, grantMs: 2 };

export function carryProgram(wire: Wire, { members, program }: CarriedCluster): Carrier {
  if (program === undefined) throw new Error('no program was named');
  const ids = members.map(({ id }) => id);
  const reader = looksForRaft(program) ? new RaftReader(wire, ids, program.raftNames) : PLAIN_READER;
  return new ProgramCarrier(wire, ids, program, reader);
}

class ProgramCarrier implements Carrier {
  readonly #wire: Wire;
  readonly #ids: readonly NodeId[];
  readonly #program: UserProgram;
  readonly #reader: MessageReader;
  readonly #clients: ClientGateway;
  readonly #store = new KeyValueService();
  readonly #members = new Map<NodeId, ProgramMember>();
  readonly #budgets = new Map<NodeId, ErrorOutputBudget>();
  readonly #refusedServices = new Set<string>();
  /** The messages that wait for the first `init` of all members. Undefined after that. */
  #early: { readonly sends: (() => void)[]; bytes: number } | undefined = { sends: [], bytes: 0 };

  constructor(wire: Wire, ids: readonly NodeId[], program: UserProgram, reader: MessageReader) {
    this.#wire = wire;
    this.#ids = ids;
    this.#program = program;
    this.#reader = reader;
    this.#clients = new ClientGateway(wire, program.workload);
    const members = this.#members;
    watchGroupSizes(
      () => new Set([...members.values()].map(({ group }) => group)),
      (group, size) => [...members.values()].find((member) => member.group === group)?.checkSize(size),
    );
  }

  launch({ folder }: Place): Launch {
    const inherited = Object.entries(process.env).filter(([name]) => !LAB_VARIABLE.test(name));
    const env = {
      ...(Object.fromEntries(inherited) as Record<string, string>),
      PWD: folder,
      QUORUM_LAB_DATA: folder,
    };
    return { program: this.#program.file, args: this.#program.args, env };
  }

  initialState(member: Place): InitialState | undefined {
    return this.#reader.start(member);
  }

  async started({ id, isWiped }: Place, pipes: MemberPipes | undefined): Promise<void> {
    if (pipes === undefined) throw new Error(`${id} has no pipes`);
    if (isWiped && this.#program.workload === 'lin-kv') {
      const text = `${id} kept nothing in its data folder; Raft needs term, vote and log on disk`;
      this.#wire.record(id, { kind: 'notice', about: 'kept-nothing', text, via: 'derived' });
    }
    const budget = this.#budgets.get(id) ?? { bytes: 0 };
    const member: ProgramMember = new ProgramMember(id, this.#wire, pipes, budget, (message, line) =>
      this.#route(member, message, line),
    );
    this.#budgets.set(id, budget);
    this.#members.set(id, member);
    await member.initialize(this.#ids, this.#early === undefined);
    if (this.#early === undefined || !this.#ids.every((one) => this.#members.get(one)?.isReady)) return;
    const { sends } = this.#early;
    this.#early = undefined;
    for (const send of sends) send();
  }

  exited(id: NodeId, exit: ChildExit, wasAsked: boolean): string | undefined {
    const member = this.#members.get(id);
    this.#members.delete(id);
    this.#reader.finish?.(id);
    return member?.finish(exit, wasAsked);
  }

  request(id: NodeId, request: IncomingClientRequest): void {
    for (const member of this.#members.values()) member.grantOutput(REQUEST_GRANT_MS * this.#ids.length);
    if (this.#members.get(id)?.isClogged === false) this.#clients.request(id, request);
    else this.#clients.refuse(id, request, `${id} does not read its standard input`);
  }

  #route(sender: ProgramMember, { src, dest, body }: ProgramMessage, line: Buffer): void {
    if (this.#ids.includes(dest)) return this.#sendWhenAllAreReady(sender.id, dest, body, line);
    if (!isClientName(dest) && !SERVICE_NAMES.has(dest))
      return sender.recordMistake(
        'unknown-receiver',
        `sent a message whose "dest" is no node, client or service`,
        line,
      );
    if (!isJsonObject(body))
      return sender.recordMistake('not-a-message', `sent ${dest} a "body" that is not an object`, line);
    if (isClientName(dest)) {
      const mistake = this.#clients.reply(sender.id, dest, body);
      if (mistake !== undefined) sender.recordMistake('wrong-reply', mistake, line);
    } else if (!sender.isClogged) {
      try {
        const request = parseServiceRequest(line.toString());
        const reply = { ...this.#serve(sender.id, dest, request), in_reply_to: request['msg_id'] };
        this.#wire.write(sender.id, formatLine({ src: dest, dest: src, body: reply }));
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        sender.recordMistake('not-a-message', `sent ${dest} a value that is nested too deeply`, line);
      }
    }
  }

  #serve(sender: NodeId, service: string, request: MessageBody): MessageBody {
    if (service === 'lin-kv' && this.#program.withoutServices !== true) return this.#store.serve(request);
    const reason = service === 'lin-kv' ? 'the stages do not offer it' : 'the lab does not offer it';
    if (!this.#refusedServices.has(service)) {
      const text = `${sender} called the service ${service}, which answers with error ${ERROR_CODES.notSupported} because ${reason}`;
      this.#wire.record(sender, { kind: 'notice', about: 'no-service', text, via: 'wire' });
    }
    this.#refusedServices.add(service);
    return createError(ERROR_CODES.notSupported, reason);
  }

  #sendWhenAllAreReady(from: NodeId, to: NodeId, body: unknown, line: Buffer): void {
    const early = this.#early;
    if (early === undefined) this.#send(from, to, body, line);
    else if ((early.bytes += line.length) <= EARLY_BYTES_MAX)
      early.sends.push(() => this.#send(from, to, body, line));
    else
      this.#members
        .get(from)
        ?.recordMistake('too-long', 'sent so much before the cluster had started that messages were dropped');
  }

  #send(from: NodeId, to: NodeId, original: unknown, line: Buffer): void {
    const read = this.#reader.read(from, to, original);
    const { type, term, cause, isRaft } = read;
    const own = line.toString('utf8', 0, OWN_BYTES_MAX) + (line.length > OWN_BYTES_MAX ? '…' : '');
    const message = { from, to, type, term, body: { ...read.body, own } };
    // A client request that a member passes on would take effect twice if it were duplicated.
    const options = { cause, isCopiedOnlyIfNamed: !isRaft };
    const sentNs = this.#wire.now();
    this.#wire.pass(
      message,
      line.length,
      (arrival) => {
        const receiver = this.#members.get(to);
        if (arrival === undefined) return;
        if (receiver?.isReady !== true) return arrival.drop(`${to} has not answered init yet`);
        if (receiver.isClogged) return arrival.drop(`${to} does not read its standard input`);
        if (this.#wire.now() - sentNs > LATE_MESSAGE.afterNs) receiver.grantOutput(LATE_MESSAGE.grantMs);
        const id = arrival.deliver(() => this.#wire.write(to, Buffer.concat([line, NEWLINE])));
        read.delivered?.(id);
      },
      options,
    );
  }
}
