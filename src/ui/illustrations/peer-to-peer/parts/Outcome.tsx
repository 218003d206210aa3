/** The banner that goes up in the players' room once the download has succeeded or failed. */
import type { Room } from "../../../../protocols/peer-to-peer/pictures.ts";
import { At, Chip, hueOf, tint, useEnvironment } from "../../kit/index.ts";
import { isStranded, numbersTo, type Layout } from "./layout.ts";
import { Reactions } from "./Reactions.tsx";

interface OutcomeProps {
  readonly room: Room;
  readonly layout: Layout;
  readonly isLate: boolean;
}

export function Outcome({ room, layout, isLate }: OutcomeProps) {
  const { isCutEitherWay } = useEnvironment();
  const { width, top, isWide, isShort } = layout;
  const players = room.desks.filter(({ isServer }) => !isServer);
  const ready = players.filter(({ chunks }) => chunks.length === room.size).length;
  const running = players.filter(({ isDown }) => !isDown);
  // One exercise asks for two players who can finish by themselves.
  const isPairReady =
    running.length === 2 && running.every(({ chunks }) => chunks.length === room.size);
  const isWon = ready === players.length || isPairReady;
  const won =
    ready < players.length
      ? "Both players got it!"
      : running.length < players.length
        ? "Everyone got it!"
        : "Everyone’s ready!";
  const stranded = players.filter((desk) => !desk.isDown && isStranded(room, desk));
  // The banner waits for the last trade, so that it doesn't flash in the pauses between uploads.
  const canTrade = players.some(
    ({ id, chunks, isDown, isRider }) =>
      !isDown &&
      !isRider &&
      stranded.some(
        (other) => !isCutEitherWay(id, other.id) && chunks.some((n) => !other.chunks.includes(n)),
      ),
  );
  const isStuck = room.uploads.length === 0 && !canTrade && stranded.length > 0;
  const stuck =
    ready === 0
      ? "No one can finish!"
      : `${stranded.length === 1 ? stranded[0]!.id : `${stranded.length} players`} can’t finish!`;
  if (!isWon && !isStuck && !isLate) return null;
  const size = !isWide ? 14 : isShort ? 18 : 26;
  return (
    <>
      {isWide && !isShort && <Reactions room={room} layout={layout} />}
      <At x={width / 2} y={0.44 * top}>
        {isWon &&
          !isShort &&
          room.focus !== "bill" &&
          numbersTo(9).map((n) => (
            <path
              key={n}
              d="M-20 0 H20 L0 30 Z"
              transform={`translate(${(n - 5) * 1.7 * size} ${-0.44 * top}) scale(${size / 26})`}
              style={{ fill: tint(hueOf(n), 0.7) }}
            />
          ))}
        <Chip
          text={isWon ? won : isStuck ? stuck : `${ready} of ${players.length} ready`}
          hue={isWon ? "good" : "bad"}
          look="solid"
          size={size}
        />
      </At>
    </>
  );
}
