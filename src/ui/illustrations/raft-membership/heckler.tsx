/** A puzzle in which the learner builds a rule against a disruptive server, and tests it in two elections. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Crown,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { ACTIONS, CONDITIONS, outcomeOf, TRIALS, type Rule, type Trial } from "./parts/defense.ts";
import { Earmuffs } from "./parts/Earmuffs.tsx";
import { hueOfList } from "./parts/List.tsx";
import { Voter } from "./parts/Voter.tsx";

const WIDE = { top: 146, size: 84, text: 18, row: 46 };
const NARROW = { top: 106, size: 50, text: 13, row: 38 };
const [SERVERS, REMOVED] = [["n1", "n2", "n3", "n4"], "n3"];
const VOTERS = SERVERS.filter((id) => id !== REMOVED);

/** Says which half of the rule is missing, and then reads the whole rule back. */
function promptFor({ action, condition }: Rule): string {
  if (action && condition) return `Your rule: “${action} ${condition}.”`;
  if (action) return `Your rule: “${action}…” When?`;
  if (condition) return `Your rule: “…${condition}.” Do what?`;
  return "A vote request arrives. What should a voter do?";
}

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [rule, setRule] = useState<Rule>({});
  const [trial, setTrial] = useState<Trial>(TRIALS[0]);
  /** The trials that the learner has seen with this rule. */
  const [tried, setTried] = useState<readonly Trial[]>([trial]);
  const { candidate, leader, term, news } = outcomeOf(rule, trial);
  const { top, size, text, row } = width > 500 ? WIDE : NARROW;
  const pitch = width / (SERVERS.length + 1);
  const xOf = (id: string) => (SERVERS.indexOf(id) + 0.5) * pitch;
  const passes = (each: Trial) => tried.includes(each) && outcomeOf(rule, each).leader !== null;
  const crashed = candidate === REMOVED ? null : "n1";
  const [floor, desk] = [top + size, height - 2 * row - 2 * text - 4];
  const button = (width - 116) / 2;

  const option = (label: string, column: number, line: number, change: Rule) => {
    const isChosen = label === rule.action || label === rule.condition;
    const [left, span] = column === 0 ? [0.03 * width, 0.34 * width] : [0.47 * width, 0.5 * width];
    return (
      <At key={label} x={left} y={height - (2 - line) * row - 2}>
        <Pressable
          label={isChosen ? `${label} (selected)` : label}
          onPress={() => {
            setRule({ ...rule, ...change });
            setTried([trial]);
          }}
        >
          <Panel x={0} y={0} width={span} height={row - 5} hue={isChosen ? "purple" : "blue"} />
          <Text
            x={span / 2}
            y={(row - 5) / 2}
            text={`${isChosen ? "●" : "○"} ${label}`}
            size={text}
          />
        </Pressable>
      </At>
    );
  };

  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Scenery
        y={floor - 12}
        width={width}
        height={height - floor + 12}
        rx={6}
        fill={SCENERY.sand}
      />
      <ExampleTag x={width - 6} y={26} anchor="end" size={13} />
      {TRIALS.map((each, i) => (
        <At key={each} x={10 + button / 2 + i * (button + 12)} y={28}>
          <Button
            label={`Test ${i + 1}: ${each.replace(/n\d/, (id) => nameOf(id))}`}
            width={button}
            height={38}
            onPress={() => {
              setTrial(each);
              setTried([...tried, each]);
            }}
          >
            <Text text={width > 500 ? `Test ${i + 1}: ${each}` : each} size={text} />
          </Button>
          {each === trial && <path d="M-9 19 h18 l-9 10 Z" style={{ fill: color("blue") }} />}
          {tried.includes(each) && (
            <Mark
              x={button / 2 - 4}
              y={-14}
              kind={passes(each) ? "check" : "cross"}
              size={text + 8}
            />
          )}
        </At>
      ))}
      {VOTERS.filter((id) => id !== candidate && id !== crashed).map((id) => (
        <Arrow
          key={id}
          from={[xOf(candidate), top - 0.3 * size]}
          to={[xOf(id), top - 0.3 * size]}
          bend={0.1 * (xOf(id) - xOf(candidate))}
          gap={6}
          // An ignored request has no effect, so it fades.
          hue={term === 1 ? "gray" : "purple"}
          isDashed={term === 1}
        />
      ))}
      <Chip
        x={xOf(candidate)}
        y={top - 0.82 * size}
        text="Vote for me!"
        hue="purple"
        look="solid"
        size={text}
      />
      {SERVERS.map((id) => {
        const isRemoved = id === REMOVED;
        const mood = leader === null ? "worried" : "glad";
        const ownMood = id !== candidate ? "calm" : leader === null ? "angry" : "worried";
        const ownTerm = id === candidate ? 2 : isRemoved ? 1 : term;
        return (
          <At key={id} x={xOf(id)} y={top}>
            <Voter
              id={id}
              hue={id === crashed ? "gray" : hueOfList(isRemoved ? SERVERS : VOTERS)}
              size={size}
              expression={id === crashed ? "down" : isRemoved ? ownMood : mood}
              isRaised={leader === candidate && !isRemoved && id !== crashed}
            />
            {term === 1 && !isRemoved && id !== candidate && id !== crashed && (
              <Earmuffs size={size} />
            )}
            {isRemoved && (
              <Emblem name="luggage" x={0.55 * size} y={0.79 * size} size={0.45 * size} />
            )}
            <Text y={size + text} text={id === crashed ? "down" : `term ${ownTerm}`} size={text} />
          </At>
        );
      })}
      <At x={width - 0.55 * pitch} y={top}>
        <Person id="c1" y={size / 2} size={size} mood={leader === null ? "sad" : "happy"} />
        <Bubble
          y={-2}
          text={leader === null ? "I can’t\nbook!" : "Booked!"}
          hue={leader === null ? "bad" : "good"}
          size={text}
        />
        <Text y={size + text} text="c1" size={text} />
      </At>
      {/* Without a leader, the crown lies on the floor beside the last one. */}
      {leader === null ? (
        <At key="crown" x={xOf("n1") + pitch / 2} y={floor - 0.02 * size} rotate={25}>
          <Crown size={0.36 * size} />
        </At>
      ) : (
        <At key="crown" x={xOf(leader)} y={top - 0.11 * size}>
          <Crown size={0.46 * size} />
        </At>
      )}
      <Chip
        x={width / 2}
        y={(floor + 1.7 * text + desk) / 2}
        max={width - 30}
        text={news}
        hue={leader === null ? "bad" : "good"}
        size={text}
      />
      <Scenery y={desk} width={width} height={height - desk} rx={10} fill={SCENERY.paper} />
      <Text x={0.42 * width} y={height - row - 5} text="+" size={1.6 * text} />
      <Text x={width / 2} y={desk + text} text={promptFor(rule)} size={text} />
      {ACTIONS.map((action, i) => option(action, 0, i, { action }))}
      {CONDITIONS.map((condition, i) => option(condition, 1, i, { condition }))}
      <Cheer when={TRIALS.every(passes)} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, n1 leads n2 and n4, and n3 doesn’t know that it was removed. Build a rule that leaves a leader in both tests: n3 calls a vote, and n1 crashes.",
  Picture,
} satisfies Drawing<null>;
