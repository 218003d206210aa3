/** The termination protocol's three rules. The learner moves the coordinator's crash to make the hall use each one. */
import { useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  color,
  Crown,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Good } from "../two-phase-commit/parts/Goods.tsx";
import { Backdrop, PosedShop } from "../two-phase-commit/parts/Vignette.tsx";
import { Rulebook, RULES } from "./parts/Rulebook.tsx";
import { RECIPIENTS, ruleFor, statesAfterSending } from "./parts/termination.ts";

const PHASES = [
  { name: "pre-commit", hue: "purple" },
  { name: "commit", hue: "good" },
] as const;
const STOPS = [0, 1, 2, 3, 4, 5];
/** The scene's run, in which one pre-commit got out. */
const START = 1;

const ruleAt = (sent: number): number => ruleFor(statesAfterSending(sent));

function Picture({ width, height }: PictureProps<null>) {
  const [sent, setSent] = useState(START);
  const [used, setUsed] = useState([ruleAt(START)]);
  const move = (next: number) => {
    setSent(next);
    setUsed((rules) => [...new Set([...rules, ruleAt(next)])]);
  };
  const dial = createDial("Messages before the crash", STOPS, [sent, move], (n) => `${n} sent`);
  const [size, shopWidth, shopHeight] = width > 500 ? [18, 176, 140] : [13, 106, 100];
  const [ground, track] = [0.68 * height, 0.25 * height];
  const [left, step] = [0.25 * width, 0.122 * width];
  const xOf = (i: number) => (width * (i + 0.5)) / 3;
  return (
    <>
      <Backdrop width={width} height={height} ground={ground} />
      <ExampleTag x={6} y={15} anchor="start" size={13} />
      <Cheer when={used.length === RULES.length} />
      <At x={0.12 * width} y={track}>
        <At y={-2.3 * size} rotate={12}>
          <Person look={3} size={3.3 * size} mood="asleep" />
        </At>
        <Chip text={width > 500 ? "Coordinator" : "Crashed"} hue="bad" size={size} />
      </At>
      {PHASES.map(({ name, hue }, phase) => (
        <At key={name} x={left + 3 * phase * step}>
          <rect
            x={2}
            y={4}
            width={3 * step - 4}
            height={0.54 * track + 1.9 * size - 4}
            rx={10}
            strokeWidth={1.5}
            style={{ fill: SURFACE, stroke: color(hue) }}
          />
          <Text x={1.5 * step} y={size + 2} text={name} hue={hue} size={size} weight={800} />
          {RECIPIENTS.map((shop, i) => {
            const isSent = 3 * phase + i < sent;
            return (
              <At key={shop} x={(i + 0.5) * step} y={0.54 * track}>
                <Panel
                  x={-0.4 * step}
                  y={-1.4 * size}
                  width={0.8 * step}
                  height={2.8 * size}
                  hue={isSent ? hue : "gray"}
                  isDashed={!isSent}
                />
                <Good index={shop} size={2.2 * size} isFaded={!isSent} />
              </At>
            );
          })}
        </At>
      ))}
      <path
        d={`M${left + sent * step} ${2 * size} V${track}`}
        strokeWidth={4}
        style={{ stroke: color("bad") }}
      />
      <Emblem name="collision" x={left + sent * step} y={track} size={2.4 * size + 6} />
      {statesAfterSending(sent).map((state, i) => (
        <PosedShop
          key={i}
          index={i}
          x={xOf(i)}
          ground={ground}
          width={shopWidth}
          height={shopHeight}
          state={state}
        />
      ))}
      <Crown x={xOf(0) - 0.36 * shopWidth} y={ground - shopHeight - 4} size={2 * size} />
      <At x={6} y={ground + 8}>
        <Rulebook
          width={width - 12}
          height={height - ground - 14}
          size={size}
          active={ruleAt(sent)}
          used={used}
        />
      </At>
      <Thumb dial={dial} setting="crash" at={(n) => [left + n * step, track + size + 15]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `A puzzle: choose how many messages the coordinator sends before it crashes. ${RULES.map(({ finds, action }) => `${finds}: ${action}.`).join(" ")}`,
  Picture,
} satisfies Drawing<null>;
