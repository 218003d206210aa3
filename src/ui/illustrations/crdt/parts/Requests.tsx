/** A client's requests on their way up to its replica's board, and the responses on their way down. */
import type { Replica } from "../../../../protocols/crdt/party.ts";
import { along, At, Emblem, Envelope, Mark, type Point, type Traveler } from "../../kit/index.ts";
import { hueOfReplica } from "./Contents.tsx";

interface RequestsProps {
  readonly replica: Replica;
  readonly messages: readonly Traveler[];
  /** The top of the client's head, and the bottom of the board. */
  readonly head: Point;
  readonly board: Point;
  readonly size: number;
}

export function Requests({ replica: { id, client }, messages, head, board, size }: RequestsProps) {
  return messages
    .filter(({ fate, from, to }) => fate === "flying" && (from === client || to === client))
    .map(({ id: key, from, label, progress }) => {
      const [x, y] = along(
        head,
        [board[0], board[1] + size / 2],
        from === client ? progress : 1 - progress,
      );
      return (
        <At key={key} x={x} y={y}>
          {label === "done" ? (
            <Mark kind="check" size={0.75 * size} />
          ) : label === "like" ? (
            <Emblem name="red-heart" size={size} />
          ) : (
            <Envelope hue={hueOfReplica(id)} size={size} />
          )}
        </At>
      );
    });
}
