/** The learner runs a help desk, and picks the guarantee that prevents each complaint. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  COMPLAINTS,
  GUARANTEES,
  isRight,
  MAX_MISTAKES,
  NONE,
  objectionTo,
  reasonFor,
  type Answer,
} from "./parts/complaints.ts";
import { Phone } from "./parts/Phone.tsx";
import { GROUND } from "./parts/Props.tsx";

/** The layout is for a phone's height, and it's scaled up from there. */
const HEIGHT = 330;
const DESK_Y = 246;

interface Shift {
  readonly level: number;
  readonly mistakes: number;
  readonly pick: Answer | null;
}

const START: Shift = { level: 0, mistakes: 0, pick: null };

function Picture({ width, height }: PictureProps<object>) {
  const [{ level, mistakes, pick }, setShift] = useState(START);
  const complaint = COMPLAINTS[level]!;
  const isFixed = pick !== null && isRight(pick, complaint);
  const isWon = isFixed && level === COMPLAINTS.length - 1;
  const isLost = mistakes === MAX_MISTAKES;
  const scale = height / HEIGHT;
  const across = width / scale;
  const ending = isFixed ? complaint.fixed : undefined;
  const verdict = ending ? "good" : "bad";
  const screens = [...complaint.story, ending ?? complaint.broken];
  const button = Math.min(174, (across - 84) / 2);
  const pitch = Math.min(150, across / 3);
  const remark = pick && !isFixed ? objectionTo(pick, complaint) : complaint.says;
  const action = isWon ? "Play again" : isLost ? "Start over" : "Next customer";

  function choose(answer: Answer): void {
    // A second press of the same button isn't a second mistake.
    if (answer === pick) return;
    const cost = isRight(answer, complaint) ? 0 : 1;
    setShift({ level, mistakes: mistakes + cost, pick: answer });
  }
  const moveOn = () =>
    setShift(isWon || isLost ? START : { level: level + 1, mistakes, pick: null });

  return (
    <>
      <At scale={scale}>
        <rect width={across} height={HEIGHT} rx={10} style={{ fill: SCENERY.sky }} />
        <rect y={DESK_Y} width={across} height={HEIGHT - DESK_Y} rx={10} style={{ fill: GROUND }} />
        <Text x={across / 2} y={16} text={`${level + 1} of ${COMPLAINTS.length}`} size={14} />
        {Array.from({ length: MAX_MISTAKES }, (_, i) => (
          <Emblem
            key={i}
            name={i < mistakes ? "broken-heart" : "green-heart"}
            x={across - 18 - 26 * i}
            y={17}
            size={24}
          />
        ))}
        {screens.map((screen, i) => (
          <At key={i} x={across / 2 + pitch * (i - 1)} y={112}>
            {i > 0 && <Arrow from={[52 - pitch, 0]} to={[-52, 0]} />}
            <Phone screen={screen} verdict={i === 2 ? verdict : undefined} />
          </At>
        ))}
        <At x={across / 2 - 142} y={DESK_Y - 33}>
          <Person
            id={complaint.client}
            size={68}
            mood={ending ? "happy" : isFixed ? "neutral" : "sad"}
          />
          {pick && !isFixed ? (
            <Chip x={42} y={-3} anchor="start" text={remark} hue="warning" size={15} max={250} />
          ) : (
            <Bubble
              x={32}
              y={-3}
              side="right"
              text={isFixed ? complaint.thanks : remark}
              hue={isFixed && !ending ? "gray" : verdict}
              size={18}
            />
          )}
        </At>
        <g aria-live="polite">
          {(isFixed || isLost) && (
            <Text
              x={across / 2}
              y={DESK_Y + 20}
              text={isFixed ? reasonFor(pick) : "Two mistakes! Your shift is over."}
              size={14}
            />
          )}
        </g>
        {isFixed || isLost ? (
          <At x={across / 2} y={DESK_Y + 58}>
            <Button label={action} width={160} height={34} onPress={moveOn}>
              <Text text={action} hue="blue" size={15} />
            </Button>
          </At>
        ) : (
          <At x={across / 2 - 35} y={DESK_Y + 42}>
            {GUARANTEES.map((one, i) => (
              <At key={one.name} x={(button + 5) * ((i % 2) - 0.5)} y={i < 2 ? -19.5 : 19.5}>
                <Button label={one.name} width={button} height={34} onPress={() => choose(one)}>
                  <Text text={one.name} hue="blue" size={14} isStruck={one === pick} />
                </Button>
              </At>
            ))}
            <At x={button + 40}>
              <Button label={NONE.name} width={65} height={73} onPress={() => choose(NONE)}>
                <Text text={"None of\nthem"} hue="blue" size={14} isStruck={pick === NONE} />
              </Button>
            </At>
          </At>
        )}
      </At>
      <ExampleTag x={6} y={16} anchor="start" size={13} />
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
    "An example with five complaints, in this order: a score goes backward, an older alarm setting wins, a new photo is missing, Alice’s first read misses Bob’s post, and a reply appears without its question. Pick the guarantee that prevents each one, if any.",
  Picture,
} satisfies Drawing<object>;
