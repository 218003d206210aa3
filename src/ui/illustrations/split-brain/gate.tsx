/** A game in which the learner is the disk, and three servers that all wear crowns ask it to store photos. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { At, Bubble, Chip, ExampleTag, Mark, Person, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Photo } from "../primary-backup/parts/Photo.tsx";
import { Epoch } from "./parts/Epoch.tsx";
import { gateAfter, KNOCKS, type Gate } from "./parts/gatekeeping.ts";
import { fenceLine, Lawn } from "./parts/Lawn.tsx";
import { Server } from "./parts/Server.tsx";

/** The number of blocks that fit in the album. */
const SHOWN = 3;

function complaintAbout({ erased, refused, highest }: Gate) {
  if (erased)
    return {
      client: erased.client,
      text: `My ${erased.photo.toLowerCase()}! That write was older than e${highest}.`,
    };
  return (
    refused && {
      client: refused.client,
      text: `Why can’t I save? You haven’t seen anything newer than e${refused.epoch}.`,
    }
  );
}

function Picture({ width, height, time }: PictureProps<null>) {
  const [answers, setAnswers] = useState<readonly boolean[]>([]);
  const gate = gateAfter(answers);
  const complaint = complaintAbout(gate);
  const knock = complaint ? undefined : KNOCKS[answers.length];
  const isWon = !complaint && !knock;
  const isWide = width > 500;
  const [font, fence] = [isWide ? 20 : 14, fenceLine(width)];
  const [y, person] = [0.52 * fence, 0.42 * fence];
  const first = Math.max(0, Math.max(gate.blocks.length, (knock?.block ?? 0) + 1) - SHOWN);
  const choices = knock
    ? { Accept: [...answers, true], Reject: [...answers, false] }
    : complaint
      ? { "Try again": answers.slice(0, -1) }
      : { "Start over": [] };
  return (
    <>
      <Lawn
        {...{ width, height }}
        isHidden={false}
        facts={{
          blocks: Array.from({ length: SHOWN }, (_, i) => gate.blocks[first + i] ?? null),
          first,
          fence: gate.highest,
          erased: gate.erased,
          rejected: null,
          isLab: false,
        }}
      />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      {KNOCKS.map((_, i) => (
        <Mark
          key={i}
          x={22 + 26 * i}
          y={20}
          kind={
            i >= answers.length
              ? "unknown"
              : complaint && i === answers.length - 1
                ? "cross"
                : "check"
          }
        />
      ))}
      <g aria-live="polite">
        {knock && (
          <>
            <At x={0.17 * width} y={y + (isWide ? 26 : 20)} scale={isWide ? 1.3 : 1.1}>
              <Server
                keeper={{ id: knock.sender, role: "primary", epoch: knock.epoch, votes: [] }}
                {...{ isWide, time }}
                voters={0}
                isHidden={false}
                hasEpoch={false}
              />
            </At>
            <Bubble
              x={0.17 * width}
              y={y - (isWide ? 66 : 36)}
              shift={isWide ? 0 : 24}
              text={knock.plea}
              size={font}
            />
            <At x={0.48 * width} y={y - (isWide ? 4 : -12)}>
              <Photo photo={knock.photo} size={isWide ? 124 : 68} />
              <At x={isWide ? 60 : 34} y={isWide ? -56 : -28}>
                <Epoch epoch={knock.epoch} size={1.5 * font} />
              </At>
              <Chip y={isWide ? 84 : 52} text={`for block ${knock.block + 1}`} size={font} />
            </At>
          </>
        )}
        {(complaint ? [complaint.client] : isWon ? ["c1", "c2"] : []).map((id, i) => (
          <Person
            key={id}
            id={id}
            x={width * (0.12 + 0.45 * i)}
            y={y + 14}
            size={isWide ? person : 0.8 * person}
            mood={isWon ? "happy" : "sad"}
          />
        ))}
        {!knock && (
          <Bubble
            x={0.2 * width}
            y={y}
            side="right"
            text={complaint?.text ?? "Nothing got erased!"}
            hue={isWon ? "good" : "bad"}
            max={(isWon ? 0.19 : 0.37) * width}
            size={font}
          />
        )}
      </g>
      {Object.entries(choices).map(([label, next], i) => (
        <At key={i} x={0.84 * width} y={y + (i - 0.2) * (isWide ? 72 : 54)}>
          <Button
            label={label}
            width={isWide ? 160 : 96}
            height={isWide ? 56 : 44}
            onPress={() => setAnswers(next)}
          >
            <Text text={label} size={font} />
          </Button>
        </At>
      ))}
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. You’re the disk, and you accept or reject six writes, each stamped with an epoch.",
  Picture,
} satisfies Drawing<null>;
