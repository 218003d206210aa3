/** A puzzle in which the learner copies a new leader's no-op to just enough servers to stop the old leader's change. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  Crown,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { electionAfter, hasChange, ORIGINAL, SERVERS } from "./parts/comeback.ts";
import { hueOfList, List } from "./parts/List.tsx";
import { Voter } from "./parts/Voter.tsx";

const WIDE = { header: 72, top: 136, size: 90, text: 18, list: 106 };
const NARROW = { header: 50, top: 100, size: 52, text: 13, list: 60 };
const LEADER = "n1";

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [holders, setHolders] = useState([LEADER]);
  const [isCalled, setCalled] = useState(false);
  const isWide = width > 500;
  const { header, top, size, text, list } = isWide ? WIDE : NARROW;
  const { candidate, voters, isWon, isSolved, news } = electionAfter(holders);
  const xOf = (id: string) => ((SERVERS.indexOf(id) + 0.5) * width) / SERVERS.length;
  const floor = top + size - 12;
  const isLost = isCalled && isWon;
  function toggle(id: string): void {
    setHolders(holders.includes(id) ? holders.filter((one) => one !== id) : [...holders, id]);
    setCalled(false);
  }
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={6} fill={SCENERY.sand} />
      <ExampleTag x={width - 6} y={26} anchor="end" size={13} />
      <At x={0.22 * width} y={header / 2 + 4}>
        <Person id="c1" size={header - 4} mood={isCalled ? (isWon ? "sad" : "happy") : "worried"} />
        <Bubble
          x={0.5 * header}
          y={-4}
          side="right"
          text={isCalled ? (isWon ? "Rome again?!" : "See you in Oslo!") : "Is it safe yet?"}
          hue={isCalled ? (isWon ? "bad" : "good") : "ink"}
          size={text}
        />
      </At>
      {SERVERS.map((id) => {
        const [hasNoOp, isChanged] = [holders.includes(id), hasChange(id, holders)];
        const own = isChanged ? SERVERS : ORIGINAL;
        const isVoting = isCalled && voters.includes(id);
        const isRival = isCalled && id === candidate;
        return (
          <At key={id} x={xOf(id)} y={top}>
            <Voter
              id={id}
              hue={hueOfList(own)}
              size={size}
              expression={isRival ? (isWon ? "angry" : "worried") : hasNoOp ? "glad" : "calm"}
              isRaised={isVoting}
            />
            {isCalled && hasNoOp && (
              <Bubble y={id === LEADER && !isWon ? -0.26 * size : -4} text="No!" size={text} />
            )}
            <At y={size + 1.1 * text}>
              <List voters={own} width={list} isCommitted={!isChanged} />
            </At>
            {(hasNoOp || isChanged) && (
              <Chip
                y={size + 2.9 * text}
                text={hasNoOp ? "no-op" : "add n5"}
                hue={hasNoOp ? "gray" : hueOfList(SERVERS)}
                look={hasNoOp && !isWon ? "solid" : "open"}
                size={isWide ? 16 : 13}
              />
            )}
            <Text
              y={size + 4.5 * text}
              text={`${isWide ? "last: " : ""}term ${hasNoOp ? 2 : 1}`}
              size={text}
            />
            {id !== LEADER && ORIGINAL.includes(id) && (
              <At y={size + 5.4 * text + 20}>
                <Button
                  label={`${hasNoOp ? "Take back" : "Send"} ${nameOf(id)}’s no-op`}
                  width={width / SERVERS.length - 10}
                  height={38}
                  onPress={() => toggle(id)}
                >
                  <Text text={hasNoOp ? "Undo" : isWide ? "Send no-op" : "Send"} size={text} />
                </Button>
              </At>
            )}
          </At>
        );
      })}
      <At x={xOf(isLost ? candidate : LEADER)} y={top - 0.11 * size}>
        <Crown size={0.46 * size} />
      </At>
      <At x={width / 2} y={height - 34}>
        {isCalled ? (
          <Chip
            max={width - 40}
            text={news}
            hue={isWon ? "bad" : isSolved ? "good" : "warning"}
            size={text + 1}
          />
        ) : (
          <Button
            label="Call an election"
            width={12 * text}
            height={44}
            onPress={() => setCalled(true)}
          >
            <Text text="Call an election" size={text} />
          </Button>
        )}
      </At>
      <Cheer when={isCalled && isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, n1 has a no-op from term 2. Only n4 and n5 have the entry from term 1 that adds n5. Send the no-op to as few servers as you can, so that neither can win three votes.",
  Picture,
} satisfies Drawing<null>;
