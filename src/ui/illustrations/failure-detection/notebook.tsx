/** The learner merges Cy's heartbeat counts into Amy's. Afterward, Amy suspects anyone whose count is stuck. */
import { useState } from "react";
import type { Notebook } from "../../../lessons/failure-detection/notebook.ts";
import {
  At,
  Chip,
  ExampleTag,
  Head,
  Panel,
  Text,
  Timer,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Climber, Helicopter, Peak } from "./parts/Scenery.tsx";

type Props = PictureProps<Notebook>;

function verdictOn({ rows }: Notebook, copied: readonly string[]): { text: string; hue: Hue } {
  const wrong = rows.find(({ id, had, heard }) => copied.includes(id) && heard <= had);
  if (wrong)
    return {
      hue: "bad",
      text:
        wrong.heard < wrong.had
          ? `${wrong.id}’s count went backward! That’s old news.\nDrag it back up to n3.`
          : `The same count isn’t a new sign of life from ${wrong.id}.\nDrag it back up to n3.`,
    };
  return copied.length > 0
    ? { hue: "good", text: "Right! Only a higher count is a new heartbeat." }
    : { hue: "gray", text: "Which of these counts is news to n1?" };
}

function Merge({ facts, width, height }: Props) {
  const [copied, setCopied] = useState<readonly string[]>([]);
  const [drag, setDrag] = useState<{ readonly id: string; readonly y: number } | null>(null);
  const font = width > 500 ? 20 : 13;
  const [cy, amy] = [0.42 * height, 0.72 * height];
  const verdict = verdictOn(facts, copied);
  return (
    <>
      {[cy, amy].map((y) => (
        <At key={y} y={y}>
          <Panel
            x={0.2 * width}
            y={-0.1 * height}
            width={0.78 * width}
            height={0.2 * height}
            hue={y === cy ? "purple" : undefined}
          />
          <At x={0.1 * width} y={-8}>
            <Climber
              id={y === cy ? "n3" : "n1"}
              size={3.8 * font}
              mood={verdict.hue === "bad" ? "worried" : "happy"}
            />
            <Text y={2.7 * font} text={y === cy ? "n3 says" : "n1 has"} size={font} />
          </At>
        </At>
      ))}
      {facts.rows.map(({ id, had, heard }, i) => {
        const isCopied = copied.includes(id);
        const set = async (value: number) =>
          setCopied((ids) => [...ids.filter((other) => other !== id), ...(value ? [id] : [])]);
        return (
          <At key={id} x={width * (0.3 + 0.255 * i)}>
            <Head id={id} y={0.18 * height} size={2.4 * font} mood="neutral" />
            <Text y={0.28 * height} text={id} size={font} />
            {!isCopied && <Chip y={amy} text={`♥ ${had}`} size={1.4 * font} />}
            <Grab
              onMove={({ at }) => setDrag({ id, y: Math.max(cy, Math.min(amy, at[1])) })}
              onEnd={(last) => {
                setDrag(null);
                if (last) void set(Number(last.at[1] > (cy + amy) / 2));
              }}
            >
              <At y={drag?.id === id ? drag.y : isCopied ? amy : cy}>
                <Chip
                  text={`♥ ${heard}`}
                  hue={!isCopied ? "purple" : heard > had ? "good" : "bad"}
                  look="solid"
                  size={1.4 * font}
                />
              </At>
            </Grab>
            <Thumb
              at={(value) => [2.4 * font + 13, value ? amy : cy]}
              dial={createDial(`Count ${i + 1}`, [0, 1], [Number(isCopied), set], (value) =>
                value ? "Copy" : "Skip",
              )}
            />
          </At>
        );
      })}
      <Chip x={width / 2} y={0.92 * height} size={font} {...verdict} />
      <Cheer when={verdict.hue === "good"} />
    </>
  );
}

const ageOf = ({ had, heard, roseAt }: Notebook["rows"][number], now: number) =>
  heard > had ? 0 : now - roseAt;

function Stopwatches({ facts: { rows, now, timeout }, width, height }: Props) {
  const font = width > 500 ? 20 : 13;
  return rows.map((row, i) => {
    const age = ageOf(row, now);
    const isStuck = age > timeout;
    return (
      <At key={row.id} x={width * (0.18 + 0.32 * i)}>
        <Panel
          x={-0.15 * width}
          y={0.12 * height}
          width={0.3 * width}
          height={0.82 * height}
          hue={isStuck ? "orange" : undefined}
        />
        <At y={0.29 * height} rotate={isStuck ? -78 : 0}>
          <Climber id={row.id} size={5 * font} mood={isStuck ? "sad" : "happy"} />
        </At>
        <Chip
          y={0.47 * height}
          text={`${row.id} ♥ ${Math.max(row.had, row.heard)}`}
          hue="purple"
          look="solid"
          size={1.2 * font}
        />
        <At y={0.67 * height}>
          {isStuck ? (
            <Helicopter size={7 * font} />
          ) : (
            <Timer left={1 - age / timeout} size={4 * font} />
          )}
        </At>
        <Text
          y={0.85 * height}
          text={`Count changed\n${age === 0 ? "just now" : `${age} s ago`}`}
          size={font}
        />
      </At>
    );
  });
}

function Picture(props: Props) {
  return (
    <>
      <Peak width={props.width} height={props.height} isPale />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      {props.facts.isMerged ? <Stopwatches {...props} /> : <Merge {...props} />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { rows, now, isMerged } }) =>
    rows
      .map((row) =>
        isMerged
          ? `${row.id}’s count last went up ${ageOf(row, now)} s ago.`
          : `For ${row.id}, n1 has ${row.had} and hears ${row.heard}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Notebook>;
