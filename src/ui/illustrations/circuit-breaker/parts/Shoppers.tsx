/** A client's latest shoppers show how their requests ended, and a lone shopper says so. */
import type { Client, Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  At,
  color,
  Emblem,
  Explained,
  Mark,
  Person,
  SURFACE,
  useEnvironment,
} from "../../kit/index.ts";
import { SECOND } from "./Charts.tsx";

const MOODS = { check: "happy", cross: "sad", later: "neutral", waiting: "worried" } as const;
/** A shopper stays this long after the request ends, while others are waiting. */
const LINGER = 2 * SECOND;
/** With more requests than this waiting, a client is swamped, and served shoppers make room for them. */
const SWAMPED = 15;

const recentEndings = ({ endings, waiting }: Client, time: number) =>
  endings.filter(
    ({ at, isOk }) =>
      waiting === 0 || time - at < (isOk && waiting > SWAMPED ? LINGER / 8 : LINGER),
  );

/** Returns what a lone shopper says. The shopper gets more annoyed with each attempt. */
export function remarkOn({ clients, focus, trip }: Store, time: number, isSpared: boolean): string {
  const client = clients[0]!;
  const ending = recentEndings(client, time).at(-1);
  if (!ending && client.breaker === "halfOpen") return "Is the store back yet?";
  if (!ending && client.breaker === "open") return "Where’s my page?";
  if (!ending) return client.isRetrying ? "Hello? Anyone there?" : "Is that guitar on sale?";
  if (ending.isOk)
    return trip.failures > 0 ? "Mine! Sorry, neighbors." : "Half price! I’ll take it!";
  if (ending.isRejected)
    return isSpared ? "OK, I’ll come back later." : "Well, that was a quick no.";
  if (focus === "budget") return "No coin, no retry?!";
  if (client.waiting > SWAMPED) return "Fine. I’ll play air guitar.";
  if (client.breaker === "open") return "Did someone unplug it?";
  return client.endings.length > 1 ? "I waited for an error?!" : "I’ll shop somewhere else.";
}

interface ShoppersProps {
  readonly client: Client;
  readonly room: number;
  readonly size: number;
  readonly time: number;
  /** Whether a rejection spares a shopper a long wait for an error. */
  readonly isSpared: boolean;
}

/** Draws the sign of a shopper who was turned away without a wait. */
function QuickNo({ size }: { readonly size: number }) {
  return (
    <Explained as="Quick no: an error with no wait" forChild="Blue sign: not now">
      <g style={{ stroke: SURFACE }}>
        <circle r={size / 2} strokeWidth={2} style={{ fill: color("blue") }} />
        <path d={`M${-size / 4} 0 H${size / 4}`} strokeWidth={size / 7} />
      </g>
    </Explained>
  );
}

/** Draws a client's latest shoppers, lined up to the left of the origin. */
export function Shoppers({ client, room, size, time, isSpared }: ShoppersProps) {
  const { isForChild } = useEnvironment();
  const { id, waiting, endings, isRetrying } = client;
  const number = Number(id.slice(1));
  const next = (endings.at(-1)?.serial ?? 0) + 1;
  const ended = recentEndings(client, time)
    .slice(waiting > 0 && room > 1 ? 1 - room : -room)
    .map(
      ({ serial, isOk, isRejected }) =>
        ({ serial, kind: isOk ? "check" : isRejected && isSpared ? "later" : "cross" }) as const,
    );
  const badge = Math.min(30, 0.42 * size);
  const line = [
    ...ended,
    ...Array.from(
      { length: Math.min(waiting, room) },
      (_, i) => ({ serial: next + i, kind: "waiting" }) as const,
    ),
  ];
  // Before the first request, one shopper stands ready.
  const shown = line.length > 0 ? line.slice(0, room) : [{ serial: next, kind: null }];
  return shown.map(({ serial, kind }, i) => {
    // Each line has its own sequence of faces. A close-up always has the same shopper.
    const look = 3 * number + (room > 1 ? serial * (2 * number - 1) : 0);
    return (
      <At key={look} x={-0.74 * size * (i + 0.5)}>
        <Person
          {...(isForChild && room === 1 && number === 1 ? { id: "Mia" } : { look })}
          size={size}
          mood={kind && (kind !== "waiting" || isRetrying) ? MOODS[kind] : "neutral"}
        />
        {kind === "check" && room === 1 ? (
          <Emblem
            name={isForChild ? "pancakes" : "guitar"}
            x={0.06 * size}
            y={0.35 * size}
            size={(isForChild ? 0.5 : 0.66) * size}
          />
        ) : (
          kind && (
            <At y={0.4 * size}>
              {kind === "later" ? <QuickNo size={badge} /> : <Mark kind={kind} size={badge} />}
            </At>
          )
        )}
      </At>
    );
  });
}
