/** The text of the components' log events, and of the reasons why a request can fail. */
import type { LogEvents, NodeId } from "#sdk";
import type { Envelope, Reason } from "./parts/contract.ts";
import type { ConfirmedWrite } from "./stores/operations.ts";

/** For each reason, a short label and the end of a sentence that starts with the name of the node that failed. */
export const REASONS: Readonly<Record<Reason, { readonly label: string; readonly text: string }>> =
  {
    overloaded: { label: "Queue full", text: "had no free thread and no room in its queue" },
    "backlog-full": { label: "Backlog full", text: "had no room for another job" },
    "rate-limited": { label: "Try later", text: "was over its rate limit" },
    error: { label: "Error", text: "returned an error" },
    expired: {
      label: "Past its deadline",
      text: "dropped the request because its deadline had passed",
    },
    timeout: { label: "Timed out", text: "didn’t answer before the timeout" },
    refused: { label: "Connection refused", text: "was down" },
    reset: { label: "Connection reset", text: "crashed before it answered" },
    "not-ready": { label: "Not ready", text: "was booting or shutting down" },
    "breaker-open": {
      label: "Breaker open",
      text: "wasn’t called, because the circuit breaker in front of it was open",
    },
    "no-route": { label: "Nowhere to go", text: "had no wire for this request" },
    "not-leader": {
      label: "No leader",
      text: "wasn’t the leader, and the caller couldn’t find one in time",
    },
    "no-quorum": { label: "No quorum", text: "couldn’t reach enough replicas" },
  };

interface AboutMessage {
  readonly envelope: Envelope;
}

/** `run` numbers the messages that a worker has started since it booted. */
type AboutRun = AboutMessage & { readonly run: number };

/** Returns a phrase such as “a message for topic3.” */
export function describeMessage({ message }: Envelope): string {
  return `a message for ${message.operation.key}`;
}

export const LOGS = {
  "breaker-opened": (node, { to }: { readonly to: string }) => ({
    eli5: `${node} stops asking ${to} for a little while, because it keeps going wrong.`,
    expert: `${node} opens its circuit breaker for ${to}.`,
    weight: "turn",
  }),
  "breaker-closed": (node, { to }: { readonly to: string }) => ({
    eli5: `${to} seems better, so ${node} starts asking it again.`,
    expert: `A trial call succeeded, so ${node} closes its circuit breaker for ${to}.`,
    weight: "turn",
  }),
  "out-of-rotation": (node, { instance }: { readonly instance: NodeId }) => ({
    eli5: `${instance} doesn’t answer, so ${node} stops giving it work.`,
    expert: `${instance} failed two health checks, so ${node} takes it out of rotation.`,
    weight: "turn",
  }),
  "back-in-rotation": (node, { instance }: { readonly instance: NodeId }) => ({
    eli5: `${instance} is answering again, so ${node} gives it work.`,
    expert: `${instance} passed two health checks, so ${node} puts it back in rotation.`,
    weight: "turn",
  }),
  scaled: (
    _node,
    {
      component,
      from,
      to,
    }: { readonly component: string; readonly from: number; readonly to: number },
  ) => ({
    eli5:
      to > from
        ? `${component} is busy, so more helpers are on their way.`
        : `It’s quiet, so ${component} sends a helper home.`,
    expert: `Autoscaling takes ${component} from ${from} to ${to} instances.`,
    weight: "turn",
  }),
  "charged-again": (node, _data: { readonly request: number }) => ({
    eli5: "Someone pays twice for the same thing.",
    expert: `${node} charges a request that it has already charged.`,
  }),
  confirmed: (node, { writes }: { readonly writes: readonly ConfirmedWrite[] }) => ({
    eli5: `${node} says, “Got it!”`,
    expert: `${node} confirms ${writes.length === 1 ? `a write to ${writes[0]!.key}` : `${writes.length} writes`}.`,
    weight: "detail",
  }),
  "message-started": (node, { envelope }: AboutRun) => ({
    eli5: `${node} picks up a job.`,
    expert: `${node} starts processing ${describeMessage(envelope)}.`,
    weight: "detail",
  }),
  "message-applied": (node, { envelope }: AboutRun) => ({
    eli5: `${node} passes its work along.`,
    expert: `${node} starts making the calls that follow from ${describeMessage(envelope)}.`,
    weight: "detail",
  }),
  "message-finished": (node, { envelope, ok }: AboutRun & { readonly ok: boolean }) => ({
    eli5: ok ? `${node} finishes a job.` : `${node} can’t finish a job.`,
    expert: `${node} ${ok ? "finishes processing" : "fails to process"} ${describeMessage(envelope)}.`,
    weight: "detail",
  }),
  "message-skipped": (node, { envelope }: AboutMessage) => ({
    eli5: `${node} already did this job, so it skips it.`,
    expert: `${node} recognizes the ID of ${describeMessage(envelope)} and skips the duplicate.`,
    weight: "detail",
  }),
  "message-acknowledged": (node, { envelope }: AboutMessage) => ({
    eli5: `${node} crosses a job off its list.`,
    expert: `${node} records the acknowledgment of ${describeMessage(envelope)}.`,
    weight: "detail",
  }),
  "message-expired": (node, { envelope }: AboutMessage) => ({
    eli5: `${node} runs out of room and throws away an old note.`,
    expert: `${node} deletes ${describeMessage(envelope)} that ${envelope.group ?? "a consumer"} still needed.`,
    weight: "detail",
  }),
  "dead-lettered": (node, { envelope }: AboutMessage) => ({
    eli5: `A job keeps going wrong, so ${node} puts it aside.`,
    expert: `${node} sets aside ${describeMessage(envelope)}, which has reached the delivery limit.`,
    weight: "detail",
  }),
  rebalanced: (node, { group, members }: { readonly group: string; readonly members: number }) => ({
    eli5: `${node} changes who in ${group} reads which notes.`,
    expert:
      members === 0
        ? `${node} has no instance of ${group} left to deliver to.`
        : `${node} assigns its partitions to ${members === 1 ? "one instance" : `${members} instances`} of ${group}.`,
    weight: "event",
  }),
} as const satisfies LogEvents;
