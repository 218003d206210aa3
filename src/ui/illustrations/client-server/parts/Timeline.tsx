/** The story of one call so far, with a line for the client, a line for the server, and an arrow for each message. */
import type { Customer } from "../../../../protocols/client-server/pictures.ts";
import { Arrow, EDGE, Explained, hueOf, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { Note, Ticket } from "./props.tsx";

/** The least time that fits across the timeline, in simulated µs. */
const MIN_SPAN = 3_200_000;

interface Props {
  readonly customer: Customer;
  readonly time: number;
  readonly width: number;
  readonly height: number;
}

export function Timeline({ customer: { id, trips, open }, time, width, height }: Props) {
  const { isForChild } = useEnvironment();
  const size = width > 300 ? 16 : 13;
  const [start, client, server] = [5.4 * size, 0.29 * height, 0.72 * height];
  const began = trips[0]?.left ?? time;
  const now = open > 0 ? time : Math.max(began, ...trips.map(({ ended = time }) => ended));
  const xOf = (at: number) =>
    start + ((width - start - 26) * (at - began)) / Math.max(MIN_SPAN, now - began);
  const retried = trips.find(({ kind }) => kind === "retry")?.left;
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text x={10} y={client} anchor="start" text={isForChild ? id : "Client"} size={size} />
      <Text x={10} y={server} anchor="start" text={isForChild ? "s1" : "Server"} size={size} />
      {[client, server].map((y) => (
        <Arrow key={y} from={[start - 12, y]} to={[width - 8, y]} width={1.2} />
      ))}
      <Text x={width - 10} y={client - size} anchor="end" text="time" size={13} hue="gray" />
      {trips.length > 0 && (
        <path d={`M${start} ${client} H${xOf(now)}`} strokeWidth={4} style={{ stroke: EDGE }} />
      )}
      {retried !== undefined && xOf(retried) - start > 130 && (
        <Text
          x={(start + xOf(retried)) / 2}
          y={client - size}
          text={`${Math.round((retried - began) / 1e6)} s of silence`}
          size={size}
        />
      )}
      {trips.map(({ kind, left, ended, isLost = false }, i) => {
        const isTicket = kind === "response";
        const [from, to] = isTicket ? [server, client] : [client, server];
        const reach = isLost || ended === undefined ? 0.6 : 1;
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
              <Explained
                as="Response: the server sold a ticket and sent it back"
                forChild="Ticket: Bear made one and sent it back"
              >
                <Ticket x={xOf(left)} y={server + size} size={2 * size} />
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
