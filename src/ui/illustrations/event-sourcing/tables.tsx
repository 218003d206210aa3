/** The log and the outbox up close, with the transaction that writes to both. */
import type { Entry } from "../../../protocols/event-sourcing/branch.ts";
import type { Tables } from "../../../protocols/event-sourcing/inside-store.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Envelope,
  ExampleTag,
  Machine,
  Panel,
  Person,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Truck } from "./parts/Mail.tsx";
import { signed } from "./parts/money.ts";

const labelOf = ({ version, amount }: Entry): string => `v${version}: ${signed(amount)}`;
/** The height of the fourth event's row, and of the road. */
const [ROW, ROAD] = [178, 296];

function Writer({ x }: { readonly x: number }) {
  const { nodeOf, isForChild } = useEnvironment();
  const isDown = nodeOf("app1")?.status === "crashed";
  return isForChild ? (
    <Person look={6} x={x} y={ROW} size={76} mood={isDown ? "asleep" : "happy"} />
  ) : (
    <Machine id="app1" x={x} y={ROW} width={70} height={70}>
      <Text text={isDown ? "crashed" : "saving"} size={13} />
    </Machine>
  );
}

function Picture({ facts: { log, outbox }, width, height, messages }: PictureProps<Tables>) {
  const { isForChild } = useEnvironment();
  const scale = height / 330;
  const [left, right] = [width > 500 ? 170 : 112, width / scale - 8];
  const [first, second] = [left + 0.26 * (right - left), left + 0.74 * (right - left)];
  const pending = outbox?.[0];
  const source = outbox ? second : first;
  const write = messages.find(({ from, fate }) => from === "app1" && fate === "flying");
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <At scale={scale}>
        <rect
          y={ROAD}
          width={width / scale}
          height={330 - ROAD}
          rx={9}
          style={{ fill: SCENERY.stone }}
        />
        <Writer x={44} />
        <Arrow from={[82, ROW]} to={[left - 2, ROW]} hue="purple" width={3} />
        {write && <Envelope x={88 + (left - 96) * write.progress} y={ROW} hue="purple" size={28} />}
        <rect
          x={left}
          y={8}
          width={right - left}
          height={220}
          rx={10}
          strokeWidth={4}
          style={{ fill: SCENERY.paper, stroke: color("brown") }}
        />
        <Text x={(left + right) / 2} y={26} text="store" size={17} weight={800} />
        <Text x={first} y={54} text={isForChild ? "Lines" : "Log"} size={15} />
        <Text
          x={second}
          y={54}
          text="Outbox"
          size={15}
          isStruck={!outbox}
          hue={outbox ? undefined : "gray"}
        />
        {pending && (
          <>
            <Panel x={left + 8} y={ROW - 20} width={right - left - 16} height={62} hue="good" />
            <Chip
              x={second}
              y={ROW}
              text={labelOf(pending)}
              hue="purple"
              look="solid"
              size={16}
              width={94}
            />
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
          <Chip
            key={entry.version}
            x={first}
            y={i === 3 ? ROW : 82 + 29 * i}
            text={labelOf(entry)}
            hue={i === 3 ? "purple" : "gray"}
            look={i === 3 ? "solid" : "soft"}
            size={i === 3 ? 16 : 13}
            width={94}
          />
        ))}
        {!outbox && (
          <Chip
            x={second}
            y={ROW}
            text={"Relay’s\nbookmark"}
            hue="orange"
            look="solid"
            points="left"
            size={14}
          />
        )}
        {!outbox && <ExampleTag x={6} y={32} anchor="start" size={13} isStacked />}
        <Arrow from={[source, outbox ? 231 : ROW + 18]} to={[source, 262]} hue="purple" width={3} />
        <At x={source - 44} y={ROAD + 10}>
          <Truck />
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
