/** The calls to one service travel along its cord and line up in its queue. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import {
  At,
  color,
  EDGE,
  Envelope,
  Explained,
  FAINT,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { cordTo, placeOnCord } from "./cord.ts";
import { hueAt } from "./props.tsx";

interface Props extends Pick<Store, "threads"> {
  readonly service: string;
  readonly messages: readonly Traveler[];
  /** The cord runs from the Shop to the back of the queue. */
  readonly from: Point;
  readonly to: Point;
  /** The length of the queue, which has room for every thread's call. */
  readonly length: number;
}

export function Calls({ service, threads, messages, from, to, length }: Props) {
  const waiting = threads
    .flatMap((thread) => (thread?.service === service ? [thread] : []))
    .toSorted((a, b) => a.began - b.began);
  const gaps = Math.max(1, threads.length - 1);
  const size = length / gaps;
  const pitch = (length - size) / gaps;
  const placeOf = (thread: (typeof waiting)[number]): Point => {
    const message = messages.find(({ id, fate }) => id === thread.message && fate === "flying");
    return message
      ? placeOnCord(message, from, to)
      : [to[0] + length - size / 2 - pitch * waiting.indexOf(thread), to[1]];
  };
  return (
    <>
      <path
        d={`M${from.join(" ")} ${cordTo(from, to)}`}
        strokeWidth={2}
        style={{ fill: "none", stroke: waiting.length > 0 ? color(hueAt(service)) : FAINT }}
      />
      <path
        d={`M${to[0]} ${to[1] - 0.6 * size} h${length + 3} v${1.2 * size} H${to[0]}`}
        strokeWidth={1.5}
        style={{ fill: "none", stroke: EDGE }}
      />
      {/* A trip can fall between two frames, so each envelope stays mounted at the Shop and glides from there. */}
      {threads.map((thread, i) => {
        const call = thread?.service === service ? thread : null;
        const [x, y] = call ? placeOf(call) : from;
        return (
          <At key={i} x={x} y={y} opacity={call ? 1 : 0}>
            <Explained
              as={call !== null && "Call: one of the Shop’s threads is waiting for its response"}
              forChild={call !== null && "Note: what a waiter is waiting for"}
            >
              <Envelope hue={hueAt(service)} size={size} />
            </Explained>
          </At>
        );
      })}
    </>
  );
}
