import type { ClientSession } from '../../../src-main/node/client/session.ts';
import type { IncomingClientRequest } from '../../../src-main/node/host/ports.ts';
import { SimulatedClients } from '../../../src-main/simulation/engine/clients.ts';
import { EventJournal, toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { SimulatedLinks } from '../../../src-main/simulation/engine/links.ts';
import { RandomStreams } from '../../../src-main/simulation/engine/streams.ts';
import { VirtualTimeline } from '../../../src-main/simulation/engine/timeline.ts';
import type {
  ConnectionTarget,
  NodeStartStopObserver,
} from '../../../src-main/simulation/engine/virtual-client-connection.ts';
import type { VirtualClientLink } from '../../../src-main/simulation/engine/virtual-network.ts';
import type { LinkQuality } from '../../../src-main/simulation/schedule/schedule.ts';
import type { ClientCall } from '../../../src-main/node/node-messages.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { answerTo, type CallResult, type Script, type SessionChanges } from '../node/scripted-answers.ts';

const MS = 1e6;
/** Every message takes 1 ms, in both directions. */
const steady: LinkQuality = { delayNs: { min: MS, max: MS }, loss: 0, duplicate: 0, straggle: 0 };

/** A simulated node that does nothing but send scripted replies to clients. */
class ScriptedNode implements ConnectionTarget {
  readonly id: string;
  alive = true;
  readonly callers = new Set<NodeStartStopObserver>();
  readonly #script: Script;
  readonly #timeline: VirtualTimeline;

  constructor(id: string, script: Script, timeline: VirtualTimeline) {
    this.id = id;
    this.#script = script;
    this.#timeline = timeline;
  }

  request(request: IncomingClientRequest): void {
    const said = this.#script(request);
    if (said === 'silence') return;
    if (said === 'death') {
      this.die();
      return;
    }
    const { afterMs = 0, ...answer } = said;
    this.#timeline.after(afterMs * MS, () => {
      if (this.alive) (request.client as VirtualClientLink).answer(answerTo(request, answer));
    });
  }

  die(): void {
    this.alive = false;
    for (const caller of this.callers) caller.nodeEnded();
  }

  begin(): void {
    this.alive = true;
    for (const caller of this.callers) caller.nodeBegan();
  }
}

/** Creates nodes that send scripted replies in virtual time, and connects a client session to them. */
export function createVirtualNodes(
  scripts: Record<string, Script>,
  changes: SessionChanges = {},
  quality: LinkQuality = steady,
) {
  const timeline = new VirtualTimeline();
  const events: TraceEvent[] = [];
  const journal = new EventJournal(
    timeline,
    toJournalListener((event) => events.push(event)),
  );
  const streams = new RandomStreams(1);
  const links = new SimulatedLinks(timeline, streams, quality, quality);
  /** Every request that a node received, with its time. */
  const asked: { readonly what: string; readonly atMs: number }[] = [];
  const nodes = new Map<string, ScriptedNode>();
  for (const [id, script] of Object.entries(scripts)) {
    const heard: Script = (request) => {
      asked.push({ what: `${request.operation} ${id}`, atMs: timeline.nowNs / MS });
      return script(request);
    };
    nodes.set(id, new ScriptedNode(id, heard, timeline));
  }
  const clients = new SimulatedClients({ timeline, links, recorder: journal.source('load', 1), nodes });
  const plan = { timeoutMs: 5000, reads: 'log', retries: false, ...changes } as const;
  const session: ClientSession = clients.connect('load', plan, () => 0);
  const begin = (id: string, what: ClientCall, node?: string): { ended?: CallResult; endedMs?: number } => {
    const begun: { ended?: CallResult; endedMs?: number } = {};
    const asking = node === undefined ? {} : { node };
    session.call(
      id,
      what,
      ({ attempts }, completion) => {
        begun.ended = { ...completion, attempts };
        begun.endedMs = timeline.nowNs / MS;
      },
      asking,
    );
    return begun;
  };
  const run = (untilMs: number): void => {
    while (timeline.next(untilMs * MS));
  };
  /** Makes a call and advances time until it completes. */
  const call = (id: string, what: ClientCall, node?: string): CallResult => {
    const begun = begin(id, what, node);
    while (begun.ended === undefined) {
      if (!timeline.next(Infinity)) throw new Error(`${id} never completed`);
    }
    return begun.ended;
  };
  return { session, clients, nodes, timeline, events, asked, begin, call, run };
}
