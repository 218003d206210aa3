/** The players comment on how the download ended. */
import type { Desk, Room } from "../../../../protocols/peer-to-peer/pictures.ts";
import { Bubble, useEnvironment } from "../../kit/index.ts";
import { numbersTo, type Layout } from "./layout.ts";

function lineOf({ desks, size }: Room, desk: Desk, isForChild: boolean): string | undefined {
  const players = desks.filter(({ isServer, isDown }) => !isServer && !isDown);
  const waiting = players.filter(({ chunks }) => chunks.length < size);
  if (!players.includes(desk)) return undefined;
  if (desk === waiting[0]) {
    return `Anyone have ${numbersTo(size).find((n) => !desk.chunks.includes(n))}?`;
  }
  if (desk === waiting.at(-1)) {
    const percent = Math.round((100 * desk.chunks.length) / size);
    return isForChild ? "I want the rest!" : `${percent}%? Come on!`;
  }
  if (waiting.includes(desk)) return undefined;
  if (desk.isRider) return waiting.length > 0 ? "Works for me!" : "Nice teamwork!";
  if (waiting.length > 0 || desk !== players[0]) return undefined;
  if (isForChild) return "Story time!";
  return desks[0]!.isDown ? "Server who?" : "Game on!";
}

export function Reactions({ room, layout }: { readonly room: Room; readonly layout: Layout }) {
  const { isForChild } = useEnvironment();
  // A bubble would cover an upload's arc, so only the players to the right of every arc speak.
  const lastBusy = room.desks.findLastIndex(({ id }) =>
    room.uploads.some(({ from, to }) => from === id || to === id),
  );
  return room.desks.map((desk, i) => {
    const text = i > lastBusy && lineOf(room, desk, isForChild);
    return (
      text && <Bubble key={desk.id} x={layout.xOf(i)} y={layout.top - 9} text={text} size={15} />
    );
  });
}
