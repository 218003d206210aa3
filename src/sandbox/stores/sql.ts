/** The SQL database: the primary-backup lesson's servers and failover operator. */
import { MILLISECOND, SECOND, type Boot, type NodeEvent, type NodeId, type Received } from "#sdk";
import type { Refused, Seal } from "../../protocols/primary-backup/messages.ts";
import {
  operator as failoverOperator,
  type OperatorConfig,
  type OperatorContext,
} from "../../protocols/primary-backup/operator.ts";
import { server } from "../../protocols/primary-backup/server.ts";
import {
  isPrimary,
  type ServerConfig,
  type ServerContext,
} from "../../protocols/primary-backup/state.ts";
import type { SettingsOf } from "../design/kinds.ts";
import { Component, componentMachine, type Node } from "../parts/component.ts";
import type { NodeConfig } from "../parts/config.ts";
import { failure, type Incoming } from "../parts/contract.ts";
import { LogStore } from "./log-store.ts";
import { Drive, Mounted, protocolHandlers, type Host, type Protocol } from "./mounted.ts";
import { DATABASE, type Table } from "./table.ts";

type Settings = SettingsOf<"sql">;

const MODES = { async: "asynchronous", "semi-sync": "semi-synchronous", sync: "synchronous" };
/** How often a primary that waits for its replicas resends what they haven't acknowledged. */
const RESEND = 100 * MILLISECOND;
const PING = 150 * MILLISECOND;
/** How long the primary can be silent before a failover starts. */
const SUSPICION = 600 * MILLISECOND;

function settings({ settings: { replication, ship } }: NodeConfig<Settings>) {
  const interval = replication === "async" ? ship : RESEND;
  return { parameters: { replication: MODES[replication], ship: String(interval) }, rules: {} };
}

const SERVER: Protocol<Settings> = {
  behavior: server,
  messages: ["Update", "UpdateAck", "Refused", "Ping", "Seal", "Promote"],
  routine: new Set(["wrote", "answers"]),
  cluster: ({ members }) => ({
    members: { server: members },
    config: {
      first: members[0]!,
      ship: RESEND,
      fallback: SECOND,
      application: DATABASE,
    } satisfies ServerConfig,
  }),
  settings,
};

export class SqlNode extends LogStore<Settings> {
  /**
   * Whether the node has booted with an empty disk during the run, and hasn't exchanged a log with a peer since. It may
   * have lost the database, so it doesn't serve even if it's the primary.
   */
  private isUnverified: boolean;

  constructor(boot: Boot) {
    super(boot);
    this.isUnverified =
      boot.monotonic > 0 && !("data" in boot.disk) && this.config.members.length > 1;
  }

  get protocol(): Protocol<Settings> {
    return SERVER;
  }

  get server(): ServerContext {
    return this.inner.state!.context as ServerContext;
  }

  override receive(node: Node, event: NodeEvent): void {
    if (event.type === "Update" || event.type === "UpdateAck") this.isUnverified = false;
    super.receive(node, event);
    if (event.type === "Seal") this.refuseIfUsed(node, event as Received<Seal>);
  }

  /** Tells an operator that has lost its disk that its new epoch was already used. The protocol just ignores it. */
  private refuseIfUsed(node: Node, seal: Received<Seal>): void {
    const { epoch, primary } = this.server;
    if (seal.epoch < epoch || primary !== null)
      this.inner.send<Refused>(node, seal.from, { type: "Refused", epoch });
  }

  protected leadingTerm(): number | null {
    return isPrimary(this.server) && !this.isUnverified ? this.server.epoch : null;
  }

  protected knownLeader(): NodeId | null {
    return this.server.primary;
  }

  protected appliedTable(): Table | undefined {
    return this.server.applied?.state as Table | undefined;
  }

  protected readsLocally(): boolean {
    return (
      this.config.settings.reads === "replicas" && !isPrimary(this.server) && !this.isUnverified
    );
  }
}

export const sql = componentMachine<SqlNode>(
  "sql",
  (boot) => new SqlNode(boot),
  protocolHandlers(SERVER),
);

const OPERATOR: Protocol<Settings> = {
  behavior: failoverOperator,
  messages: ["Pong", "Sealed", "Refused"],
  routine: new Set(),
  cluster: ({ members }) => ({
    members: { server: members },
    config: {
      first: members[0]!,
      ping: PING,
      suspicion: SUSPICION,
      sealTimeout: PING,
    } satisfies OperatorConfig,
  }),
  settings,
};

/** The helper node that watches the primary and promotes a replica. */
export class Operator extends Component<Settings> implements Host<Settings> {
  override readonly data: Drive;
  readonly inner: Mounted<Settings> = new Mounted(this);

  constructor(boot: Boot) {
    super(boot);
    this.data = (boot.disk["data"] as Drive | undefined) ?? new Drive(boot.monotonic);
  }

  get protocol(): Protocol<Settings> {
    return OPERATOR;
  }

  get operator(): OperatorContext {
    return this.inner.state!.context as OperatorContext;
  }

  override configure(node: Node): void {
    this.inner.configure(node);
  }

  receive(node: Node, event: NodeEvent): void {
    if (event.type !== "Refused") return this.inner.react(node, event);
    // An operator that boots without a primary starts a failover in the epoch after the one on its disk.
    const { epoch } = event as Received<Refused>;
    if (this.operator.primary === null && epoch >= this.operator.epoch)
      this.inner.reboot(node, { epoch });
  }

  onCall(node: Node, call: Incoming): void {
    this.reply(node, call, failure("no-route", this.config.id));
  }
}

export const operator = componentMachine<Operator>(
  "operator",
  (boot) => new Operator(boot),
  protocolHandlers(OPERATOR),
);
