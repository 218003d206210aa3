/** The three things that the room can count on its floor. */
import type { Ledger, Room } from "../../../../protocols/peer-to-peer/pictures.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  Explained,
  Panel,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Chunk } from "./Chunk.tsx";
import { isWithheld, numbersTo, stockOf, type Layout } from "./layout.ts";

interface CountProps {
  readonly room: Room;
  readonly layout: Layout;
}

/** The most uploads that one node's pile shows. */
const MAX_PILE = 18;

/** Piles up each node's finished uploads under its desk. */
export function Uplinks({ room, layout }: CountProps) {
  const { height, isWide, xOf } = layout;
  const brick = isWide ? 19 : 10;
  return room.desks.map(({ id, sent, isServer }, i) => {
    const isBusy = room.uploads.some(({ from }) => from === id);
    const isIdle = sent === 0 && !isBusy;
    return (
      <At key={id} x={xOf(i)} y={height - 16}>
        {numbersTo(Math.min(sent, MAX_PILE)).map((n, j) => (
          <Explained
            key={n}
            as="Upload: one chunk sent by the server (orange) or a peer (blue)"
            forChild="Block: one page copied for someone else"
          >
            <rect
              x={((j % 6) - Math.min(sent, 6) / 2) * brick}
              y={-15 - (Math.floor(j / 6) + 1) * brick}
              width={brick - 2}
              height={brick - 2}
              rx={3}
              style={{ fill: color(isServer ? "orange" : "blue") }}
            />
          </Explained>
        ))}
        {isIdle && <Emblem name="zzz" y={-16 - brick} size={2 * brick} />}
        <Text
          text={
            isIdle ? (isWide ? "nothing sent" : "idle") : sent === 0 ? "uploading" : `${sent} sent`
          }
          size={isWide ? 17 : 13}
        />
      </At>
    );
  });
}

/** Stacks up the copies of each chunk that the running peers have. */
export function Copies({ room, layout }: CountProps) {
  const { width, height, floor, isWide } = layout;
  const [left, size, rise] = isWide ? [110, 38, 8] : [0, 24, 4];
  const pitch = (width - left) / room.size;
  // In the lab, a restart brings a chunk back.
  const lost = room.kickoff === null ? "offline" : "lost";
  return (
    <>
      <Text
        x={isWide ? left / 2 + 6 : width / 2}
        y={isWide ? (floor + height) / 2 : floor + 11}
        text={isWide ? "Players’\ncopies" : "Players’ copies"}
        size={isWide ? 16 : 13}
      />
      {numbersTo(room.size).map((n) => {
        const { copies, isLost } = stockOf(room, n);
        const base = -10 - 0.7 * size;
        return (
          <At key={n} x={left + (n - 0.5) * pitch} y={height - 14}>
            {copies === 0 && (
              <Chunk number={n} y={base} size={size} look={isLost ? "lost" : "missing"} />
            )}
            {copies === 0 && !isLost && (
              <Text y={base} text={String(n)} hue="gray" size={Math.max(13, size / 2)} />
            )}
            {numbersTo(copies).map((copy) => (
              <Chunk
                key={copy}
                number={n}
                y={base - (copy - 1) * rise}
                size={size}
                look={copy === copies ? "held" : "blank"}
              />
            ))}
            {isWithheld(room, n) && (
              <Emblem name="locked" x={0.5 * size} y={base - 0.55 * size} size={0.6 * size} />
            )}
            <Text
              text={isLost ? lost : `× ${copies}`}
              hue={isLost ? "bad" : undefined}
              size={isWide ? 16 : 13}
            />
          </At>
        );
      })}
    </>
  );
}

const REASONS = {
  "in turn": { text: "You’re next in line.", emblem: "ticket" },
  "gave most": { text: "No one gave me more.", emblem: "handshake" },
  "at random": { text: "I’ve got time to spare.", emblem: "person-shrugging" },
  optimistic: { text: "It’s your lucky day.", emblem: "game-die" },
};

/** Shows what each neighbor recently gave the ledger's owner, and the owner's latest offer with its reason. */
export function Favors({
  room,
  layout,
  ledger,
  isDeciding,
}: CountProps & { readonly ledger: Ledger; readonly isDeciding: boolean }) {
  const { width, height, floor, isWide, xOf } = layout;
  const { you, nameOf, isForChild } = useEnvironment();
  const { owner, givers } = ledger;
  // A spare offer that led to no upload would seem to break tit for tat.
  const isUnused =
    you !== owner &&
    ledger.offer?.why === "at random" &&
    !room.uploads.some(({ from }) => from === owner);
  // During a decision, the previous offer would look like the answer.
  const offer = isDeciding || isUnused ? null : ledger.offer;
  const speaker = xOf(room.desks.findIndex(({ id }) => id === owner));
  const reason = offer && REASONS[offer.why];
  const [size, half, speech] = isWide ? [15, 220, height - 23] : [13, 172, height - 19];
  const hue = offer ? "orange" : "gray";
  return (
    <>
      <Text
        x={isWide ? 62 : xOf(0)}
        y={floor + 24}
        text={`Gifts to\n${you === owner ? "you" : owner}`}
        size={size}
      />
      {room.desks.map(({ id, isServer }, i) => {
        if (isServer || id === owner) return null;
        const gifts = givers.filter((giver) => giver === id).length;
        return (
          <At key={id} x={xOf(i)} y={floor + (isWide ? 20 : 15)}>
            <At opacity={gifts > 0 ? 1 : 0.3}>
              <Explained
                as="Gifts: chunks recently received from this neighbor"
                forChild="Gifts: pages that this friend shared"
              >
                <Emblem name="wrapped-gift" x={-16} size={isWide ? 32 : 24} />
              </Explained>
            </At>
            <Text
              x={3}
              anchor="start"
              text={`× ${gifts}`}
              size={size + 3}
              hue={gifts > 0 ? "good" : "gray"}
            />
            {offer && !isForChild && (
              <Chip
                y={isWide ? 31 : 25}
                text={offer.to === id ? "unchoked" : "choked"}
                hue={offer.to === id ? "good" : "gray"}
                look={offer.to === id ? "solid" : "open"}
                size={size}
              />
            )}
          </At>
        );
      })}
      <At x={width / 2} y={speech}>
        <Panel x={-half} y={-1.2 * size} width={2 * half} height={2.4 * size} hue={hue} />
        <path
          d={`M${speaker - width / 2 - 12} ${1.5 - 1.2 * size} l12 ${floor + 6 - speech + 1.2 * size} l12 ${speech - floor - 6 - 1.2 * size}`}
          strokeWidth={2}
          style={{ fill: tint(hue, 0.11), stroke: color(hue) }}
        />
        {reason && <Emblem name={reason.emblem} x={1.6 * size - half} size={1.9 * size} />}
        <Text
          x={reason ? size : 0}
          text={
            offer && reason
              ? `“Your turn, ${nameOf(offer.to)}! ${reason.text}”`
              : isDeciding
                ? "“Hmm…”"
                : "“Who wants to be my favorite?”"
          }
          size={isWide ? 18 : 13}
        />
      </At>
    </>
  );
}
