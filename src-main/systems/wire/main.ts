/**
 * The entry point of the wire process, which starts the members of an external system and carries their
 * messages. It exchanges `MessageToWire` and `MessageFromWire` messages with the lab.
 */
import { mkdirSync, readdirSync } from 'node:fs';
import { connectToParent } from '../../node/child.ts';
import type { MessageFromNode, NodeStartMessage, UserProgram } from '../../node/node-messages.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { loadSystem } from '../systems.ts';
import type { Carrier, ExternalSystem } from './external-system.ts';
import { MemberNetwork } from './member-network.ts';
import { ProcessGroup } from './process-group.ts';
import { allowTracing } from './strace.ts';
import { SyncDelay } from './sync-delay.ts';
import type { MessageFromWire, MessageToWire } from './wire-messages.ts';
import { WiredMember } from './wired-member.ts';

/**
 * Kills the members' process groups when this process exits for any reason. The lab's reaper would miss a
 * member that was spawned just before the lab died.
 */
const reaper = new ChildProcessReaper();
const network = new MemberNetwork();
const { members } = network;
let system: ExternalSystem;
let program: UserProgram | undefined;
let carrier: Carrier | undefined;
/** Messages are handled in sequence, because others can arrive while the system is being loaded. */
let handled = Promise.resolve();

function killMembers(): void {
  for (const member of members.values()) member.signal('SIGKILL');
}

const { say, fail } = connectToParent<MessageFromWire>({ end: killMembers, rescue: killMembers });

process.on('message', (message: MessageToWire) => {
  handled = handled.then(() => handleMessage(message));
});

async function handleMessage(message: MessageToWire): Promise<void> {
  if (message.kind === 'start') {
    system = (await loadSystem(message.system)) as ExternalSystem;
    program = message.system.program;
  } else if (message.kind === 'signal') members.get(message.member)?.signal(message.signal);
  else if (message.message.kind === 'start') {
    const { members: all, options, untraced: isDirect = false } = message.message;
    carrier ??= await system.carry(network.open(message.message), {
      members: all,
      options,
      isDirect,
      program,
    });
    startMember(message.message, carrier);
  } else if (message.message.kind === 'operator') {
    const { command, cause } = message.message;
    if (command.kind !== 'transfer-leadership') return;
    const transfer = async (): Promise<string | undefined> =>
      carrier?.transferLeadership?.(message.member, command.to);
    members.get(message.member)?.transferLeadership(command.to, cause, transfer);
  } else members.get(message.member)?.handle(message.message);
}

function startMember(start: NodeStartMessage, codec: Carrier): void {
  const { id, folder } = start;
  mkdirSync(folder, { recursive: true });
  const port = start.members.find((one) => one.id === id)?.port ?? 0;
  const place = { id, folder, port, isWiped: start.emptyDisk !== true && readdirSync(folder).length === 0 };
  const launch = codec.launch(place);
  const group = new ProcessGroup(system.syncsInOneProcess ? allowTracing(launch) : launch, folder, reaper);
  // The run cannot continue, because its trace would show a fault that is not in effect.
  const syncDelay = new SyncDelay(group.pid ?? 0, reaper, (reason) =>
    fail(new Error(`cannot slow down the disk of ${id}: ${reason}`)),
  );
  // Say nothing after the exit, because the lab would attribute it to the member's next process.
  const reply = (message: MessageFromNode): void => {
    if (members.get(id) === member) say({ kind: 'member', member: id, message });
  };
  const member: WiredMember = new WiredMember(
    start,
    group,
    syncDelay,
    codec.initialState?.(place),
    network,
    reply,
  );
  members.set(id, member);
  const exited = new AbortController();
  void group.exited.then((exit) => {
    const lastWords = codec.exited?.(id, exit, member.wasAskedToExit) ?? exit.lastWords;
    exited.abort();
    members.delete(id);
    member.end();
    say({ kind: 'exited', member: id, exit: { ...exit, lastWords } });
  });
  if (group.pid === undefined) return;
  say({ kind: 'spawned', member: id, pid: group.pid, ...(codec.request === undefined && { port }) });
  const prepare = async (): Promise<void> => {
    const started = codec.started(place, group.pipes, exited.signal);
    // A member must never block on a full pipe.
    group.pipes?.output.resume();
    await started;
    if (codec.request !== undefined)
      await member.serve(place.port, (request) => codec.request?.(id, request));
  };
  prepare().then(
    () => member.becomeReady(),
    (error: unknown) => {
      reply({ kind: 'failed', error: getErrorMessage(error) });
      member.signal('SIGKILL');
    },
  );
}
