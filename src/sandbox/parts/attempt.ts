import { Mutable, type Micros } from "#sdk";
import type { Alarm } from "./agenda.ts";
import type { Caller } from "./caller.ts";
import type { Node } from "./component.ts";
import type { Envelope, Incoming, Operation, Result } from "./contract.ts";
import type { Route, Target } from "./route.ts";

/** Something that makes calls on behalf of a request and waits for their results. */
export interface Requester extends Mutable {
  /** The call that it serves, which supplies the request's ID, deadline, and minimum version. */
  readonly call: Incoming;
  /** The message that its calls deliver, if it belongs to a queue or a log. */
  readonly envelope?: Envelope;
  /** Returns the idempotency key to send, or 0 for none. `wanted` says whether the wire's setting asks for one. */
  idempotencyKey(wanted: boolean): number;
  /** Receives the result of a call, after any retries. `target` is the last node that was tried, if there was one. */
  onResult(node: Node, result: Result, target: Target | null): void;
}

/** One try at a call. It has one ID and one timeout, even if a store redirects it from node to node. */
export class Attempt extends Mutable implements Alarm {
  /** It's 0 until the attempt is sent. */
  id = 0;
  target: Target | null = null;
  /** When it times out, on the monotonic clock. */
  expires: Micros = Infinity;
  isTrial = false;
  redirects = 0;
  /** The number of nodes in a row that have refused the connection. */
  refusals = 0;
  /** Whether it's between two nodes of a store that has no leader right now. */
  isPaused = false;

  /**
   * @param retries - How many attempts came before this one.
   * @param tried - The targets of those attempts that this one should avoid.
   */
  constructor(
    private readonly caller: Caller,
    readonly requester: Requester,
    readonly route: Route,
    readonly operation: Operation,
    readonly retries: number,
    readonly tried: readonly Target[],
  ) {
    super();
  }

  /** Ends a backoff or a pause. */
  ring(node: Node): void {
    if (this.id === 0) this.caller.begin(node, this);
    else this.target!.channel.resume(node, this);
  }
}
