/** What the campaign asks of a program of which it runs a cluster. One file a program says how it is started and asked. */

/** A member of the cluster, and where it is reached. */
export interface Member {
  readonly name: string;
  /** Where the others find it, with `peerPort`: the links listen there, and the member itself on 127.0.0.1. */
  readonly host: string;
  readonly peerPort: number;
  readonly apiPort: number;
  /** Of a program whose members gossip besides. It is no link that can be cut. */
  readonly gossipPort: number;
  /** Reserved for this run, and nothing listens on it. It replaces the default address of a service that the program would call. */
  readonly unusedPort: number;
  /** For what it keeps on its disk. */
  readonly folder: string;
  /** Logs in JSON, where the program can do both: one cluster then tries both forms. */
  readonly logsJson: boolean;
}

export interface Program {
  /** As it is called on the PATH. */
  readonly name: string;
  readonly versionArgs: readonly string[];
  /** What its logs tell of a member that gave none. */
  readonly tells: {
    /** Its name, also where they are written as text. */
    readonly names: boolean;
    /** Each term in which it led. Else only that of a leader that others lost. */
    readonly terms: boolean;
  };
  /** A leader that others replaced says soon that it leads no more. Where it does not, leaders are only killed. */
  readonly noticesLoss: boolean;
  args(member: Member, all: readonly Member[]): readonly string[];
  /** Once, when the members of a new cluster run: what a program needs before it elects anybody. */
  found?(all: readonly Member[]): Promise<void>;
  /** Each time when the member was started again. */
  reopen?(member: Member): Promise<void>;
  /** The term in which the member says that it leads; null when it says that it does not, undefined when it gives no answer. */
  leadsIn(member: Member): Promise<number | null | undefined>;
}

/** Long enough for a busy machine, and short enough for a member that is frozen. */
const ANSWER_MS_MAX = 1_000;
/** What writes to the disks of all members takes longer. */
export const WORK_MS_MAX = 30_000;

/** @returns undefined where nobody answers, or with no JSON */
export async function asked(
  { apiPort }: Member,
  path: string,
  how: { method?: string; body?: object; headers?: Record<string, string>; msMax?: number } = {},
): Promise<unknown> {
  const { method = 'GET', body, headers = {}, msMax = ANSWER_MS_MAX } = how;
  try {
    const answer = await fetch(`http://127.0.0.1:${apiPort}${path}`, {
      method,
      headers,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(msMax),
    });
    return answer.ok ? await answer.json() : undefined;
  } catch {
    return undefined;
  }
}

/** What agents of Consul and Nomad say of their Raft. */
export async function leadsByStats(member: Member): Promise<number | null | undefined> {
  const answer = (await asked(member, '/v1/agent/self')) as AgentSelf | undefined;
  const raft = answer?.Stats?.raft ?? answer?.stats?.raft;
  if (raft === undefined) return undefined;
  return raft.state === 'Leader' ? Number(raft.term) : null;
}

interface AgentSelf {
  readonly Stats?: { readonly raft?: RaftStats };
  readonly stats?: { readonly raft?: RaftStats };
}

interface RaftStats {
  readonly state: string;
  readonly term: string;
}
