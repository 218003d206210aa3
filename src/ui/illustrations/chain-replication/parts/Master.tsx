/** This file draws the master, above the departure boards. */
import {
  along,
  At,
  Clickable,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  Link,
  Mark,
  SCENERY,
  Text,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { Stopwatch } from "./Display.tsx";
import { MASTER, type SceneProps } from "./scene.ts";

interface ClipboardProps {
  readonly chain: readonly string[];
  readonly width: number;
}

/** Draws the master with its list of the chain. */
function Clipboard({ chain, width }: ClipboardProps) {
  const { nodeOf, isForChild } = useEnvironment();
  const isDown = nodeOf(MASTER)?.status === "crashed";
  return (
    <Clickable
      subject={{ type: "node", id: MASTER }}
      x={-width / 2 - 4}
      y={-22}
      width={width + 8}
      height={44}
    >
      <rect
        x={-width / 2}
        y={-19}
        width={width}
        height={38}
        rx={8}
        strokeWidth={2}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.paper, stroke: EDGE }}
      />
      {isForChild ? (
        <Head id={MASTER} x={-width / 2} size={32} />
      ) : (
        <Emblem name="clipboard" x={-width / 2} size={32} />
      )}
      <Text x={6} y={-8} text={MASTER} size={13} hue="gray" />
      <Text
        x={6}
        y={8}
        text={
          chain.length === 1 && !isForChild
            ? `chain: ${chain[0]}`
            : chain.join(isForChild ? ", " : " → ")
        }
        size={13}
      />
      {isDown && <Mark kind="cross" x={width / 2} y={-12} />}
    </Clickable>
  );
}

/** Draws the master, its links and heartbeats, and its countdown for a silent server. */
export function Master({ scene }: SceneProps) {
  const { actionOn, you } = useEnvironment();
  const { deciding, boards, isLab, isUninformed, chain, row, isLarge, xOf, master } = scene;
  const { flying, isSilent, members, elapsed, overdue, board } = scene;
  // In the lab or a small picture, each link drops from a shared line, so that its scissors sit above its own server.
  const isFan = isLarge && !isLab;
  const portOf = (id: string) => xOf(id) + (isLarge ? 0 : 0.14 * board);
  return (
    <>
      {!isFan && (
        <path
          d={`M${Math.min(master[0], portOf(boards[0]!.id))} 43 H${portOf(boards.at(-1)!.id)}`}
          strokeWidth={2}
          style={{ stroke: FAINT }}
        />
      )}
      {boards.map((one) => {
        const [from, to]: [Point, Point] = [
          [isFan ? master[0] : portOf(one.id), 43],
          [portOf(one.id), row.top],
        ];
        const orders = flying.filter(({ label }) => label.startsWith("chain "));
        const beats = flying.filter(
          ({ from: id, label }) =>
            id === one.id &&
            label === "heartbeat" &&
            you === null &&
            (isLab || (chain.includes(id) && members.some(isSilent))) &&
            (isLab || !actionOn({ type: "link", from: MASTER, to: id })),
        );
        return (
          <g key={one.id}>
            <Link a={MASTER} b={one.id} from={from} to={to} messages={orders} hasLabel={false} />
            {beats.map(({ id, progress }) => {
              const [x, y] = along(to, from, 0.25 + 0.5 * progress);
              return (
                <Explained
                  key={id}
                  as="Heartbeat: tells the master that a server is alive"
                  forChild="Heart: “I’m awake!”"
                >
                  <Emblem name="green-heart" x={x + (isLab ? 20 : 0)} y={y} size={16} />
                </Explained>
              );
            })}
          </g>
        );
      })}
      <At x={master[0]} y={master[1]}>
        <Clipboard chain={isUninformed ? ["?"] : chain} width={isLarge ? 170 : 134} />
      </At>
      {overdue?.timeout && deciding === null && (
        <At x={master[0] + (isLarge ? 116 : 88)} y={26}>
          <Stopwatch
            countdown={overdue.timeout}
            elapsed={elapsed}
            label={`removes ${overdue.id} in`}
            over={`removes ${overdue.id}`}
            size={isLarge ? 32 : 24}
          />
        </At>
      )}
    </>
  );
}
