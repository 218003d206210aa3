/** A history of results and a history of requests. The learner breaks each one by losing or replaying an entry. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  ExampleTag,
  FAINT,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { FrontRow } from "./parts/FrontRow.tsx";
import {
  BUYERS,
  damageTo,
  seatsAfter,
  timesApplied,
  type Kind,
  type Fault,
} from "./parts/faults.ts";

const KINDS = ["results", "requests"] as const;
const TITLES = { results: "Results", requests: "Requests" };
const ACTIONS = [
  ["lose", "Lose"],
  ["replay", "Replay"],
] as const;
const NAMES = ["Alice", "Bob"];
const HUES = ["cyan", "indigo"] as const;
const WIDE = { size: 17, hall: 300, tall: 140, entry: 190, button: 72, pitch: 62 };
const NARROW = { size: 13, hall: 184, tall: 88, entry: 160, button: 76, pitch: 62 };

function verdictOn(kind: Kind, fault: Fault | null) {
  const damage = damageTo(seatsAfter(kind, fault));
  if (damage === "skipped") return { text: "Broken! A gap\nskips a seat.", hue: "bad" } as const;
  if (damage === "extra")
    return { text: "Broken! A replay\nsells an extra seat.", hue: "bad" } as const;
  if (fault === null) return { text: "Working\nnormally", hue: "gray" } as const;
  const text =
    fault.action === "lose"
      ? `No harm.\n${NAMES[fault.entry]} can retry.`
      : "No harm. It’s\nthe same seat.";
  return { text, hue: "good" } as const;
}

interface OfficeProps {
  readonly kind: Kind;
  readonly fault: Fault | null;
  readonly onPick: (fault: Fault) => void;
  readonly width: number;
}

/** Draws one history, with its first entry at the bottom, and the seats that it fills. */
function Office({ kind, fault, onPick, width }: OfficeProps) {
  const isWide = width > 500;
  const { size, hall, tall, entry, button, pitch } = isWide ? WIDE : NARROW;
  const { text, hue } = verdictOn(kind, fault);
  return (
    <>
      <Text
        x={14}
        y={isWide ? 32 : 14}
        anchor="start"
        text={TITLES[kind]}
        size={1.3 * size}
        weight={800}
      />
      {BUYERS.map((buyer, i) => {
        const times = timesApplied(i, fault);
        const words = kind === "results" ? `seat ${i + 1} for ${buyer}` : `next seat for ${buyer}`;
        return (
          <At key={buyer} x={14} y={(isWide ? 150 : 104) - i * pitch}>
            <Chip
              x={entry / 2}
              text={times === 2 ? `${words} × 2` : words}
              hue={HUES[i]}
              look={times === 0 ? "gone" : "solid"}
              size={size}
              width={entry}
            />
            {ACTIONS.map(([action, name], j) => (
              <At
                key={action}
                x={(isWide ? entry + 14 : 0) + button / 2 + j * (button + 8)}
                y={isWide ? 0 : 30}
              >
                <Button
                  label={`${name} ${NAMES[i]}’s ${kind.slice(0, -1)}`}
                  width={button}
                  height={isWide ? 40 : 30}
                  onPress={() => onPick({ entry: i, action })}
                >
                  <Text text={name} size={size} />
                </Button>
              </At>
            ))}
          </At>
        );
      })}
      <At x={width - hall / 2 - (isWide ? 22 : 6)} y={isWide ? 22 : 30}>
        <FrontRow
          seats={seatsAfter(kind, fault)}
          first={1}
          width={hall}
          height={tall}
          isSecret={false}
        />
        <Text
          y={tall + 23}
          text={isWide ? text.replace("\n", " ") : text}
          hue={hue}
          size={size}
          weight={800}
        />
      </At>
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [faults, setFaults] = useState<Record<Kind, Fault | null>>({
    results: null,
    requests: null,
  });
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <path d={`M0 ${height / 2} H${width}`} strokeWidth={2} style={{ stroke: FAINT }} />
      <ExampleTag
        x={width > 500 ? 366 : width - 6}
        y={width > 500 ? height / 2 : 15}
        anchor="end"
        size={13}
      />
      <Cheer when={KINDS.every((kind) => damageTo(seatsAfter(kind, faults[kind])) !== null)} />
      {KINDS.map((kind, i) => (
        <At key={kind} y={(i * height) / 2}>
          <Office
            kind={kind}
            fault={faults[kind]}
            width={width}
            onPick={(fault) => setFaults({ ...faults, [kind]: fault })}
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: one history holds results, and another holds requests. Lose or replay one entry in each, to skip a seat or sell an extra one.",
  Picture,
} satisfies Drawing<null>;
