/** Log compaction (Ongaro & Ousterhout 2014, §7; Ongaro 2014, §5.1). */
import { compactTo, createLog, termAt, type Received } from "#sdk";
import { configurationAt, configurationIn } from "./configurations.ts";
import type { InstallSnapshotReply, InstallSnapshot } from "./messages.ts";
import { adoptTerm, baseConfiguration, type Patch, type RaftContext } from "./state.ts";

/** Returns the number of applied entries between snapshots, or 0 if snapshots are off. */
function snapshotEvery(context: RaftContext): number {
  const parameter = context.parameters["snapshots"];
  if (parameter === undefined) return context.config.snapshotEvery ?? 0;
  return parameter === "off" ? 0 : Number(parameter);
}

/** Returns whether enough entries have been applied since the last snapshot to take another. */
export function isSnapshotDue(context: RaftContext): boolean {
  const every = snapshotEvery(context);
  const last = context.snapshot?.lastIncludedIndex ?? 0;
  return every > 0 && context.lastApplied - last >= every;
}

/**
 * Takes a snapshot of the state machine. The log keeps half of a snapshot interval of applied entries, so that a
 * follower that is only slightly behind doesn't need the snapshot.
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

/** Recognizes the sender as the leader, adopts its term, and installs its snapshot. */
export function followSnapshot(context: RaftContext, message: Received<InstallSnapshot>): Patch {
  const adopted = { ...context, ...adoptTerm(context, message.term) };
  const installed = installSnapshot(adopted, message);
  return { ...adopted, ...installed, leader: message.from, lastHeard: message.monotonic };
}

/**
 * Installs a snapshot, unless it covers only entries that are already committed here (Figure 13, receiver steps 5 to
 * 8).
 */
function installSnapshot(context: RaftContext, { snapshot }: InstallSnapshot): Patch {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  if (index <= context.commitIndex) return { applied: [], snapshotMoved: false };
  const matches = termAt(context.log, index) === term;
  const log = matches ? compactTo(context.log, index) : createLog<never>([], index, term);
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
