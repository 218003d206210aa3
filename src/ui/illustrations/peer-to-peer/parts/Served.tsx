/** What the server uploaded before it went down, in order. */
import type { Room } from "../../../../protocols/peer-to-peer/pictures.ts";
import { Text, useEnvironment } from "../../kit/index.ts";
import { Chunk } from "./Chunk.tsx";
import type { Layout } from "./layout.ts";

export function Served({ room, layout }: { readonly room: Room; readonly layout: Layout }) {
  const { isForChild } = useEnvironment();
  const size = layout.isWide ? 26 : 18;
  const pitch = 1.2 * size;
  return (
    <>
      <Text
        x={layout.isWide ? 12 : 6}
        y={16}
        anchor="start"
        text={isForChild ? "server copied:" : "server sent:"}
        size={layout.isWide ? 16 : 13}
      />
      {room.served.map((chunk, i) => (
        <Chunk
          key={i}
          number={chunk}
          x={(layout.isWide ? 14 : 6) + size / 2 + pitch * (i % 4)}
          y={30 + size / 2 + pitch * Math.floor(i / 4)}
          size={size}
        />
      ))}
    </>
  );
}
