/** A leader's actions for changing the cluster's members (Ongaro & Ousterhout 2014, §6; Ongaro 2014, §4). */
import { describeOperation, entryAt, finalConfiguration, type Received } from "#sdk";
import { beginCatchUp, planChange } from "../membership.ts";
import type { ClientRequest } from "../messages.ts";
import { appendCommand, messageFor } from "../replication.ts";
import { action } from "../setup.ts";
import { answerClients, configurationData, replicate, sendToFollowers } from "./leader.ts";

type Request = Received<ClientRequest>;

/** Starts a change by sending the log to any new servers, which can't vote yet. */
export const startChange = action((node, { from: client, op, operation }: Request) => {
  const plan = planChange(node.context, operation);
  if (!("next" in plan)) return;
  node.assign(beginCatchUp(node.context, plan.next, { client, op }));
  const { servers } = node.context.catchingUp!;
  node.log("change-requested", { client, what: describeOperation(operation), servers });
  for (const server of servers) node.send(server, messageFor(node.context, server));
});

/**
 * Answers a request that is rejected or wouldn't change the members. The answer goes through the log so that a delayed
 * copy of the request gets the same one. Otherwise, a change could take effect after its client saw it rejected.
 */
export const answerWithoutChange = action((node, { from: client, op, operation }: Request) => {
  const plan = planChange(node.context, operation);
  if (!("answer" in plan)) return;
  const reason = plan.answer.refusal;
  if (reason !== undefined) node.log("change-refused", { client, reason });
  replicate(node, appendCommand(node.context, { is: "answer", client, op, ...plan.answer }));
  answerClients(node);
});

/** Rejects a change whose new servers didn't catch up in time, and starts the next quorum check. */
export const abortChange = action((node) => {
  const { request, servers } = node.context.catchingUp!;
  const reason = "catch-up-failed";
  node.log("change-refused", { client: request.client, reason, servers });
  node.assign({ catchingUp: null, heard: [] });
  const answer = { value: null, refusal: reason } as const;
  replicate(node, appendCommand(node.context, { is: "answer", ...request, ...answer }));
  answerClients(node);
  node.restartTimer("quorumCheck");
});

/** Appends the new configuration, which takes effect immediately. */
export const appendConfiguration = action((node) => {
  const { next: configuration, request } = node.context.catchingUp!;
  node.assign({ catchingUp: null });
  replicate(node, appendCommand(node.context, { is: "configuration", configuration, request }));
  node.log("change-appended", configurationData(configuration));
  answerClients(node);
});

/** Ends joint consensus by appending the new configuration alone. The client gets its answer when that entry commits. */
export const leaveJointConsensus = action((node) => {
  const { log, members } = node.context;
  const joint = entryAt(log, members.index)?.command;
  const request = joint?.is === "configuration" ? joint.request : null;
  const configuration = finalConfiguration(members.configuration);
  replicate(node, appendCommand(node.context, { is: "configuration", configuration, request }));
  node.log("joint-left", { voters: configuration.voters });
  answerClients(node);
});

/** Sends a last heartbeat, which tells the followers that the new configuration is committed. */
export const stepDownAfterRemoval = action((node) => {
  const { members, currentTerm: term } = node.context;
  sendToFollowers(node);
  node.log("removed-steps-down", { voters: members.configuration.voters, term });
  node.assign({ leader: null, lastHeard: null });
});
