import type { WriteLeg, WritePart } from '../../trace/model/writes/write-path.ts';

const SYNCS = {
  earlier: 'busy with earlier entries',
  this: 'this entry',
  later: 'busy with later entries',
} as const;

/** Returns the label of a leg in a waterfall. */
export function describeLeg(leg: WriteLeg): string {
  const { part, step, node, sync } = leg;
  const disk = `${node}'s disk, ${step === 'apply' ? 'queued syncs before applying' : SYNCS[sync ?? 'this']}`;
  const inside = step === 'request' ? 'To and inside' : 'Inside';
  const replies = step === 'apply' ? ', and the reply' : '';
  const labels: Record<WritePart, string> = {
    'client-queue': 'Waiting for a free client',
    'no-leader': 'Waiting for a working leader',
    retry: describeRetry(leg),
    'to-and-from-leader': step === 'request' ? `To the leader, ${node}` : 'Reply to the client',
    forwarder: `${inside} ${node}${replies || ', which forwards it'}`,
    leader: `${inside} the leader, ${node}${replies}`,
    'leader-disk': disk,
    'send-queue': `Waiting to be ${step === 'resend' ? 'resent' : 'sent'} to ${node}`,
    'in-transit': describeMessage(leg),
    follower: `Inside ${node}`,
    'follower-disk': disk,
    apply: `Until ${node} has applied it`,
    paused: `${node} was paused`,
    'cpu-stall': `${describeStalledWork(leg)}, or ${node}'s stalling CPU`,
    unknown: 'Unknown',
  };
  return labels[part];
}

function describeRetry({ step, node }: WriteLeg): string {
  if (step === 'attempt') return `No answer from ${node}`;
  if (step === 'abandon') return `Until ${node} answered without a result`;
  return step === 'request' ? `To ${node}` : 'Redirects and retries';
}

function describeMessage({ step, node }: WriteLeg): string {
  if (step === 'acknowledge') return `Back to ${node}, which commits`;
  if (step === 'forward') return `Forwarded to the leader, ${node}`;
  return step === 'notify' ? `Result to ${node}` : `To ${node}`;
}

function describeStalledWork({ step, sync }: WriteLeg): string {
  if (sync !== undefined) return 'A disk sync';
  if (['append', 'store', 'commit', 'apply'].includes(step)) return 'Processing';
  if (['attempt', 'abandon', 'redirect', 'resend'].includes(step)) return 'A retry';
  return `${step === 'acknowledge' ? 'Reply' : step === 'replicate' ? 'Entry' : 'Request'} in transit`;
}
