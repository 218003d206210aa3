/** Two gateways share one counter. The learner crashes it, and then picks the limit that they fall back on. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Machine,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { BACKUP_LIMITS, floodWith } from "./parts/backup-limit.ts";
import { Building } from "./parts/Building.tsx";
import { Entrance } from "./parts/Cast.tsx";
import { Stand } from "./parts/Stand.tsx";

const PANEL = 104;
/** While the counter works, Bot's 100 requests divide evenly between the gateways. */
const SHARED = floodWith(50);
const NAMES = BACKUP_LIMITS.map((limit) => (limit === Infinity ? "no limit" : String(limit)));
const STOPS = BACKUP_LIMITS.map((_, i) => i);
const NEWS = { served: "200 OK", rejected: "Rejected!", timeout: "Timed out!" };

function verdictOn(limit: number): string {
  const { each, status, isBest } = floodWith(limit);
  if (status === "rejected") return "Fail closed: no one gets in, not even Alice.";
  if (limit === Infinity) return `Fail open: all ${2 * each} of Bot’s requests get in.`;
  if (status === "served" && !isBest) return "Safe, but stingy. Films could take more.";
  return `Two gateways let in ${2 * each}. ${isBest ? "Films keeps up!" : "That’s too many."}`;
}

function Picture({ width, height }: PictureProps<null>) {
  const [stop, setStop] = useState<number | null>(null);
  const isDown = stop !== null;
  const { each, status, isBest } = isDown ? floodWith(BACKUP_LIMITS[stop]!) : SHARED;
  const [isServed, isBuried] = [status === "served", status === "timeout"];
  const hue = isServed ? "good" : "bad";
  const room = height - PANEL - 4;
  const [door, size, person] = width > 500 ? [104, 17, 76] : [84, 13, 52];
  const [street, wall, lobby] = [0.115 * width, 0.42 * width, 0.84 * width];
  const [top, low] = [0.25 * room, 0.75 * room];
  const [counterY, filmsY] = [top + 16, low + 6];
  const xOf = (i: number) => width * (0.12 + 0.19 * i);
  return (
    <>
      <Building width={width} height={room} wall={wall} half={0.35 * door} />
      <ExampleTag x={width - 6} y={15} anchor="end" size={13} />
      <Cheer when={isDown && isBest} />
      <Person id="alice" x={street} y={top - 12} size={person} mood={isServed ? "happy" : "sad"} />
      <Chip
        x={street}
        y={top + person / 2 + 2}
        text={NEWS[status]}
        hue={hue}
        look="solid"
        size={13}
      />
      <Emblem name="robot" x={street} y={low - 12} size={person} />
      <Chip x={street} y={low + person / 2 + 2} text={`${2 * each} in`} hue="orange" size={size} />
      {[top, low].map((y, i) => (
        <g key={y}>
          <Arrow
            from={[street + 0.6 * person, low - 12]}
            to={[wall - door / 2 - 8, y]}
            hue="orange"
            width={4}
            isLost={each === 0}
          />
          {each > 0 && (
            <Arrow
              from={[wall + door / 2, y + 14]}
              to={[lobby - 0.55 * door, filmsY - 12 + 24 * i]}
              gap={5}
              hue="orange"
              width={2 + each / 20}
            />
          )}
          <Arrow
            from={[wall + door / 2, y - 14]}
            to={[lobby - 0.55 * door, counterY - 12 + 24 * i]}
            gap={5}
            hue={isDown ? "gray" : "blue"}
            isDashed
            isLost={isDown}
            progress={isDown ? 0.85 : 1}
          />
          <At x={wall} y={y}>
            <Entrance
              gate={{ id: `Gateway ${i + 1}`, forwarded: each, isShut: each < 125, left: {} }}
              width={door}
              height={0.45 * room}
              isHidden={false}
              isUndecided={false}
              isBreached={isBuried}
            />
          </At>
        </g>
      ))}
      <Machine
        id="Counter"
        kind="database"
        x={lobby}
        y={counterY}
        width={1.1 * door}
        height={0.33 * room}
        hue="green"
        isDown={isDown}
      >
        <Text text={isDown ? "down" : "Bot used\nall 100"} size={size} />
      </Machine>
      <Stand
        id="Films"
        x={lobby}
        y={filmsY}
        width={1.1 * door}
        height={0.33 * room}
        hue={isBuried ? "bad" : "blue"}
      >
        <Emblem name={isBuried ? "fire" : "clapper-board"} size={0.18 * room} />
      </Stand>
      <At y={room + 3}>
        <Panel x={1} y={0} width={width - 2} height={PANEL} />
        <g aria-live="polite">
          <Text
            x={width / 2}
            y={18}
            text={
              isDown
                ? verdictOn(BACKUP_LIMITS[stop]!)
                : "Both gateways ask the counter, so Bot gets 100."
            }
            hue={hue}
            size={size + 1}
          />
        </g>
        {isDown ? (
          <>
            <Text x={width / 2} y={38} text="Backup limit per key, at each gateway" size={13} />
            {NAMES.map((name, i) => (
              <Text
                key={name}
                x={xOf(i)}
                y={91}
                text={name}
                size={14}
                hue={i === stop ? "blue" : "gray"}
              />
            ))}
            <Thumb
              at={(i) => [xOf(i), 66]}
              dial={createDial("Backup limit", STOPS, [stop, setStop], (i) => NAMES[i]!)}
            />
          </>
        ) : (
          <At x={width / 2} y={66}>
            <Button label="Crash the counter" width={200} height={44} onPress={() => setStop(0)}>
              <Text text="Crash the counter" size={17} />
            </Button>
          </At>
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [640, 400],
    [370, 330],
  ],
  describe: () =>
    "In this example, both gateways ask one shared counter, so Bot gets only 100 requests in. If it crashes, each gateway applies a backup limit by itself.",
  Picture,
} satisfies Drawing<null>;
