/** Log compaction (Ongaro & Ousterhout 2014, §7; Ongaro 2014, §5.1). */
import { compactTo, createLog, termAt, type Received } from "#sdk";
import { configurationAt, configurationIn } from "./configurations.ts";
import type { InstallSnapshotReply, InstallSnapshot } from "./messages.ts";
import { adoptTerm, baseConfiguration, type Patch, type RaftContext } from "./state.ts";

/** After how many applied entries a server takes a snapshot; 0: never. */
function snapshotEvery(context: RaftContext): number {
  const parameter = context.parameters["snapshots"];
  if (parameter === undefined) return context.config.snapshotEvery ?? 0;
  return parameter === "off" ? 0 : Number(parameter);
}

/** Whether so much has been applied since the last snapshot that the next is due. */
export function isDue(context: RaftContext): boolean {
  const every = snapshotEvery(context);
  const last = context.snapshot?.lastIncludedIndex ?? 0;
  return every > 0 && context.lastApplied - last >= every;
}

/**
 * Takes a snapshot of what has been applied. Half as many entries as it comes after stay in the log, so that a follower
 * that is only a little behind does not need the snapshot.
 */
export function takeSnapshot(context: RaftContext): Patch {
  const { log, lastApplied } = context;
  const base = baseConfiguration(context);
  const snapshot = {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: termAt(log, lastApplied) ?? 0,
    configuration: configurationAt(log, lastApplied, base).configuration,
    machine: context.machine,
  };
  const keep = Math.floor(snapshotEvery(context) / 2);
  return { snapshot, log: compactTo(log, lastApplied - keep), snapshotMoved: true };
}

/** A server follows who leads this term or a newer one, and takes over its snapshot. */
export function followSnapshot(context: RaftContext, message: Received<InstallSnapshot>): Patch {
  const adopted = { ...context, ...adoptTerm(context, message.term) };
  const installed = installSnapshot(adopted, message);
  return { ...adopted, ...installed, leader: message.from, lastHeard: message.monotonic };
}

/** Figure 13, receiver 5 to 8. A snapshot of what is known already changes nothing. */
function installSnapshot(context: RaftContext, { snapshot }: InstallSnapshot): Patch {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  if (index <= context.commitIndex) return { applied: [], snapshotMoved: false };
  const agrees = termAt(context.log, index) === term;
  const log = agrees ? compactTo(context.log, index) : createLog<never>([], index, term);
  const members = configurationIn(log, { index, configuration: snapshot.configuration });
  return {
    snapshot,
    log,
    members,
    commitIndex: index,
    lastApplied: index,
    machine: snapshot.machine,
    applied: [],
    snapshotMoved: true,
  };
}

export function installSnapshotReply(
  context: RaftContext,
  message: InstallSnapshot,
): InstallSnapshotReply {
  return {
    type: "InstallSnapshotReply",
    term: context.currentTerm,
    index: message.snapshot.lastIncludedIndex,
    ...(message.round === undefined ? {} : { round: message.round }),
  };
}
