/** What lies on the table in front of the scene: a task's states, the menu, or the bill. */
import type { TaskState } from "../../../../protocols/agents/messages.ts";
import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Panel,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { Robot, STATE_HUES } from "./Agent.tsx";
import { countMenus } from "./menus.ts";

type Props = PictureProps<Restaurant>;

export const totalOf = ({ charges }: Pick<Restaurant, "charges">) =>
  charges.reduce((sum, { price }) => sum + price, 0);

/** Each state's emblem, and its distance from the state's name in multiples of the font size. */
const STATE_EMBLEMS: Readonly<Record<TaskState, readonly [string, number, number]>> = {
  submitted: ["inbox-tray", 0, 2.2],
  working: ["gear", -2.9, 2.2],
  "input-required": ["speech-balloon", -5.4, 0],
  completed: ["check-mark-button", 4.6, 0],
  canceled: ["wastebasket", 4.6, 0],
  failed: ["collision", 4.6, 0],
};

/** Draws the state machine, with the stored state filled in. */
export function States({ facts, width, height }: Props) {
  const size = width > 500 ? 17 : 13;
  const spots: Record<TaskState, Point> = {
    submitted: [0.12, 0.3],
    working: [0.43, 0.3],
    "input-required": [0.43, 0.82],
    completed: [0.86, 0.3],
    canceled: [0.86, 0.56],
    failed: [0.86, 0.82],
  };
  const at = (state: TaskState, dx = 0, dy = 0): Point => [
    spots[state][0] * width + dx * size,
    spots[state][1] * height + dy * size,
  ];
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Panel x={0.86 * width - 3.5 * size} y={4} width={7 * size} height={height - 8} hue="brown" />
      <Explained as="Terminal states: the ways that a task can end">
        <Text x={0.86 * width} y={0.12 * height} text="terminal" size={13} hue="brown" />
      </Explained>
      <Arrow from={at("submitted", 3.1)} to={at("working", -2.7)} />
      <Arrow from={at("working", -1, 1)} to={at("input-required", -1, -1)} />
      <Arrow from={at("input-required", 1, -1)} to={at("working", 1, 1)} />
      {(["completed", "canceled", "failed"] as const).map((end, i) => (
        <Arrow key={end} from={at("working", 2.7, 0.3 * i)} to={at(end, -3.4)} />
      ))}
      {(Object.keys(spots) as TaskState[]).map((state) => (
        <g key={state}>
          {width > 500 && state === facts.state && (
            <At
              x={at(state, STATE_EMBLEMS[state][1])[0]}
              y={at(state, 0, STATE_EMBLEMS[state][2])[1]}
            >
              <Emblem name={STATE_EMBLEMS[state][0]} size={32} />
            </At>
          )}
          <Chip
            x={at(state)[0]}
            y={at(state)[1]}
            text={state}
            size={size}
            hue={state === facts.state ? STATE_HUES[state] : "gray"}
            look={state === facts.state ? "solid" : "open"}
          />
        </g>
      ))}
    </>
  );
}

const RESULT_HUES = { right: "good", corrected: "warning", wrong: "bad", failed: "bad" } as const;

/** Draws an open menu: every dish on the left, and the worst or the latest line on the right, with its diner. */
export function Menu({
  facts: {
    dishes,
    state,
    heard,
    page: { job, steps, first },
    isChecked,
    isLab,
  },
  width,
  height,
  deciding,
}: Props) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const page = 0.42 * width;
  const step = Math.min((page - 10) / (isWide ? 7 : 5), (height - 8) / (isWide ? 3 : 4));
  const columns = isWide ? 7 : 5;
  const worst =
    dishes.find(({ result }) => result === "wrong" || result === "failed") ??
    dishes.find(({ result }) => result === "corrected");
  const dish = worst ?? dishes.findLast(({ result }) => result) ?? dishes[0]!;
  const isWrong = dish.result === "wrong" || dish.result === "failed";
  const isCaught = dish.result === "corrected" || dish.result === "failed";
  const hasAuthor = dish.result === "wrong" && !isForChild && !isLab;
  const [x, size] = [page + (width - page) * (isWide ? 0.36 : 0.39), isWide ? 20 : 13];
  return (
    <>
      <path
        d={`M0 0 H${width} V${height} H0 Z M${page} 0 V${height}`}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {dish.result === "wrong" && (
        <rect
          x={page}
          width={width - page}
          height={height}
          strokeWidth={3}
          style={{ fill: tint("bad", 0.2), stroke: color("bad") }}
        />
      )}
      {dishes.map(({ emblem, result }, i) => (
        <At
          key={i}
          x={page / 2 + step * ((i % columns) - (columns - 1) / 2)}
          y={height / 2 + step * (Math.floor(i / columns) - (isWide ? 1 : 1.5))}
          opacity={result ? 1 : 0.3}
        >
          {result && (
            <Explained
              as={result === "corrected" && "Retried step: the checker caught a mistake here"}
              forChild={result === "corrected" && "Yellow circle: the baker did this step over"}
            >
              <circle
                r={0.47 * step}
                strokeWidth={result === "right" ? 1 : 3}
                style={{
                  fill: tint(RESULT_HUES[result], result === "right" ? 0.12 : 0.4),
                  stroke: color(RESULT_HUES[result]),
                }}
              />
            </Explained>
          )}
          <Emblem name={emblem} size={0.66 * step} />
          {(result === "wrong" || result === "failed") && (
            <Mark kind="cross" x={0.3 * step} y={-0.3 * step} size={0.5 * step} />
          )}
        </At>
      ))}
      <Text
        x={x}
        y={0.15 * height}
        text={`Step ${first + dishes.indexOf(dish) + 1}${isLab && job !== null ? ` of ${steps}, job ${job}` : ""}`}
        size={13}
        hue="gray"
      />
      <Text x={x} y={0.37 * height} text={dish.spanish} size={size} weight={500} />
      {dish.result === "corrected" && (
        <Text
          x={x}
          y={0.58 * height}
          text={dish.wrong}
          size={size - (isWide ? 4 : 0)}
          hue="gray"
          isStruck
        />
      )}
      {dish.result === "wrong" && !isForChild && (
        <Text
          x={x}
          y={0.57 * height}
          text={isWide ? `means “${dish.right}”` : `(${dish.right})`}
          size={isWide ? 16 : 13}
          weight={500}
        />
      )}
      {!dish.result && !isForChild && (
        <Text x={x} y={0.66 * height} text="not translated yet" hue="gray" weight={500} />
      )}
      {dish.result && (
        <Chip
          x={x}
          y={0.8 * height}
          text={
            hasAuthor
              ? isWide
                ? `b1 wrote “${dish.wrong}”`
                : `b1: ${dish.wrong}`
              : isWrong
                ? dish.wrong
                : dish.right
          }
          size={hasAuthor && isWide ? 16 : size}
          hue={isWrong ? "bad" : "good"}
          look={isWrong ? "solid" : "soft"}
        />
      )}
      {isChecked && !isForChild && !deciding ? (
        <At x={width - (isWide ? 66 : 29)} y={height / 2}>
          {isWide && isCaught && <Bubble y={-40} text="Caught it!" hue="warning" size={15} />}
          <At y={isWide ? 8 : 0} scale={isWide ? 1.05 : 0.55}>
            <Robot hue="indigo" face={isCaught ? "puzzled" : "busy"} />
            <Emblem name="magnifying-glass-tilted-left" x={-30} y={16} size={40} />
          </At>
          <Text y={isWide ? 64 : 34} text="checker" size={13} />
        </At>
      ) : (
        state === "completed" &&
        (isLab || heard === "completed") && (
          <At x={width - (isWide ? 66 : 27)} y={height / 2}>
            {isWide && isWrong && !isForChild && (
              <Bubble
                y={-40}
                text={dish.emblem === "shortcake" ? "I’m allergic!" : "That’s not right!"}
                hue="bad"
                size={13}
              />
            )}
            <Person
              look={4}
              y={isWide ? 8 : 0}
              mood={isWrong ? "sad" : "happy"}
              size={isWide ? 84 : 44}
            />
            <Text y={isWide ? 64 : 34} text={isForChild ? "Eva" : "diner"} size={13} />
          </At>
        )
      )}
    </>
  );
}

/** Draws what the manager pays on its side of the receipt, and the finished work on the other side. */
function Goods({ charges, heard }: Pick<Restaurant, "charges" | "heard">) {
  const { isForChild } = useEnvironment();
  const menus = countMenus(charges.length, heard);
  const coins = totalOf({ charges });
  return (
    <>
      {menus === 0 && (
        <>
          <Panel x={220} y={14} width={80} height={96} isDashed />
          <Text
            x={260}
            y={62}
            text={`No ${isForChild ? "cake" : "menu"}\nyet`}
            hue="gray"
            size={15}
          />
        </>
      )}
      {Array.from({ length: menus }, (_, i) => (
        <At key={i} x={menus > 1 ? 84 * i + 220 : 260} y={62} rotate={8 * i - 4}>
          {isForChild ? (
            <Emblem name="birthday-cake" size={72} />
          ) : (
            <>
              <rect
                x={-35}
                y={-50}
                width={70}
                height={100}
                rx={4}
                strokeWidth={2}
                style={{ fill: SCENERY.paper, stroke: i > 0 ? color("bad") : EDGE }}
              />
              <Text y={-35} text="Menu" />
              {["pot-of-food", "cooking", "shortcake"].map((name, row) => (
                <At key={name} y={23 * row - 12}>
                  <Emblem name={name} x={-18} size={19} />
                  <path
                    d="M-3 -3 h29 m-29 7 h19"
                    strokeWidth={2}
                    style={{ stroke: SCENERY.metal }}
                  />
                </At>
              ))}
            </>
          )}
        </At>
      ))}
      <circle
        cx={-260}
        cy={62}
        r={54}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <circle cx={-260} cy={62} r={44} style={{ fill: "none", stroke: SCENERY.metal }} />
      {Array.from({ length: coins }, (_, i) => (
        <Emblem
          key={i}
          name="coin"
          x={-260 + 11.5 * Math.sqrt(i + 0.5) * Math.cos(2.4 * i)}
          y={62 + 11.5 * Math.sqrt(i + 0.5) * Math.sin(2.4 * i)}
          size={24}
        />
      ))}
    </>
  );
}

/** Draws a receipt with a line for each completed task. */
export function Bill({ facts, width, height, deciding }: Props) {
  const { isForChild } = useEnvironment();
  const [half, size] = width > 500 ? [160, 16] : [130, 14];
  const charges = deciding ? [] : facts.charges;
  const isDouble = charges.length > 1;
  const teeth = " l-5 -6 l-5 6".repeat(half / 5);
  return (
    <At x={width / 2}>
      <path
        d={`M${-half} 0 H${half} V${height}${teeth} Z`}
        strokeWidth={1.6}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {width > 500 && <Goods charges={charges} heard={facts.heard} />}
      <Text y={0.13 * height} text="c1’s bill" size={size} />
      {charges.length === 0 && (
        <Text
          y={0.44 * height}
          text={deciding ? "You can’t see the charges yet" : "Nothing to pay yet"}
          size={size}
          hue="gray"
          weight={500}
        />
      )}
      {charges.slice(0, 2).map(({ agent, number, price }, i) => (
        <At key={i} y={(0.35 + 0.19 * i) * height}>
          <Emblem name={isForChild ? "birthday-cake" : "scroll"} x={22 - half} size={1.3 * size} />
          <Text
            x={42 - half}
            anchor="start"
            text={
              isForChild
                ? `A cake from ${agent}`
                : `${agent}, task ${number}, message ID ${facts.job}`
            }
            size={size - 1}
            weight={500}
          />
          <Text x={half - 12} anchor="end" text={`$${price}`} size={size} />
        </At>
      ))}
      <path
        d={`M${12 - half} ${0.67 * height} H${half - 12}`}
        strokeDasharray="4 4"
        style={{ stroke: EDGE }}
      />
      <Text
        x={half - 12}
        y={0.81 * height}
        anchor="end"
        text={`Total: ${deciding ? "?" : `$${totalOf(facts)}`}`}
        size={size + 2}
        hue={isDouble ? "bad" : undefined}
      />
      {(isDouble || (charges.length === 1 && facts.heard === "completed")) && (
        <Chip
          x={12 - half}
          y={0.81 * height}
          anchor="start"
          text={isDouble ? "Billed twice!" : "✓ Billed once"}
          hue={isDouble ? "bad" : "good"}
          look="solid"
          size={size - 1}
        />
      )}
    </At>
  );
}
