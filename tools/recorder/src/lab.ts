/** What a script works with: hosts, faults, clients and observers. It keeps all that happens. */
import { setTimeout as sleep } from "node:timers/promises";
import { parseActions } from "../../../src/sim/script.ts";
import { QUERIES } from "../../../src/checker/operation.ts";
import { capture, type Packet } from "./capture.ts";
import { MS, now, SECOND, within } from "./clock.ts";
import { Timeline, type Event, type Operation, type Role } from "./events.ts";
import type { Host } from "./host.ts";
import { messagesIn, type Protocol } from "./messages.ts";
import { sendQueuesOf, type SendQueue } from "./send-queues.ts";
import { apply } from "./switch.ts";

/** How often send queues are looked at, in µs. */
export const POLLING = 20 * MS;

export class Lab {
  /** Times are wall µs until `finish`. */
  private readonly events: Event[] = [];
  private readonly queues: SendQueue[] = [];
  private readonly roles = new Map<string, Role>();
  private began: number | null = null;
  private over = false;

  private constructor(
    readonly hosts: readonly Host[],
    private readonly protocol: Protocol,
    private readonly endCapture: () => Promise<Packet[]>,
  ) {}

  /** The capture begins before any server does: a stream can only be read from its first byte. */
  static async open(hosts: readonly Host[], protocol: Protocol): Promise<Lab> {
    return new Lab(hosts, protocol, await capture(protocol.ports));
  }

  host(name: string): Host {
    return this.hosts.find((host) => host.name === name)!;
  }

  /** The text with the hosts' names in place of their addresses. */
  named(text: string): string {
    return text.replace(
      /\d+(\.\d+){3}/g,
      (a) => this.hosts.find((h) => h.address === a)?.name ?? a,
    );
  }

  /** The cluster is ready: this is time 0 of the recording. */
  begin(): void {
    const time = (this.began = now());
    for (const [node, role] of this.roles) this.events.push({ time, kind: "mode", node, ...role });
    const looks = this.hosts.map(sendQueuesOf);
    this.every(POLLING, () => this.queues.push(...looks.flatMap((look) => look())));
  }

  /** Waits until so many seconds of the recording have passed, then does what the lines of script say. */
  async at(second: number, ...lines: string[]): Promise<void> {
    await sleep(Math.max(0, this.began! + second * SECOND - now()) / MS);
    for (const what of lines) {
      this.events.push({ time: now(), kind: "intervention", what });
      apply(parseActions(what, undefined, 0)[0]!.what, this.hosts);
    }
  }

  /** Does something until the recording ends, with a pause in µs after each time. It is given 1, 2, 3, … */
  every(pause: number, act: (count: number) => unknown): void {
    void (async () => {
      for (let count = 1; !this.over; count++) {
        await act(count);
        await sleep(pause / MS);
      }
    })();
  }

  /** From now on a node or client is in this role. */
  mode(node: string, role: Role, time = now()): void {
    if (JSON.stringify(role) === JSON.stringify(this.roles.get(node))) return;
    this.roles.set(node, role);
    if (this.began !== null) this.events.push({ time, kind: "mode", node, ...role });
  }

  roleOf(node: string): Role | undefined {
    return this.roles.get(node);
  }

  /** Asks a node for its role every 50 ms. While it gives no answer, its last one stands. */
  poll(node: string, ask: () => Promise<Role>): void {
    this.every(50 * MS, () =>
      ask().then(
        (role) => this.mode(node, role),
        () => {},
      ),
    );
  }

  note(node: string, text: string): void {
    if (this.began !== null) this.events.push({ time: now(), kind: "note", node, text });
  }

  /**
   * A client's operation. What a query answers becomes its value. After an error the outcome of anything else
   * is unknown, unless the error matches `refusal`. The client gives up after `patience` µs, if it has one.
   */
  async ask(
    client: string,
    request: Pick<Operation, "f" | "key" | "value">,
    act: () => Promise<unknown>,
    { timeout, refusal }: { timeout?: number; refusal?: RegExp } = {},
  ): Promise<Operation> {
    const operation: Operation = {
      time: now(),
      kind: "operation",
      client,
      ...request,
      took: null,
      outcome: "unknown",
    };
    this.events.push(operation);
    const isQuery = QUERIES.has(request.f);
    try {
      const answer = await (timeout ? within(timeout, act()) : act());
      operation.outcome = "ok";
      if (isQuery) operation.value = answer;
    } catch (error) {
      operation.error = error instanceof Error ? error.message : String(error);
      if (isQuery || refusal?.test(operation.error)) operation.outcome = "fail";
    }
    operation.took = now() - operation.time;
    return operation;
  }

  /** Ends the recording. */
  async finish(): Promise<Timeline> {
    this.over = true;
    const [began, ended] = [this.began!, now()];
    const events = structuredClone(this.events);
    // The last messages count as delivered once they are acknowledged, and tcpdump hands packets over late.
    await sleep(1500);
    const messages = messagesIn(await this.endCapture(), this.queues, this.protocol, this.hosts);
    const recorded = <T extends { time: number }>(list: T[]) =>
      list
        .filter(({ time }) => time >= began && time <= ended)
        .map((item) => ({ ...item, time: item.time - began }))
        .sort((a, b) => a.time - b.time);
    return new Timeline(recorded(events), recorded(messages), ended - began);
  }
}
