/** People and machines, drawn as they are on the canvas. Given a node's ID, they show its crash and its child's face. */
import { useContext, type ReactNode } from "react";
import type { Face } from "../../../worker/messages/frame.ts";
import { drawAnimalHead } from "../../canvas/kit/characters.ts";
import { lookOf, LOOKS } from "../../canvas/kit/looks.ts";
import { drawHead, drawUser, moodOf, speechOf, type Mood } from "../../canvas/kit/people.ts";
import { NamesContext } from "../../components/names-context.ts";
import { At, type Place } from "./At.tsx";
import { Clickable } from "./Clickable.tsx";
import { color, EDGE, SHADOW, SURFACE, tint, type Hue } from "./colors.ts";
import { useEnvironment } from "./drawing.ts";
import styles from "./kit.module.css";
import { Crown, Mark } from "./Props.tsx";
import { sketch } from "./svg-pen.ts";
import { Bubble, Chip, Text, type BubbleProps } from "./Text.tsx";

export type { Mood };

interface PersonProps extends Place {
  /** A node's ID, or a name such as Alice, which decides what the person looks like. */
  readonly id?: string;
  /** Picks the look of someone who has no known name. Any whole number works. */
  readonly look?: number;
  /** Defaults to the mood that the node has on the canvas. */
  readonly mood?: Mood | undefined;
  /** The height, in the drawing's units. */
  readonly size?: number;
  /** Overrides the shirt's color. */
  readonly shirt?: Hue | undefined;
}

function useCharacter({ id = "", look = 0, mood }: PersonProps) {
  const { nameOf, faceOf, nodeOf } = useEnvironment();
  const node = nodeOf(id);
  const face = faceOf(id);
  const person = face === "girl" || face === "boy" ? face : undefined;
  return {
    look: lookOf(nameOf(id), person) ?? look % LOOKS.length,
    mood: mood ?? (node ? moodOf(node, false) : "neutral"),
    animal: person ? undefined : (face as Exclude<Face, "girl" | "boy"> | undefined),
  };
}

/** Draws a person's head and shoulders, about three quarters as wide as they are tall. */
export function Person(props: PersonProps) {
  const { x = 0, y = 0, size = 60, shirt } = props;
  const { look, mood, animal } = useCharacter(props);
  const isIntroduced = useEnvironment().isIntroduced(props.id ?? "");
  return (
    <g data-person={props.id}>
      {isIntroduced && <circle cx={x} cy={y} r={size / 2} className={styles.spotlight} />}
      {animal ? (
        <Head {...props} size={0.7 * size} />
      ) : (
        <At x={x} y={y} scale={size / 80}>
          {sketch((pen) => drawUser(pen, look, mood, false, shirt && color(shirt)))}
        </At>
      )}
    </g>
  );
}

/** Draws only a head, for a crowd, a seat, or a body of your own. */
export function Head(props: PersonProps) {
  const { x = 0, y = 0, size = 30 } = props;
  const { look, mood, animal } = useCharacter(props);
  return (
    <At x={x} y={y} scale={size / 46}>
      {sketch((pen) =>
        animal
          ? drawAnimalHead(pen, animal, mood === "asleep")
          : pen.at({ x: 0, y: 23 }, 1, () => drawHead(pen, look, mood)),
      )}
    </At>
  );
}

const SPEECH_HUES = { plain: undefined, good: "good", warning: "warning", bad: "bad" } as const;

interface SpeechProps extends Omit<BubbleProps, "text" | "hue"> {
  readonly id: string;
  /** Set this if the node's renderer has `ownWords` in its room. */
  readonly ownWords?: boolean;
}

/** Draws the speech bubble that a node has on the canvas, if it has one. */
export function Speech({ id, ownWords, ...bubble }: SpeechProps) {
  const node = useEnvironment().nodeOf(id);
  const rename = useContext(NamesContext);
  const speech = node && speechOf(node, ownWords);
  if (!speech) return null;
  // Without parentheses, a one-word warning such as “stale” would read as the end of the answer.
  const note =
    speech.severity === "good"
      ? speech.note
      : speech.note?.replace(/^[a-z]+$/, (word) => `(${rename(word)})`);
  const text = note === undefined ? speech.text : `${speech.text}\n${note}`;
  return <Bubble {...bubble} text={text} hue={SPEECH_HUES[speech.severity]} />;
}

interface MachineProps extends Place {
  /** A node's ID, or any other name. It's written on the machine. */
  readonly id: string;
  readonly kind?: "server" | "database";
  readonly width?: number;
  readonly height?: number;
  readonly hue?: Hue | undefined;
  readonly isLeader?: boolean;
  /** Turns the crown gray, for a leader that doesn't know that it has been replaced. */
  readonly isDeposed?: boolean;
  /** Overrides the run's state, for a picture of another moment. */
  readonly isDown?: boolean;
  /** Leaves out the child's face in the corner, because `children` already draw the character. */
  readonly hasOwnFace?: boolean;
  /** Keeps a child's face within the machine's own width, because on the corner it could belong to a close neighbor. */
  readonly isInRow?: boolean;
  /** Leaves out “You,” in a role-play whose learner isn't really this node. */
  readonly isUntagged?: boolean;
  /** Drawn with the origin at the center of the space under the name. */
  readonly children?: ReactNode;
}

/** The height of the strip that holds a machine's name. */
const HEADER = 24;
/** A machine that is at least this wide has room for a face beside a short name. */
const ROOMY = 76;

/** Draws a server or a database. It's gray while its node is down, and it says “You” if the learner plays it. */
export function Machine(props: MachineProps) {
  const { x = 0, y = 0, id, kind = "server", width = 64, height = 52, children } = props;
  const environment = useEnvironment();
  const status = environment.nodeOf(id)?.status;
  const isDown = props.isDown ?? status === "crashed";
  const isStopped = isDown || status === "paused";
  const hue = isDown ? "gray" : (props.hue ?? (props.isLeader ? "orange" : "blue"));
  const [right, low, top] = [width / 2, height / 2, -height / 2];
  const middle = top + HEADER / 2;
  const hasFace = environment.faceOf(id) !== undefined;
  const beside = Math.min(24, width / 4);
  const face = !props.isInRow
    ? { x: -right - 4, y: top - 2, size: 24 }
    : width >= ROOMY
      ? { x: beside / 2 + 2 - right, y: middle - 1, size: beside }
      : { x: 14 - right, y: top - 6, size: 22 };
  return (
    <At x={x} y={y}>
      <Clickable
        subject={{ type: "node", id }}
        x={-right - 6}
        y={top - 6}
        width={width + 12}
        height={height + 12}
      >
        <ellipse cy={low} rx={right + 2} ry={4} style={{ fill: SHADOW }} />
        <g strokeWidth={2} style={{ stroke: isDown ? color("gray") : EDGE, fill: tint(hue, 0.3) }}>
          {kind === "database" && !hasFace ? (
            <>
              <path
                d={`M${-right} ${middle} V${low - 8} A${right} 8 0 0 0 ${right} ${low - 8} V${middle}`}
                style={{ fill: tint(hue, 0.12) }}
              />
              <ellipse cy={middle} rx={right} ry={HEADER / 2} />
            </>
          ) : (
            <>
              <rect
                x={-right}
                y={top}
                width={width}
                height={height}
                rx={8}
                style={{ fill: SURFACE }}
              />
              <path
                d={`M${-right} ${top + HEADER} V${top + 8} q0 -8 8 -8 H${right - 8} q8 0 8 8 V${top + HEADER} Z`}
              />
            </>
          )}
        </g>
        {hasFace && !props.hasOwnFace && (
          <Head id={id} mood={isStopped ? "asleep" : "happy"} {...face} />
        )}
        <Text y={middle} text={id} hue={isDown ? "gray" : undefined} />
        <At y={HEADER / 2} opacity={isDown ? 0.55 : 1}>
          {children}
        </At>
      </Clickable>
      {props.isLeader && !isDown && (
        <Crown y={top - 8} size={26} isGray={props.isDeposed ?? false} />
      )}
      {isStopped && <Mark kind={isDown ? "cross" : "waiting"} x={right} y={top} />}
      {environment.you === id && !props.isUntagged && (
        <Chip y={low + 9} text="You" hue="blue" look="solid" size={13} />
      )}
    </At>
  );
}
