/** One read or write of a quorum store. Each has its own instance of the lesson's statechart, so many can be open. */
import { MILLISECOND, Mutable, type Micros, type NodeId, type Snapshot } from "#sdk";
import type { DynamoContext, Operation, Quorums } from "../../protocols/dynamo/state.ts";
import type { Alarm } from "../parts/agenda.ts";
import type { Node } from "../parts/component.ts";
import type { QuorumNode } from "./quorum.ts";

/** How long a coordinator waits before it asks again. It leaves room for a round trip between regions. */
export const FAILOVER = 200 * MILLISECOND;
/** How long a coordinator waits in total. It's less than a service's default timeout, so the caller learns the reason. */
export const TIMEOUT = 3 * FAILOVER;

export class Coordinator extends Mutable implements Alarm {
  /** The events of the statechart's timers, by label. The node's agenda fires them. */
  private timers: Readonly<Record<string, { readonly type: string }>> = {};

  constructor(
    private readonly host: QuorumNode,
    private readonly serial: number,
    private readonly key: string,
    private state: Snapshot<DynamoContext>,
  ) {
    super();
  }

  /** The operation, or null once it has been answered. */
  private get current(): Operation | null {
    return this.state.context.current;
  }

  /** Starts the operation that a `ClientRequest` asks for. */
  begin(node: Node, request: { readonly type: string }, quorums: Quorums): void {
    this.react(node, request, { quorums });
    this.makeDo(node, false);
    this.host.agenda.add(node, FAILOVER, "retry", this);
  }

  /** Gives the statechart an event. `change` first replaces some fields of its context. */
  react(node: Node, event: { readonly type: string }, change?: Partial<DynamoContext>): void {
    const { state, effects } = this.host.step(node, this.state, this.key, event, change);
    this.state = state;
    for (const { type, params } of effects)
      if (type === "setTimer") this.timers = { ...this.timers, [params.label]: params.event };
  }

  /** Asks again or gives up. A finished coordinator stays until now, so that a late response can cause a read repair. */
  ring(node: Node): void {
    const { current, host } = this;
    if (current === null) return void host.coordinators.delete(this.serial);
    const isLate = node.monotonic - current.began >= TIMEOUT;
    if (isLate || !current.strict) this.suspectSilent(node, current.strict ? TIMEOUT : FAILOVER);
    this.react(node, this.timers[isLate && current.strict ? "timeout" : "failover"]!);
    this.makeDo(node, isLate);
    host.agenda.add(node, FAILOVER, "retry", this);
    host.afterStep(node);
  }

  private suspectSilent(node: Node, silence: Micros): void {
    const current = this.current!;
    for (const id of contacted(current))
      if (!(id in current.answers)) this.host.suspect(id, node.monotonic - silence);
  }

  /**
   * In AP mode, replaces unreachable replicas with stand-ins, and then lowers the quorum to the nodes that are left.
   * That always includes this node, so the operation can't fail.
   *
   * @param isLate - Whether to count on only the nodes that have already answered.
   */
  private makeDo(node: Node, isLate: boolean): void {
    const { suspects, config } = this.host;
    while (this.current?.strict === false) {
      const { current } = this;
      const asked = contacted(current);
      const need = asked.filter(
        (id) => id in current.answers || !(isLate || suspects.has(id)),
      ).length;
      if (need >= current.need) return;
      if (asked.length < config.members.length) this.react(node, this.timers["failover"]!);
      // The statechart checks its quorum after any event, even one that it doesn't handle.
      else this.react(node, { type: "quorumLowered" }, { current: { ...current, need } });
    }
  }
}

function contacted({ home, standIns }: Operation): readonly NodeId[] {
  return [...home, ...standIns.map(({ to }) => to)];
}
