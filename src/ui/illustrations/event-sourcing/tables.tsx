/** The log and the outbox up close, with the transaction that writes to both. */
import type { Entry } from "../../../protocols/event-sourcing/branch.ts";
import type { Tables } from "../../../protocols/event-sourcing/inside-store.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Envelope,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Calculator } from "./parts/Counter.tsx";
import { Facade } from "./parts/Facade.tsx";
import { Truck } from "./parts/Mail.tsx";
import { hueOfAmount, signed } from "./parts/money.ts";

const labelOf = ({ version, amount }: Entry): string => `v${version}: ${signed(amount)}`;
/** The height of the fourth event's row, and of the road. */
const [ROW, ROAD] = [178, 296];

function Writer({ x, log }: { readonly x: number; readonly log: readonly Entry[] }) {
  const { nodeOf, isForChild } = useEnvironment();
  const isDown = nodeOf("app1")?.status === "crashed";
  // The handler decided from the three events that came before its own.
  const balance = log.slice(0, 3).reduce((sum, { amount }) => sum + amount, 0);
  const teller = {
    client: "c1",
    handler: "app1",
    phase: "appending",
    saw: { balance, version: 3 },
    check: null,
    isRepeat: false,
  } as const;
  return isForChild ? (
    <Person look={6} x={x} y={ROW} size={76} mood={isDown ? "asleep" : "happy"} />
  ) : (
    <At x={x} y={ROW}>
      <Calculator teller={teller} width={72} height={78} keepsSum={false} isUnseen={false} />
    </At>
  );
}

/** Draws the store as an open ledger with two pages, from its top left corner. */
function Book({ width }: { readonly width: number }) {
  return (
    <>
      <rect width={width} height={220} rx={8} style={{ fill: shade("brown") }} />
      <Text x={width / 2} y={15} text="store" size={16} fill={SURFACE} />
      {[6, width / 2 + 2].map((x) => (
        <rect
          key={x}
          x={x}
          y={30}
          width={width / 2 - 8}
          height={184}
          rx={3}
          style={{ fill: SCENERY.paper }}
        />
      ))}
      <path
        d={`M${width / 2} 44 V210`}
        strokeWidth={14}
        strokeLinecap="butt"
        strokeDasharray="3 19"
        style={{ stroke: SCENERY.metal }}
      />
    </>
  );
}

function Line({
  entry: { version, amount },
  half,
}: {
  readonly entry: Entry;
  readonly half: number;
}) {
  const hue = hueOfAmount(amount);
  return (
    <>
      <rect x={-half} y={-12} width={2 * half} height={24} rx={3} style={{ fill: tint(hue) }} />
      <Text x={6 - half} anchor="start" text={`v${version}`} />
      <Text x={half - 6} anchor="end" text={signed(amount)} hue={hue} size={17} weight={800} />
    </>
  );
}

function Picture({ facts: { log, outbox }, width, height, messages }: PictureProps<Tables>) {
  const { isForChild } = useEnvironment();
  const scale = height / 330;
  const [left, right] = [width > 500 ? 170 : 112, width / scale - 8];
  const [first, second] = [left + 0.26 * (right - left), left + 0.74 * (right - left)];
  const [writer, half] = [width > 500 ? 72 : 44, 0.19 * (right - left)];
  const pending = outbox?.[0];
  const source = outbox ? second : first;
  const write = messages.find(({ from, fate }) => from === "app1" && fate === "flying");
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <At scale={scale}>
        <rect
          y={ROAD}
          width={width / scale}
          height={330 - ROAD}
          rx={9}
          style={{ fill: SCENERY.stone }}
        />
        {width > 500 && !isForChild && (
          <At x={writer} y={ROAD - 6} scale={0.88}>
            <Facade />
          </At>
        )}
        <Writer x={writer} log={log} />
        <Arrow from={[writer + 38, ROW]} to={[left - 2, ROW]} hue="purple" width={3} />
        {write && (
          <Envelope
            x={writer + 44 + (left - writer - 52) * write.progress}
            y={ROW}
            hue="purple"
            size={28}
          />
        )}
        <At x={left} y={8}>
          <Book width={right - left} />
        </At>
        <Text x={first} y={54} text={isForChild ? "Lines" : "Log"} size={15} />
        <Text x={second} y={54} text={outbox ? "Outbox" : "Published?"} size={15} />
        {pending && (
          <>
            <rect
              x={left + 9}
              y={ROW - 20}
              width={right - left - 18}
              height={61}
              rx={8}
              strokeWidth={3}
              style={{ fill: SURFACE, stroke: color("good") }}
            />
            <At x={second} y={ROW}>
              <Line entry={pending} half={half} />
            </At>
            {!isForChild && (
              <Text x={second} y={110} text={"To do:\npublish this ↓"} hue="gray" weight={500} />
            )}
            <Text
              x={(left + right) / 2}
              y={ROW + 28}
              text={isForChild ? "Both together!" : "One transaction: both or neither"}
              hue="good"
              size={13}
            />
          </>
        )}
        {log.map((entry, i) => (
          <At key={entry.version} x={first} y={i === 3 ? ROW : 82 + 29 * i}>
            <Line entry={entry} half={half} />
            {!outbox && i < log.length - 1 && <Text x={second - first} text="yes" weight={500} />}
          </At>
        ))}
        {!outbox && (
          <Chip
            x={first + half + 8}
            anchor="start"
            y={ROW}
            text={"Bookmark:\nthis is next"}
            hue="orange"
            look="solid"
            points="left"
            size={14}
          />
        )}
        {!outbox && <ExampleTag x={6} y={32} anchor="start" size={13} />}
        <Arrow from={[source, outbox ? 231 : ROW + 18]} to={[source, 262]} hue="purple" width={3} />
        <At x={source - 44} y={ROAD + 10}>
          <Truck />
          {pending && <Bubble x={-6} y={-28} side="left" text={"I’ll take it\nfrom here!"} />}
          {!outbox && <Bubble x={104} y={-28} side="right" text={"I can read\nit myself!"} />}
        </At>
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { log, outbox } }) =>
    `The log has ${log.map(labelOf).join(", ")}. ` +
    (outbox
      ? `The outbox has ${outbox.map(labelOf).join(", ") || "nothing"}.`
      : "The relay keeps a bookmark in the log."),
  Picture,
} satisfies Drawing<Tables>;
