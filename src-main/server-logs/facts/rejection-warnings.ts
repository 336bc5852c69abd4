/**
 * Reads the lines about a connection that failed because of a certificate or a gossip key. Libraries word them, so they
 * are the same in all systems. They do not show that the other end is a node of the cluster.
 */
import type { LogLine } from '../lines/log-line.ts';
import { CERTIFICATE_ERROR, findExpiry } from './error-texts.ts';
import type { WarningFact } from './facts.ts';
import { getStringField } from './go-values.ts';
import { formatMessage, getErrorField, shortenError } from './warning-table.ts';

const TEXT_LENGTH_MAX = 4_000;
const MAY_BE_REJECTION = /certificate|x509|crypt/i;
/** Matches a connection to or from the server's own ports. Its calls to other services can have the same errors. */
const OWN_CONNECTION =
  /\brejected connection|\bTLS handshake (?:error|failed)|failed (?:TLS|to complete security) handshake|authentication handshake failed|handshake failed with fatal error|error handshaking|failed to read (?:first )?(?:RPC )?byte|\bRPC failed to server|\brpc error (?:getting client|making call)|createTransport failed|error performing RPC to server/i;
/** The errors of hashicorp/memberlist. "Remote" is the other end, whichever end dialled. */
const GOSSIP_ERROR =
  /(?<remote>Encryption is configured but remote state is not encrypted)|(?<self>Remote state is encrypted and encryption is not configured)|No installed keys could decrypt the message/i;
const GOSSIP_SENDER = /\bfrom=(\S+)/;
const GOSSIP_TARGET = /\bFailed to join (\S+): $/i;

export function readRejectionWarning(line: LogLine): WarningFact | undefined {
  const field = getErrorField(line.fields);
  if (!MAY_BE_REJECTION.test(line.message) && !MAY_BE_REJECTION.test(field)) return undefined;
  const text = formatMessage(line).slice(0, TEXT_LENGTH_MAX);
  return readGossipWarning(text, line) ?? readCertificateWarning(text, field);
}

function readCertificateWarning(text: string, field: string): WarningFact | undefined {
  const found = CERTIFICATE_ERROR.exec(text);
  if (found === null || !OWN_CONNECTION.test(text)) return undefined;
  const error = shortenError(CERTIFICATE_ERROR.test(field) ? field : text);
  return { kind: 'complaint', about: 'rejected-certificate', ...findExpiry(text), error };
}

function readGossipWarning(text: string, { fields }: LogLine): WarningFact | undefined {
  const found = GOSSIP_ERROR.exec(text);
  if (found === null) return undefined;
  const before = text.slice(0, found.index);
  const address =
    GOSSIP_TARGET.exec(before)?.[1] ?? GOSSIP_SENDER.exec(text)?.[1] ?? getStringField(fields, 'from');
  // The port is a new one for each connection.
  const remote = /^(?:\[([\da-f:.]+)\]|([\w.-]+))(?::\d+)?$/i.exec(address)?.slice(1).find(Boolean);
  const isRelayed = before.endsWith('remote error: ');
  const keyless = (['remote', 'self'] as const).find((end) => !isRelayed && found.groups?.[end]);
  return {
    kind: 'complaint',
    about: 'gossip-key',
    ...(remote && { remote }),
    ...(keyless && { keyless }),
    error: found[0],
  };
}
