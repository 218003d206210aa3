/** The bank after the ATM jams, with a slip for each event that the learner can add. */
import type { Branch } from "../../../protocols/event-sourcing/branch.ts";
import {
  At,
  Clickable,
  color,
  EDGE,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import branch from "./branch.tsx";
import { hueOfAmount, signed } from "./parts/money.ts";

const AMOUNTS = [60, -20, -60];
/** The rack's place and size, where its first slip is centered, and the size of a slip. */
const WIDE = { x: 166, y: 8, width: 314, height: 72, first: 116, slip: 62, tall: 50, size: 22 };
const NARROW = { x: 6, y: 2, width: 246, height: 38, first: 98, slip: 48, tall: 26, size: 15 };

const subjectOf = (amount: number) =>
  ({
    type: "request",
    request: `c1 ${amount > 0 ? "deposit" : "withdraw"} ${Math.abs(amount)}`,
  }) as const;

function Picture(props: PictureProps<Branch>) {
  const { actionOn } = useEnvironment();
  const { x, y, width, height, first, slip, tall, size } = props.width > 500 ? WIDE : NARROW;
  const offered = AMOUNTS.filter((amount) => actionOn(subjectOf(amount)));
  return (
    <>
      <branch.Picture {...props} />
      {offered.length > 0 && (
        <At x={x} y={y + height / 2}>
          <rect
            y={-height / 2}
            width={width}
            height={height}
            rx={8}
            strokeWidth={2}
            style={{ fill: SCENERY.wood, stroke: EDGE }}
          />
          <Text x={(first - slip / 2) / 2} text={"Add an\nevent"} size={Math.max(13, size - 5)} />
          {offered.map((amount, i) => (
            <At key={amount} x={first + i * 1.2 * slip}>
              <Clickable
                subject={subjectOf(amount)}
                x={-slip / 2 - 4}
                y={-tall / 2 - 4}
                width={slip + 8}
                height={tall + 8}
              >
                <path
                  d={`M${-slip / 2} ${tall / 2} v${-tall} h${slip - 9} l9 9 V${tall / 2} Z`}
                  strokeWidth={1.8}
                  style={{
                    fill: tint(hueOfAmount(amount), 0.15),
                    stroke: color(hueOfAmount(amount)),
                  }}
                />
                <Text text={signed(amount)} size={size} weight={800} hue={hueOfAmount(amount)} />
              </Clickable>
            </At>
          ))}
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: branch.describe,
  Picture,
} satisfies Drawing<Branch>;
