/** The delivery rules as a checkpoint. Each held message goes down a road that has one gate for each rule. */
import type { Check, Line, Phone } from "../../../../protocols/causal-broadcast/phones.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";
import { decidingGateOf, gatesPassedBy, othersIn, verdictsOn } from "./checkpoint.ts";
import { Balloon, hueFor, Stamp } from "./Messages.tsx";
import { Needs } from "./Needs.tsx";

const RULES = [
  { wide: "Is it the\nsender’s\nnext one?", narrow: "Is it\nnext?" },
  { wide: "Has Cat\nseen its other\ncauses?", narrow: "Causes\nseen?" },
];

/** Draws a barrier across a road. Its two arms fold away to let a message pass. */
function Gate({ isShut, width }: { readonly isShut: boolean; readonly width: number }) {
  const arm = isShut ? width / 2 - 6 : 0.14 * width;
  return [-1, 1].map((side) => (
    <g key={side} transform={`scale(${side} 1) translate(${2 - width / 2} 0)`}>
      <At rotate={isShut ? 0 : 40}>
        <path
          d={`M0 0 H${arm}`}
          strokeWidth={9}
          style={{ stroke: color(isShut ? "bad" : "good") }}
        />
        <path
          d={`M10 0 H${arm}`}
          strokeWidth={6}
          strokeLinecap="butt"
          strokeDasharray="7 9"
          style={{ stroke: SURFACE }}
        />
      </At>
      <circle r={6} strokeWidth={1.5} style={{ fill: SCENERY.metal, stroke: EDGE }} />
    </g>
  ));
}

interface RoadProps {
  readonly check: Check;
  readonly own: Line["vector"];
  /** How many of the rules to show. */
  readonly rules: number;
  readonly width: number;
  readonly height: number;
  readonly isLarge: boolean;
}

/** Draws a message on its road, which the gates divide into thirds. Only the deciding gate is explained. */
function Road({ check, own, rules, width, height, isLarge }: RoadProps) {
  const { sender, text, vector, state, failing } = check;
  const passed = gatesPassedBy(check);
  const verdicts = verdictsOn(check, own);
  const deciding = decidingGateOf(check);
  const yOf = (third: number) => ((third + 0.5) * height) / 3;
  const [long, tall] = isLarge ? [116, 58] : [66, 42];
  return (
    <>
      <rect
        x={-width / 2}
        y={6}
        width={width}
        height={height - 12}
        rx={8}
        style={{ fill: tint(state === "held" ? "gray" : "good", 0.1) }}
      />
      {verdicts.slice(0, rules).map(({ isShut }, i) => (
        <At key={i} y={yOf(i + 0.5)}>
          <Explained
            as={
              isShut
                ? "Closed gate: the message fails this rule"
                : "Open gate: the message passes this rule"
            }
          >
            <Gate isShut={isShut} width={width} />
          </Explained>
        </At>
      ))}
      <At y={yOf(deciding < passed ? deciding : deciding + 1) + (isLarge ? 0 : 2)}>
        <Needs verdict={verdicts[deciding]} isLarge={isLarge} />
      </At>
      <At y={yOf(passed) + (isLarge ? 5 : 3)}>
        <Balloon width={long} height={tall} hue={hueFor(sender)} side={-1} />
        <Text
          y={-0.25 * tall}
          text={isLarge ? `${sender}: ${text}` : text}
          size={isLarge ? 17 : 13}
        />
        <At y={0.22 * tall}>
          <Stamp vector={vector} cell={isLarge ? 23 : 17} circled={failing} />
        </At>
        {state === "delivered" && (
          <Mark kind="check" x={long / 2 + 2} y={-tall / 2 + 2} size={isLarge ? 24 : 16} />
        )}
      </At>
    </>
  );
}

interface GatesProps {
  readonly phone: Phone;
  readonly checks: readonly Check[];
  readonly width: number;
  readonly height: number;
}

/** Names a sender who stands behind the checkpoint. On a phone, the name sits below the passing messages. */
export function SenderName({
  phone: { id, status },
  isLarge,
}: {
  readonly phone: Phone;
  readonly isLarge: boolean;
}) {
  return (
    <Chip
      y={isLarge ? -12 : 4}
      text={status === "up" ? id : `${id}: ${status}`}
      hue={status === "up" ? hueFor(id) : "gray"}
      look="solid"
      size={13}
    />
  );
}

/** Draws the checkpoint from its top left corner. Rule 2 appears once a message has a cause from someone else. */
export function Gates({ phone, checks, width, height }: GatesProps) {
  const isLarge = width > 300;
  const left = isLarge ? 110 : 66;
  const column = (width - left - 4) / Math.max(1, checks.length);
  const rules = RULES.slice(0, checks.some((check) => othersIn(check).length > 0) ? 2 : 1);
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={4}
        style={{ fill: SURFACE, stroke: shade(hueFor(phone.id)) }}
      />
      {rules.map(({ wide, narrow }, i) => (
        <At key={wide} x={left / 2 + 1} y={((i + 1) * height) / 3}>
          <Chip
            y={isLarge ? -26 : -16}
            text={`Rule ${i + 1}`}
            hue="ink"
            look="solid"
            size={isLarge ? 16 : 13}
          />
          <Text
            y={isLarge ? 16 : 13}
            text={isLarge ? wide : narrow}
            size={isLarge ? 15 : 13}
            weight={550}
          />
        </At>
      ))}
      {checks.length === 0 && (
        <Chip
          x={left + column / 2}
          y={height / 3}
          text={"No message\nto check yet"}
          look="open"
          size={isLarge ? 17 : 13}
        />
      )}
      {checks.map((check, i) => (
        <At key={check.text} x={left + (i + 0.5) * column}>
          <Road
            check={check}
            own={phone.vector ?? {}}
            rules={rules.length}
            width={Math.min(column - (isLarge ? 10 : 7), 0.5 * width)}
            height={height}
            isLarge={isLarge}
          />
        </At>
      ))}
      {/* On a phone, a passing message would cover this tab. */}
      {isLarge && (
        <Chip
          x={width / 2 + 2}
          y={-9}
          text={`Inside ${phone.id}’s queue`}
          hue={hueFor(phone.id)}
          look="solid"
          size={14}
        />
      )}
    </>
  );
}
