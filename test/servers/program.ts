/**
 * The interface between the campaign and a server program. Each program has one file that defines how to
 * start and query it.
 */

/** A cluster member and its addresses. */
export interface Member {
  readonly name: string;
  /**
   * The address that peers connect to, with `peerPort`. The link proxy listens there, and the member itself
   * listens on 127.0.0.1.
   */
  readonly host: string;
  readonly peerPort: number;
  readonly apiPort: number;
  /**
   * Used by programs that also run a gossip protocol. Gossip bypasses the link proxy, so it cannot be cut.
   */
  readonly gossipPort: number;
  /** Reserved for this run, and nothing listens on it. It replaces the default address of a service that the program would call. */
  readonly unusedPort: number;
  /** The member's data folder. */
  readonly folder: string;
  /** Whether to log in JSON, if the program supports it. This lets one cluster test both log formats. */
  readonly logsJson: boolean;
}

export interface Program {
  /** The name of the executable on the PATH. */
  readonly name: string;
  readonly versionArgs: readonly string[];
  /** What the other members' logs reveal about a member whose log is missing. */
  readonly tells: {
    /** Whether they contain its name, even in the text format. */
    readonly names: boolean;
    /**
     * Whether they contain every term in which it was the leader. Otherwise a term appears only if the others
     * lost contact with that leader.
     */
    readonly terms: boolean;
  };
  /**
   * Whether a deposed leader promptly reports that it is no longer the leader. If not, the campaign only
   * kills leaders.
   */
  readonly noticesLoss: boolean;
  args(member: Member, all: readonly Member[]): readonly string[];
  /** Initializes a new cluster so that it can elect a leader. Called once, after all members have started. */
  found?(all: readonly Member[]): Promise<void>;
  /** Called after each restart of a member. */
  reopen?(member: Member): Promise<void>;
  /**
   * Returns the term in which the member is the leader, null if it is not the leader, or undefined if it does
   * not respond.
   */
  leadsIn(member: Member): Promise<number | null | undefined>;
}

/** Long enough for a busy machine, and short enough not to stall on a frozen member. */
const ANSWER_MS_MAX = 1_000;
/** The longer timeout for requests that write to the disks of all members. */
export const WORK_MS_MAX = 30_000;

/**
 * Sends a request to a member's HTTP API. Returns undefined if the request fails or the response is not JSON.
 */
export async function requestJson(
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

/** Reads the leader's term from the Raft statistics of a Consul or Nomad agent. */
export async function readLeaderTermFromStats(member: Member): Promise<number | null | undefined> {
  const answer = (await requestJson(member, '/v1/agent/self')) as AgentSelf | undefined;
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
