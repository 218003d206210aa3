/** The story of one call so far, with a line for the client, a line for the server, and an arrow for each message. */
import type { Customer, Office } from "../../../../protocols/client-server/pictures.ts";
import { Arrow, EDGE, Explained, hueOf, Mark, Panel, Text, SCENERY } from "../../kit/index.ts";
import type { Traveler } from "../../kit/index.ts";
import { Note, Ticket } from "./props.tsx";
import { kindOf } from "./trip-kind.ts";

/** The least time that fits across the timeline, in simulated µs. */
const MIN_SPAN = 3_200_000;

interface Props {
  readonly customer: Customer;
  readonly outage: Office["outage"];
  readonly messages: readonly Traveler[];
  readonly time: number;
  readonly width: number;
  readonly height: number;
}

export function Timeline({ customer, outage, messages, time, width, height }: Props) {
  const { trips, open, last } = customer;
  const size = width > 300 ? 16 : 13;
  const [start, client, server] = [5.4 * size, 0.29 * height, 0.72 * height];
  const began = trips[0]?.left ?? time;
  const waited = open > 0 ? time : (customer.ended ?? began);
  const now = Math.max(waited, ...trips.map(({ ended = time }) => ended));
  const xOf = (at: number) =>
    start + ((width - start - 26) * (at - began)) / Math.max(MIN_SPAN, now - began);
  const retried = trips.find(({ kind }) => kind === "retry")?.left;
  // The label measures the first wait, which ends with a retry, a response, or giving up.
  const until = retried ?? waited;
  const seconds = `${Number(((until - began) / 1e6).toFixed(1))} s`;
  const room = xOf(until) - start;
  const isAnswered = retried === undefined && open === 0 && last === "answered";
  const stopped = xOf(Math.max(began, outage?.from ?? now));
  const gap = xOf(Math.min(now, outage?.to ?? now)) - stopped;
  // A ticket that leaves just after an outage stays clear of the outage's bar.
  const ticketX = (x: number) =>
    gap > 0 && x > stopped ? Math.max(x, stopped + gap + size + 2) : x;
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text x={10} y={client} anchor="start" text="Client" size={size} />
      <Text x={10} y={server} anchor="start" text="Server" size={size} />
      {[client, server].map((y) => (
        <Arrow key={y} from={[start - 12, y]} to={[width - 8, y]} width={1.2} />
      ))}
      <Text x={10} y={(client + server) / 2} anchor="start" text="time →" size={13} hue="gray" />
      <path d={`M${start} ${client} H${xOf(waited)}`} strokeWidth={4} style={{ stroke: EDGE }} />
      {outage && gap > 0 && (
        <rect
          x={stopped}
          y={server}
          width={gap}
          height={size + 6}
          rx={3}
          style={{ fill: SCENERY.stone, stroke: EDGE }}
        />
      )}
      {outage && gap > 5 * size && (
        <Text x={stopped + gap / 2} y={server + size / 2 + 2} text={outage.kind} size={size} />
      )}
      {room > 70 && (
        <Text
          x={start + room / 2}
          y={client - size}
          text={room > 150 && !isAnswered ? `${seconds} of silence` : seconds}
          size={size}
        />
      )}
      {open === 0 && last === "gave up" && (
        <Explained as="Gave up: the app stopped waiting here">
          <Mark kind="alert" x={xOf(waited)} y={client} size={1.3 * size} />
        </Explained>
      )}
      {trips.map(({ kind, left, ended, isLost = false }, i) => {
        const isTicket = kind === "response";
        const [from, to] = isTicket ? [server, client] : [client, server];
        const isRefused = isLost && !isTicket && outage?.kind === "down";
        const flight =
          ended === undefined &&
          messages.find((one) => one.fate === "flying" && kindOf(one) === kind);
        // An arrow grows with its message, from a length that fits its head.
        const reach = flight ? 0.25 + 0.7 * flight.progress : isLost && !isRefused ? 0.6 : 1;
        return (
          <g key={i}>
            <Arrow
              from={[xOf(left), from]}
              to={[xOf(ended ?? time), from + reach * (to - from)]}
              hue={isTicket ? "orange" : hueOf(kind)}
              width={3}
              isLost={isLost}
            />
            {isTicket ? (
              <Explained as="Response: the server did the work and sent a ticket back">
                <Ticket x={ticketX(xOf(left))} y={server + size} size={2 * size} />
              </Explained>
            ) : (
              <Note x={xOf(left)} y={client - size} size={1.7 * size} isRetry={kind === "retry"} />
            )}
          </g>
        );
      })}
    </>
  );
}
