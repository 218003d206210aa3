/** The replicas in one row with the partition between them, for a picture that is too low for the whole network. */
import type { Town } from "../../../../protocols/replicated-store/pictures.ts";
import { Chip, FAINT, hueOf, Machine, useEnvironment } from "../../kit/index.ts";
import { FRIENDS } from "./Stakes.tsx";
import { Crack } from "./Things.tsx";

interface LineupProps {
  readonly facts: Town;
  readonly width: number;
  readonly height: number;
}

/** The room for the partition, and the height of the labels under the replicas. */
const [GAP, LABELS] = [44, 24];

export function Lineup({ facts: { copies, counts, mode }, width, height }: LineupProps) {
  const { isCut, isForChild } = useEnvironment();
  const far = copies.findIndex(({ id }, i) => i > 0 && isCut(copies[0]!.id, id));
  const step = (width - GAP - 22) / copies.length;
  const xOf = (i: number): number =>
    16 + (i + 0.5) * step + (far < 0 ? GAP / 2 : i < far ? 0 : GAP);
  const [y, labels] = [(height - LABELS) / 2 + 2, height - LABELS / 2];
  const sides =
    far < 0
      ? [[0, copies.length - 1]]
      : [
          [0, far - 1],
          [far, copies.length - 1],
        ];
  const border = (xOf(far - 1) + xOf(far)) / 2;
  const isWide = width > 400;
  // An animal's head sticks out above its replica.
  const headroom = isForChild ? 9 : 0;
  return (
    <>
      {sides.map(([first, last]) => (
        <path
          key={first}
          d={`M${xOf(first!)} ${y} H${xOf(last!)}`}
          strokeWidth={3}
          style={{ stroke: FAINT }}
        />
      ))}
      {far > 0 && (
        <>
          <Crack from={[border, 2]} to={[border, height - LABELS]} zigzags={4} />
          <Chip x={border} y={labels} text="partition" hue="bad" size={13} />
        </>
      )}
      {copies.map(({ id, values: [value] }, i) => (
        <Machine
          key={id}
          id={id}
          kind="database"
          x={xOf(i)}
          y={y + headroom / 2}
          width={Math.min(78, step - 6)}
          height={height - LABELS - 8 - headroom}
          isInRow={isWide}
        >
          {value && (
            <Chip
              y={isForChild && !isWide ? 2 : -2}
              text={value}
              hue={hueOf(value)}
              look="solid"
              size={isWide ? 15 : 13}
            />
          )}
        </Machine>
      ))}
      {FRIENDS.map((id, i) => {
        const count = mode === "CP" ? counts[id] : null;
        const hasMajority = 2 * (count?.heard.length ?? 0) > copies.length;
        const verdict = hasMajority ? ", majority" : count?.isRefused ? ", too few" : "";
        const tally =
          count &&
          `${count.heard.length} of ${copies.length}${isWide && !isForChild ? verdict : ""}`;
        return (
          <Chip
            key={id}
            x={i === 0 ? 8 : width - 8}
            y={labels}
            anchor={i === 0 ? "start" : "end"}
            text={tally ? `${id}: ${tally}` : `${id}’s side`}
            hue={hasMajority ? "good" : count?.isRefused ? "warning" : "gray"}
            look={count ? "solid" : "soft"}
            size={13}
          />
        );
      })}
    </>
  );
}
