/** Names a run that is made from server logs. */

const NAME_CHARS_MAX = 60;
/** Longer lists of members, such as hexadecimal ids or host names, do not fit in the window's header. */
const MEMBERS_CHARS_MAX = 30;

interface RunTitleParts {
  /** The name of the Raft group, if the logs hold several. */
  readonly group: string | undefined;
  /** The system that wrote each file. */
  readonly systems: readonly string[];
  readonly nodes: readonly string[];
  /** The name of the folder or archive in which the logs were found. */
  readonly bundle: string | undefined;
}

/** Returns a title such as `etcd: alpha, beta, gamma`, `etcd: support.zip` or `etcd logs`. */
export function formatRunTitle({ group, systems, nodes, bundle }: RunTitleParts): string {
  const [system, other] = new Set(systems);
  const subject = (group ?? (other === undefined ? system : undefined))?.slice(0, NAME_CHARS_MAX);
  const members = nodes.join(', ');
  const detail = bundle?.slice(-NAME_CHARS_MAX) ?? (members.length <= MEMBERS_CHARS_MAX ? members : '');
  return detail === '' ? `${subject ?? 'Server'} logs` : `${subject ?? 'Server logs'}: ${detail}`;
}
