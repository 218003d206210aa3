/** This file draws the clients' requests and the responses to them. */
import { along, At, Envelope, useEnvironment, type Point, type Traveler } from "../../kit/index.ts";
import { commandHue } from "./hues.ts";
import { CarryOn } from "./Luggage.tsx";
import { CLIENTS } from "./Terminal.tsx";

interface RequestsProps {
  readonly messages: readonly Traveler[];
  /** Returns the ends of the way from a client to a server. It runs across first, and then down. */
  readonly wayOf: (client: string, server: string) => readonly [Point, Point] | null;
}

export function Requests({ messages, wayOf }: RequestsProps) {
  const { isForChild, nodeOf } = useEnvironment();
  return messages.map(({ id, from, to, fate, progress }) => {
    const client = CLIENTS.find((one) => one === from || one === to);
    // A new leader can repeat a response that its client already has.
    if (!client || fate !== "flying" || !nodeOf(client)?.waitingSince) return null;
    const isRequest = client === from;
    const way = wayOf(client, isRequest ? to : from);
    if (!way) return null;
    const [start, end] = way;
    const across = Math.abs(end[0] - start[0]);
    const distance = (across + end[1] - start[1]) * (isRequest ? progress : 1 - progress);
    const [x] = along(start, end, Math.min(1, distance / across));
    const hue = commandHue(client === "c1" ? "Alice" : "Bob");
    return (
      <At key={id} x={x} y={start[1] + Math.max(0, distance - across)}>
        {isRequest && !isForChild ? <CarryOn hue={hue} /> : <Envelope hue={hue} />}
      </At>
    );
  });
}
