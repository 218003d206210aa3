/**
 * The quorum store: the quorum lesson's Dynamo node. The lesson's statechart coordinates one operation at a time and
 * keeps all keys in its context. Here, each operation has its own instance, and each step sees only one key of a shared
 * drive. The mounted instance stays idle, holds the settings, and is the starting point of all the others.
 */
import {
  MILLISECOND,
  type Boot,
  type ClientReply,
  type ClientRequest,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Snapshot,
  type Tag,
} from "#sdk";
import { dynamoNode } from "../../protocols/dynamo/machine.ts";
import type { ReadRequest } from "../../protocols/dynamo/messages.ts";
import { homeOf } from "../../protocols/dynamo/ring.ts";
import {
  HINTED_HANDOFF,
  READ_REPAIR,
  STRICT_QUORUM,
  type DynamoConfig,
  type DynamoContext,
} from "../../protocols/dynamo/state.ts";
import type { MachineBehavior } from "../../sdk/protocol/machine.ts";
import type { Step } from "../../sim/behavior.ts";
import type { SettingsOf } from "../design/kinds.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import { failure, success, type Incoming } from "../parts/contract.ts";
import { Coordinator, FAILOVER, TIMEOUT } from "./coordinator.ts";
import { protocolHandlers, type Protocol } from "./mounted.ts";
import { execute, rowKey } from "./operations.ts";
import { QuorumDrive } from "./quorum-drive.ts";
import { Store, type Submitted } from "./store.ts";

type Settings = SettingsOf<"quorum">;
type State = Snapshot<DynamoContext>;

/** How often a node offers its hints and probes the nodes that it suspects. */
const HANDOFF = 100 * MILLISECOND;
/** How many hints a replica is offered at a time. Each acknowledgment releases as many more, so a backlog drains fast. */
const HANDOFFS = 2;
/** A read that belongs to no operation. Its response shows that the sender is reachable again. */
const PROBE: ReadRequest = { type: "ReadRequest", client: "", op: 0, key: "ping", standIn: false };

const DYNAMO: Protocol<Settings> = {
  behavior: dynamoNode,
  messages: [
    "WriteRequest",
    "WriteAck",
    "ReadRequest",
    "ReadResponse",
    "ReadRepair",
    "Handoff",
    "HandoffAck",
  ],
  routine: new Set(["read-done", "write-done", "asked-again", "handed-off"]),
  cluster: ({ members }) => ({
    members: { replica: members },
    config: {
      ring: members,
      failover: FAILOVER,
      timeout: TIMEOUT,
      handoff: HANDOFF,
    } satisfies DynamoConfig,
  }),
  settings: ({ settings: { nodes, mode, n, r, w } }) => ({
    parameters: { n: String(Math.min(n, nodes)), r: String(r), w: String(w) },
    rules: { [READ_REPAIR]: true, [HINTED_HANDOFF]: true, [STRICT_QUORUM]: mode === "CP" },
  }),
};

/** A replica that also coordinates calls. A call holds a thread for its work time, but not while it waits for a quorum. */
export class QuorumNode extends Store<Settings> {
  override readonly data: QuorumDrive;
  /** The open and recently finished operations, by their numbers. */
  readonly coordinators = new Map<number, Coordinator>();
  /** The nodes that stopped answering. Operations don't wait for them (DeCandia 2007 §4.8.3). */
  readonly suspects = new Set<NodeId>();
  /** When each node was last heard from, on the monotonic clock. */
  private readonly heardAt = new Map<NodeId, Micros>();
  /** The sales that have read the stock, with the stock that they're about to write. */
  private readonly sales: { readonly call: Incoming; readonly stock: number }[] = [];
  private isHandoffScheduled = false;

  constructor(boot: Boot) {
    super(boot);
    this.data =
      (boot.disk["data"] as QuorumDrive | undefined) ?? new QuorumDrive(boot.monotonic, FAILOVER);
  }

  get protocol(): Protocol<Settings> {
    return DYNAMO;
  }

  /** No single node has the store's true contents. */
  get authority(): null {
    return null;
  }

  get idle(): State {
    return this.inner.state as State;
  }

  onWorkDone(node: Node, call: Incoming): void {
    const { f, value } = call.operation;
    this.coordinate(node, call, f === "read" || f === "take" ? null : value);
    this.afterStep(node);
    this.release(node);
  }

  override receive(node: Node, event: NodeEvent): void {
    const { type, from, key, op } = event as NodeEvent & { from: NodeId; key: string; op: number };
    this.heardAt.set(from, node.monotonic);
    this.suspects.delete(from);
    const isAnswer = type === "WriteAck" || type === "ReadResponse";
    const coordinator = isAnswer ? this.coordinators.get(op) : undefined;
    if (coordinator) coordinator.react(node, event);
    else this.step(node, this.idle, key, event);
    if (type === "HandoffAck") this.handOff(node, from);
    this.afterStep(node);
  }

  /** Runs one step of the statechart on one key. Performs its effects, except that timers are left to the caller. */
  step(
    node: Node,
    state: State,
    key: string,
    event: { readonly type: string },
    change?: Partial<DynamoContext>,
  ): Step<State> {
    const { now, monotonic, random } = node;
    const slice = this.data.load(key);
    const context = { ...state.context, ...slice, ...change };
    const step = dynamoNode.react((dynamoNode as MachineBehavior).withContext!(state, context), {
      now,
      monotonic,
      random,
      ...event,
    }) as Step<State>;
    this.data.save(key, slice, step.state.context, monotonic);
    for (const effect of step.effects)
      if (effect.type === "send" || effect.type === "log") this.inner.perform(node, effect);
    return step;
  }

  /** Suspects a node, unless it has been heard from after `since` on the monotonic clock. */
  suspect(id: NodeId, since: Micros): void {
    if ((this.heardAt.get(id) ?? -Infinity) <= since) this.suspects.add(id);
  }

  afterStep(node: Node): void {
    for (const { call, stock } of this.sales.splice(0)) this.coordinate(node, call, stock);
    if (this.isHandoffScheduled || this.data.hints.size + this.suspects.size === 0) return;
    this.isHandoffScheduled = true;
    node.setTimer("handoffInterval", HANDOFF);
  }

  /** Tries to reach the nodes that have missed writes or stopped answering. */
  onHandoffInterval(node: Node): void {
    this.isHandoffScheduled = false;
    if (this.config.removed) return;
    for (const replica of this.data.hints.keys()) this.handOff(node, replica);
    for (const id of this.suspects) this.inner.send(node, id, PROBE);
    this.afterStep(node);
  }

  protected override request(node: Node, request: ClientRequest & { readonly from: NodeId }): void {
    const { op, operation, from } = request;
    const coordinator = new Coordinator(this, op, operation.key!, this.idle);
    this.coordinators.set(op, coordinator);
    const r = this.readQuorum(this.sessions.get(from)!.calls[0]!);
    coordinator.begin(node, request, { ...this.idle.context.quorums, r });
  }

  protected onAnswer(node: Node, { calls, serial }: Submitted, reply: ClientReply): void {
    const call = calls[0]!;
    const { id } = this.config;
    if (!reply.ok)
      return this.reply(node, call, failure("no-quorum", id, reply.unknown ? "unknown" : "fail"));
    const { request, operation } = call;
    const value = reply.value as number;
    const version = (reply.about!["tag"] as Tag | null)?.counter ?? 0;
    if (reply.reads === undefined) {
      this.reply(node, call, success(value, version));
      const write = { request, key: rowKey(operation), version, by: id, serial };
      return node.log("confirmed", { writes: [write] });
    }
    const row = version === 0 ? undefined : { value, version };
    const { result, written } = execute(row, operation, node.now);
    if (written) this.sales.push({ call, stock: written.value });
    else this.reply(node, call, result);
  }

  /** Writes a value for a call, or reads its key if `value` is null. CP mode refuses if too many replicas are suspects. */
  private coordinate(node: Node, call: Incoming, value: number | null): void {
    const { id, members, settings } = this.config;
    const key = rowKey(call.operation);
    if (settings.mode === "CP" && this.suspects.size > 0) {
      const reachable = homeOf(key, members, settings.n).filter((one) => !this.suspects.has(one));
      if (reachable.length < (value === null ? this.readQuorum(call) : settings.w))
        return this.reply(node, call, failure("no-quorum", id));
    }
    this.submit(node, [call], () => ({ f: value === null ? "read" : "write", key, value }));
  }

  /** Returns R for a call. A read that must see its author's write asks enough replicas to overlap every write quorum. */
  private readQuorum({ minVersion }: Incoming): number {
    const { n, r, w } = this.idle.context.quorums;
    return minVersion > 0 ? Math.max(r, n - w + 1) : r;
  }

  private handOff(node: Node, replica: NodeId): void {
    for (const handoff of this.data.takeHandoffs(replica, HANDOFFS, node.monotonic))
      this.inner.send(node, replica, handoff);
  }
}

export const quorum = componentMachine<QuorumNode>("quorum", (boot) => new QuorumNode(boot), {
  ...protocolHandlers(DYNAMO),
  handoffInterval: (self, node) => self.onHandoffInterval(node),
});
