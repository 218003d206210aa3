import type { NodeId } from "../../sim/behavior.ts";
import { envelopeOf, type Body, type Envelope } from "../envelope.ts";
import { isDeeperThan, isRecord } from "./json.ts";
import { EXCEEDED, LIMITS } from "./limits.ts";
import { lineOf, type Line } from "./line.ts";

/** The sender of `init` and `topology`. It isn't a node of the run. */
export const HARNESS = "c0";

/** A message that remembers its line, which saves serializing it for the receiver. No copy of it includes the line. */
export class Sent implements Envelope {
  readonly type: string;
  readonly src: string;
  readonly body: Body;
  readonly #line: Line;

  constructor({ type, src, body }: Envelope, line: Line) {
    this.type = type;
    this.src = src;
    this.body = body;
    this.#line = line;
  }

  get line(): Line {
    return this.#line;
  }
}

/** Parses one line of a program's standard output. Returns a sentence that says what's wrong if it isn't a message. */
export function readMessage(
  line: string,
  nodes: ReadonlySet<NodeId>,
): { readonly dest: NodeId; readonly envelope: Envelope } | string {
  const parsed = lineOf(line);
  const message = parsed.value;
  if (!isRecord(message))
    return `Standard output is only for messages, each on one line of JSON. Use console.error to log “${line.slice(0, 40)}”`;
  const { src, dest, body } = message;
  if (typeof src !== "string" || typeof dest !== "string" || !isRecord(body))
    return `A message needs a src, a dest, and a body, but the program sent ${line.slice(0, 120)}`;
  if (typeof body["type"] !== "string")
    return `A message’s body needs a type, but the program sent ${line.slice(0, 120)}`;
  // Each level takes two characters, so most lines are too short to need the check.
  if (line.length > 2 * LIMITS.depth && isDeeperThan(body, LIMITS.depth)) return EXCEEDED.depth;
  if (dest !== HARNESS && !nodes.has(dest))
    return `There is no node “${dest.slice(0, 40)}” to send to. This run has ${[...nodes].join(", ")}`;
  const envelope = envelopeOf(src, body);
  // The receiver must not see any other fields.
  return {
    dest,
    envelope: Object.keys(message).length === 3 ? new Sent(envelope, parsed) : envelope,
  };
}
