/** The learner's troops in a role-play, and the three places where they can go. */
import { At, Chip, Clickable, Emblem, Token, useEnvironment } from "../../kit/index.ts";
import { Troops } from "./Props.tsx";

/** The labels of the choices that send the troops to each place. */
const LABELS = {
  village: ["Retreat", "Retreat now"],
  city: ["Attack", "Attack with Beth"],
  camp: ["Stay and report", "Wait for Carl", "Ask for a new order"],
};

interface MarchingProps {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly horizon: number;
  /** The scenery's scale. */
  readonly scale: number;
}

export function Marching({ id, width, height, horizon, scale }: MarchingProps) {
  const { actionOn } = useEnvironment();
  const [half, tall] = [Math.max(62, 84 * scale), horizon + 22];
  const camp = scale < 1 ? 50 : 72;
  const places = [
    { labels: LABELS.village, x: half + 4, y: 4, height: tall },
    { labels: LABELS.city, x: width - half - 4, y: 4, height: tall },
    {
      labels: LABELS.camp,
      x: width / 2 + (scale < 1 ? 40 : 0),
      y: height - camp - 5,
      height: camp,
    },
  ].flatMap(({ labels, ...place }) => {
    const label = labels.find((one) => actionOn({ type: "choice", label: one }));
    return label ? { ...place, label, isCamp: labels === LABELS.camp } : [];
  });
  if (places.length === 0) return null;
  return (
    <>
      {places.map(({ label, isCamp, x, y, height: size }) => (
        <At key={label} x={x} y={y}>
          <Clickable
            subject={{ type: "choice", label }}
            x={-half}
            y={0}
            width={2 * half}
            height={size}
          >
            {isCamp && <Emblem name="tent" y={size / 2 - 10} size={size - 26} />}
            <Chip y={size - 13} text={label} size={13} />
          </Clickable>
        </At>
      ))}
      <At x={scale < 1 ? 126 : 222} y={height - (scale < 1 ? 24 : 50)}>
        <Token
          choices={places.map(({ label }) => label)}
          x={-34 * scale}
          y={-70 * scale}
          width={68 * scale}
          height={84 * scale}
        >
          <At scale={scale}>
            <Troops id={id} hue="gray" hasFallen={false} />
          </At>
        </Token>
      </At>
    </>
  );
}
