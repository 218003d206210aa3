/** The countdown until a client gives up on its server. */
import { Explained, Timer, useEnvironment } from "../../kit/index.ts";

/** A server that can catch up answers within this many µs, so a shorter wait gets no timer. */
const USUAL_WAIT = 400_000;

interface AttemptTimerProps {
  readonly client: string;
  readonly time: number;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

export function AttemptTimer({ client, time, ...place }: AttemptTimerProps) {
  const node = useEnvironment().nodeOf(client);
  const attempt = node?.timers.find(({ label }) => label === "attempt");
  if (!node || !attempt || time - (node.waitingSince?.[0] ?? time) <= USUAL_WAIT) return null;
  // The whole request's timeout can cut the last attempt short.
  const due = Math.min(...node.timers.map((timer) => timer.due));
  return (
    <Explained as="Timeout: how much longer the client will wait at this server">
      <Timer left={(due - time) / (attempt.due - attempt.set)} {...place} />
    </Explained>
  );
}
