/** Two examples of maintaining a log: a snapshot replaces old slots, and a command adds servers. */
import type { Upkeep } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  ExampleTag,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { commandHue } from "./parts/hues.ts";
import { Belt, Cabin, CarryOn, Suitcase } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";

const CHART = [
  { seat: "12F", passenger: "Bob" },
  { seat: "30D", passenger: "Alice" },
];
const DESCRIPTIONS = {
  snapshot: "One copy of the seating chart replaces thousands of old commands.",
  reconfiguration:
    "Three servers choose a command that adds D and E. Later slots need three of five.",
};

function Snapshot() {
  return (
    <>
      {Array.from({ length: 7 }, (_, row) =>
        Array.from({ length: 7 - row }, (__, i) => (
          <At
            key={`${row} ${i}`}
            x={-162 + 23 * i + 11.5 * row}
            y={40 - 18 * row}
            rotate={6 * ((i + row) % 3) - 6}
          >
            <CarryOn hue={commandHue(String(i + 3 * row))} />
          </At>
        )),
      )}
      <At x={-176} y={49}>
        <Belt width={166} applied={166} />
      </At>
      <Text x={-93} y={84} text={"Replay 10,000\ncommands…"} />
      <Text x={10} y={0} text="=" size={34} />
      <At x={40} y={8}>
        <Cabin chart={CHART} width={136} height={92} />
      </At>
      <Text x={108} y={84} text={"…or copy one\nsnapshot."} hue="good" />
    </>
  );
}

function Reconfiguration() {
  return (
    <>
      <At x={-176} y={-22}>
        <Belt width={352} applied={352} />
      </At>
      {["Alice", "add D, E", "Bob"].map((name, slot) => (
        <At key={name} x={120 * (slot - 1)}>
          <Text y={-92} text={`Slot ${slot + 1}`} />
          <At y={-48}>
            <Suitcase
              bag={{ name, seat: undefined, ballot: 1, isKnown: true }}
              width={96}
              height={48}
              hasBallots={false}
            />
          </At>
          {["A", "B", "C", "D", "E"].slice(0, slot < 2 ? 3 : 5).map((id, i) => (
            <At key={id} x={36 * (i < 3 ? i - 1 : i - 3.5)} y={i < 3 ? 48 : 90}>
              <ServerFace state={i === 0 ? "leader" : "follower"} scale={0.62} />
              <Text y={18} text={id} size={13} />
            </At>
          ))}
          <Chip
            y={12}
            text={slot < 2 ? "needs 2 of 3" : "needs 3 of 5"}
            hue={slot < 2 ? "gray" : "good"}
          />
        </At>
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Upkeep>) {
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={width / 2} y={22} size={13} />
      <At x={width / 2} y={0.52 * height} scale={width > 500 ? 1.75 : 1}>
        {facts.topic === "snapshot" ? <Snapshot /> : <Reconfiguration />}
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => DESCRIPTIONS[facts.topic],
  Picture,
} satisfies Drawing<Upkeep>;
