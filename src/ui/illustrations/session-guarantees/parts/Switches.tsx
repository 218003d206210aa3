/** A switch for each unlocked guarantee, which the learner flips while planning the final challenge. */
import {
  At,
  Clickable,
  color,
  EDGE,
  Emblem,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { ICONS } from "./Props.tsx";

/** The guarantees, in the same grid as the lesson's summary. */
const SWITCHES = [
  { label: "Read your writes", past: "write", rule: "reads wait for what I wrote" },
  { label: "Monotonic writes", past: "write", rule: "writes wait for what I wrote" },
  { label: "Monotonic reads", past: "read", rule: "reads wait for what I saw" },
  { label: "Writes follow reads", past: "read", rule: "writes wait for what I saw" },
] as const;

interface SwitchesProps {
  readonly guarantees: readonly string[];
  readonly width: number;
  readonly height: number;
}

export function Switches({ guarantees, width, height }: SwitchesProps) {
  const { actionOn } = useEnvironment();
  const unlocked = SWITCHES.filter(({ label }) => actionOn({ type: "choice", label }));
  const columns = unlocked.length / 2;
  const isWide = width > 500;
  const [across, down] = [width / columns - 10, height / 2 - 10];
  const left = isWide ? 62 : 46;
  return unlocked.map(({ label, past, rule }, i) => {
    const isOn = guarantees.includes(label.toLowerCase().replaceAll(" ", "-"));
    return (
      <At key={label} x={5 + ((i % columns) * width) / 2} y={i < columns ? 0 : height / 2}>
        <Clickable
          subject={{ type: "choice", label }}
          x={-2}
          y={-2}
          width={across + 4}
          height={down + 4}
        >
          <rect
            width={across}
            height={down}
            rx={8}
            style={{ fill: isOn ? tint("good", 0.2) : SCENERY.paper }}
          />
          <At x={left / 2} y={down / 2} scale={isWide ? 1.25 : 1}>
            <rect
              x={-18}
              y={-10}
              width={36}
              height={20}
              rx={10}
              style={{ fill: isOn ? color("good") : SCENERY.metal, stroke: EDGE }}
            />
            <At x={isOn ? 8 : -8}>
              <circle r={8} style={{ fill: SURFACE, stroke: EDGE }} />
            </At>
          </At>
          <Text
            x={left}
            y={(isWide ? 0.34 : 0.22) * down}
            anchor="start"
            text={label}
            size={isWide ? 18 : 13}
          />
          <Text
            x={left}
            y={0.66 * down}
            anchor="start"
            text={isWide ? rule : rule.replace(" what", "\nwhat")}
            size={isWide ? 14 : 13}
            weight={500}
          />
          {isWide && <Emblem name={ICONS[past]} x={across - 26} y={0.32 * down} size={28} />}
          {isWide && <Text x={across - 26} y={0.76 * down} text="$1" size={16} weight={800} />}
        </Clickable>
      </At>
    );
  });
}
