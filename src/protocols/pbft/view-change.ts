/**
 * View changes (§4.4, §4.5.2). The next replica becomes the primary, and any request that might have been executed
 * keeps its sequence number.
 */
import { adopt, isProven } from "./checkpoints.ts";
import {
  assignmentText,
  digestOf,
  nameOf,
  newViewText,
  prePrepareOf,
  sign,
  signViewChange,
  viewChangeText,
  type Assignment,
  type Certificate,
  type NewView,
  type Stable,
  type ViewChange,
} from "./messages.ts";
import { accept, isAuthentic, needed } from "./ordering.ts";
import {
  acceptsSignature,
  faultsOf,
  isChanging,
  isInWindow,
  multicast,
  primaryOf,
  quorumOf,
  signersOf,
  type Replica,
  type ReplicaNode,
} from "./state.ts";

export function ownViewChange({ id, view, stable, prepared }: Replica): ViewChange {
  const certificates = Object.values(prepared);
  return signViewChange(id, {
    type: "ViewChange",
    view,
    replica: id,
    stable,
    prepared: certificates,
  });
}

/** Stops participating in earlier views, and sends this replica's certificates to the others. */
export function leaveFor(node: ReplicaNode, view: number): void {
  node.assign({ view, attempts: node.context.attempts + 1, held: [] });
  multicast(node, ownViewChange(node.context));
  announce(node);
}

function isCertified(replica: Replica, { view, seq, request, signatures }: Certificate): boolean {
  const signers = signersOf(replica, assignmentText(view, seq, digestOf(request)), signatures);
  return (
    signers.includes(primaryOf(replica, view)) &&
    signers.length > needed(replica, "Prepare") &&
    isAuthentic(replica, request)
  );
}

/** Returns whether a view-change message is signed and proves its checkpoint and all of its certificates. */
export function isValidChange(replica: Replica, change: ViewChange): boolean {
  return (
    acceptsSignature(replica, change.replica, viewChangeText(change), change.signature) &&
    isProven(replica, change.stable) &&
    change.prepared.every(
      (certificate) =>
        certificate.view < change.view &&
        isInWindow(change, certificate.seq) &&
        isCertified(replica, certificate),
    )
  );
}

export function countChange(node: ReplicaNode, change: ViewChange): void {
  const replica = node.context;
  const { type, view, replica: sender, stable, prepared, signature } = change;
  const kept = { type, view, replica: sender, stable, prepared, signature };
  node.assign({ changes: { ...replica.changes, [sender]: kept } });
  const ahead = Object.values(node.context.changes).filter((change) => change.view > replica.view);
  // At least one of f + 1 replicas is correct. Fewer could all be Byzantine and trying to remove a good primary.
  if (ahead.length <= faultsOf(replica)) return announce(node);
  const nearest = Math.min(...ahead.map((change) => change.view));
  node.log("joined", { view: nearest });
  leaveFor(node, nearest);
}

/** Counts the replicas, including this one, that have asked for this view or a later one. */
export const supporters = ({ changes, view }: Replica): number =>
  1 + Object.values(changes).filter((change) => change.view >= view).length;

const latestStable = (changes: readonly ViewChange[]): Stable =>
  changes.map(({ stable }) => stable).reduce((a, b) => (b.seq > a.seq ? b : a));

/** The paper’s O: above the latest checkpoint, each number gets the request that was prepared in the highest view, or null. */
function carriedOver(view: number, changes: readonly ViewChange[]): Assignment[] {
  const first = latestStable(changes).seq + 1;
  const all = changes.flatMap(({ prepared }) => prepared).toSorted((a, b) => b.view - a.view);
  const last = Math.max(first - 1, ...all.map(({ seq }) => seq));
  return Array.from({ length: last - first + 1 }, (_, i) => ({
    view,
    seq: first + i,
    request: all.find(({ seq }) => seq === first + i)?.request ?? null,
  }));
}

/** The next primary begins its view once 2f + 1 replicas want it. */
function announce(node: ReplicaNode): void {
  const replica = node.context;
  const { id, view } = replica;
  if (!isChanging(replica) || primaryOf(replica, view) !== id) return;
  const changes = replica.replicas
    .flatMap((other) => (other === id ? ownViewChange(replica) : (replica.changes[other] ?? [])))
    .filter((change) => change.view === view);
  if (changes.length < quorumOf(replica)) return;
  const prePrepares = carriedOver(view, changes).map((assignment) => prePrepareOf(id, assignment));
  const signature = sign(id, newViewText({ view, changes }));
  const newView: NewView = { type: "NewView", view, changes, prePrepares, signature };
  multicast(node, newView);
  enter(node, newView);
}

/** Checks a new-view message by validating its view-change messages and recomputing O. */
export function isValidNewView(replica: Replica, newView: NewView): boolean {
  const { view, changes, prePrepares, signature } = newView;
  const primary = primaryOf(replica, view);
  if (
    !acceptsSignature(replica, primary, newViewText(newView), signature) ||
    new Set(changes.map((change) => change.replica)).size < quorumOf(replica) ||
    !changes.every((change) => change.view === view && isValidChange(replica, change))
  )
    return false;
  const textOf = (assignment: Assignment) =>
    assignmentText(assignment.view, assignment.seq, digestOf(assignment.request));
  return (
    carriedOver(view, changes).map(textOf).join() === prePrepares.map(textOf).join() &&
    prePrepares.every((prePrepare) =>
      acceptsSignature(replica, primary, textOf(prePrepare), prePrepare.signature),
    )
  );
}

export function enter(
  node: ReplicaNode,
  { type, view, changes, prePrepares, signature }: NewView,
): void {
  node.assign({ view, newView: { type, view, changes, prePrepares, signature }, log: {} });
  node.log("entered", {
    view,
    primary: primaryOf(node.context, view),
    kept: prePrepares.map(({ seq, request }) => `#${seq} ${nameOf(digestOf(request))}`),
  });
  adopt(node, latestStable(changes));
  for (const prePrepare of prePrepares)
    if (isInWindow(node.context, prePrepare.seq)) accept(node, prePrepare);
}
