/** The role-play's trays, and the card that the learner files in one of them. */
import {
  At,
  Chip,
  Clickable,
  EDGE,
  Head,
  SCENERY,
  SURFACE,
  Text,
  Token,
  useEnvironment,
} from "../../kit/index.ts";

/** The player whose fate the learner decides. */
const DEV = "n4";
const TRAYS = [
  { label: "Trust him again", hue: "good", side: -1 },
  { label: "Suspect him", hue: "warning", side: -1 },
  { label: "Keep suspecting", hue: "warning", side: 1 },
  { label: "Kick him out", hue: "bad", side: 1 },
] as const;

function Keyboard({ scale }: { readonly scale: number }) {
  return (
    <At scale={scale}>
      <g strokeWidth={2} style={{ fill: SCENERY.metal, stroke: EDGE }}>
        <rect x={-110} y={-28} width={220} height={56} rx={8} />
        <rect x={136} y={-21} width={28} height={42} rx={14} />
      </g>
      <g strokeWidth={11} strokeLinecap="butt" style={{ stroke: SURFACE }}>
        <path d="M-100 -15 h200 M-100 0 h200 M-100 15 h200" strokeDasharray="13 4" />
        <path d="M-49 15 h98" />
      </g>
    </At>
  );
}

/** Draws the card on the origin, between the trays of the open choices. Without any, the desk has a keyboard there. */
export function Verdicts({ isNarrow }: { readonly isNarrow: boolean }) {
  const { actionOn } = useEnvironment();
  const trays = TRAYS.filter(({ label }) => actionOn({ type: "choice", label }));
  if (trays.length === 0) return <Keyboard scale={isNarrow ? 0.6 : 1} />;
  const [width, height, gap, size] = isNarrow ? [122, 40, 108, 13] : [160, 64, 170, 16];
  return (
    <>
      {trays.map(({ label, hue, side }) => (
        <At key={label} x={side * gap}>
          <Clickable
            subject={{ type: "choice", label }}
            x={-width / 2}
            y={-height / 2}
            width={width}
            height={height}
          >
            <Chip text={label} hue={hue} size={size} />
          </Clickable>
        </At>
      ))}
      <Token
        choices={trays.map(({ label }) => label)}
        x={-0.8 * height}
        y={-height / 2}
        width={1.6 * height}
        height={height}
      >
        <Head id={DEV} x={-0.4 * height} size={0.6 * height} mood="neutral" />
        <Text x={0.34 * height} text={DEV} size={size} />
      </Token>
    </>
  );
}
