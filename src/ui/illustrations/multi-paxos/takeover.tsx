/** This drawing shows the start of each log in a strip, so that two takeovers can be compared. */
import type { Airport } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  color,
  Envelope,
  Explained,
  Machine,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Helper } from "./parts/Fair.tsx";
import { ROLE_HUES } from "./parts/hues.ts";
import { describeLogs } from "./parts/logs.ts";
import { Belt, Suitcase } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";
import { Terminal } from "./parts/Terminal.tsx";

/** `server` and `log` are distances from a column's left edge. `head`, `belt`, and `note` are heights in the picture. */
const LAYOUTS = {
  wide: { terminal: 68, server: 42, head: 118, log: 80, span: 76, bag: 40, belt: 136, note: 171 },
  narrow: { terminal: 58, server: 60, head: 89, log: 6, span: 54, bag: 22, belt: 133, note: 157 },
};
const SLOTS = 2;

function Picture({ facts, width, height, time, messages }: PictureProps<Airport>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { terminal, server, head, log, span, bag, belt, note } =
    LAYOUTS[isWide ? "wide" : "narrow"];
  const { desks, members, verdicts } = facts;
  const leftOf = (id: string) => (desks.findIndex((desk) => desk.id === id) * width) / desks.length;
  const slotOf = (id: string) => leftOf(id) + log + span / 2;
  const leader = desks.find(({ role }) => role === "leader");
  const rescued = leader?.bags[0];
  const witness = members.promised.find((id) => id !== leader?.id && members.accepted.includes(id));
  const isRunning = (id: string) => desks.some((desk) => desk.id === id && desk.role !== "down");
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Terminal width={width} height={terminal} facts={facts} time={time} />
      {messages
        // The notice of a result would still be in the air when the story ends.
        .filter(({ label }) => !/^(heartbeat|chosen)/.test(label))
        .filter(({ from, to, fate }) => fate === "flying" && isRunning(from) && isRunning(to))
        .map(({ id, from, to, progress }) => (
          <Envelope
            key={id}
            x={server + leftOf(from) + (0.25 + 0.5 * progress) * (leftOf(to) - leftOf(from))}
            y={terminal + (isWide ? -2 : 28)}
            size={16}
          />
        ))}
      {desks.map(({ id, role, bags, applied, replaced }) => (
        <At key={id} x={leftOf(id)}>
          {isForChild ? (
            <At y={head - (isWide ? 0 : 6)}>
              <Helper id={id} state={role} x={server} size={isWide ? 48 : 28} />
            </At>
          ) : (
            <Machine
              id={id}
              x={server}
              y={head}
              width={isWide ? 64 : 50}
              height={isWide ? 54 : 36}
              hue={ROLE_HUES[role]}
              isLeader={role === "leader"}
            >
              <ServerFace state={role} scale={isWide ? 0.9 : 0.45} />
            </Machine>
          )}
          <At x={log} opacity={role === "down" ? 0.55 : 1}>
            <At y={belt}>
              <Belt width={SLOTS * span} applied={applied * span} />
            </At>
            {bags.slice(0, SLOTS).map((one, i) => (
              <At key={i} x={(i + 0.5) * span} y={belt - bag / 2}>
                {one && <Suitcase bag={one} hasBallots={false} width={span - 6} height={bag} />}
                {isWide && (
                  <Text
                    y={-bag / 2 - 15}
                    text={`Slot ${i + 1}`}
                    hue={verdicts[i] === "two values" ? "bad" : "gray"}
                    weight={500}
                    size={13}
                  />
                )}
              </At>
            ))}
          </At>
          {replaced !== null && (
            <At x={log + span / 2} y={note}>
              <Explained
                as="Overwritten: what this server had in slot 1 before"
                forChild="Crossed out: this name was erased"
              >
                <Chip text={replaced} look="gone" size={isWide ? 15 : 13} />
              </Explained>
            </At>
          )}
        </At>
      ))}
      {leader && members.promised.length === 0 && (
        <Chip
          x={width / 2}
          y={note}
          text={`${leader.id} ${isWide ? "asked no one" : "didn’t ask"}`}
          hue="bad"
          size={isWide ? 15 : 13}
        />
      )}
      {leader && rescued && witness && (
        <>
          <path
            d={`M${slotOf(witness)} ${belt + 11} V${note} H${slotOf(leader.id)} V${belt + 12} m-6 7 l6 -7 l6 7`}
            strokeWidth={3}
            strokeLinejoin="round"
            style={{ fill: "none", stroke: color("good") }}
          />
          <Chip
            x={(slotOf(witness) + slotOf(leader.id)) / 2}
            y={note}
            text={
              isWide
                ? `${witness} ${isForChild ? "remembered" : "reported"} ${rescued.name}`
                : `from ${witness}`
            }
            hue="good"
            look="solid"
            size={isWide ? 15 : 13}
          />
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => describeLogs(facts.desks, facts.first),
  Picture,
} satisfies Drawing<Airport>;
