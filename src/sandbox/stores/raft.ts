/** The Raft store: the Raft lessons' server, with PreVote, CheckQuorum, ReadIndex, and snapshots. */
import { MILLISECOND, type Micros, type NodeEvent, type NodeId, type Received } from "#sdk";
import { raftServer } from "../../protocols/raft/machine.ts";
import type { AppendEntries } from "../../protocols/raft/messages.ts";
import { ownTermCommitted } from "../../protocols/raft/replication.ts";
import type { RaftConfig, RaftContext } from "../../protocols/raft/state.ts";
import type { SettingsOf } from "../design/kinds.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import { LogStore } from "./log-store.ts";
import { protocolHandlers, type Protocol } from "./mounted.ts";
import { DATABASE, type Table } from "./table.ts";

type Settings = SettingsOf<"raft">;

/** The timeouts leave room for round trips of up to about 200 ms between regions. */
const CONFIG: RaftConfig = {
  electionLow: 300 * MILLISECOND,
  electionHigh: 600 * MILLISECOND,
  heartbeat: 50 * MILLISECOND,
  batch: 64,
  snapshotEvery: 128,
  application: DATABASE,
};

const RAFT: Protocol<Settings> = {
  behavior: raftServer,
  messages: ["RequestVote", "PreVote", "AppendEntries", "InstallSnapshot"].flatMap((type) => [
    type,
    `${type}Reply`,
  ]),
  routine: new Set(["entry-committed", "read-queued", "read-confirmed", "snapshot-taken"]),
  cluster: ({ members }) => ({ members: { server: members }, config: CONFIG }),
  settings: () => ({ parameters: { reads: "read-index" }, rules: {} }),
};

export class RaftNode extends LogStore<Settings> {
  /** When this node last had everything that its leader had committed, on the monotonic clock. */
  private caughtUpAt: Micros = -Infinity;

  get protocol(): Protocol<Settings> {
    return RAFT;
  }

  get server(): RaftContext {
    return this.inner.state!.context as RaftContext;
  }

  override configure(node: Node): void {
    const isBooting = this.inner.state === null;
    super.configure(node);
    // The first node of a new cluster starts an ordinary election immediately, so that the store is soon ready.
    if (isBooting && this.server.currentTerm === 0 && this.config.id === this.config.members[0])
      node.restartTimer("electionTimeout", 0);
  }

  override receive(node: Node, event: NodeEvent): void {
    super.receive(node, event);
    if (event.type !== "AppendEntries") return;
    const { term, leaderCommit } = event as Received<AppendEntries>;
    if (term === this.server.currentTerm && this.server.commitIndex >= leaderCommit)
      this.caughtUpAt = node.monotonic;
  }

  /** A new leader knows which entries are committed only once its own first entry is (Ongaro & Ousterhout 2014, §8). */
  protected leadingTerm(): number | null {
    return this.inner.stateName === "leader" && ownTermCommitted(this.server)
      ? this.server.currentTerm
      : null;
  }

  protected knownLeader(): NodeId | null {
    return this.server.leader;
  }

  protected appliedTable(): Table | undefined {
    return this.server.machine.state as Table | undefined;
  }

  protected readsLocally(node: Node): boolean {
    const { reads, staleness } = this.config.settings;
    return (
      reads === "followers" && (this.term !== null || node.monotonic - this.caughtUpAt <= staleness)
    );
  }
}

export const raft = componentMachine<RaftNode>(
  "raft",
  (boot) => new RaftNode(boot),
  protocolHandlers(RAFT),
);
