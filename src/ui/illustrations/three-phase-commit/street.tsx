/** The street from the two-phase commit lesson, with this protocol’s states and backups. */
import type { Street } from "../../../protocols/two-phase-commit/street.ts";
import {
  Bubble,
  Chip,
  Handle,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { layoutOf } from "../two-phase-commit/parts/layout.ts";
import { streetDrawing } from "../two-phase-commit/parts/street-drawing.tsx";
import { isBlocked, isCommitHidden, isOutnumbered } from "./parts/blocked.ts";
import { Letdown } from "./parts/Letdown.tsx";
import { SameView } from "./parts/SameView.tsx";

const isConfirmation = ({ label }: Traveler): boolean => label === "done";

/** Returns the backup that has reached a decision under the majority rule, if there is one. */
const deciderIn = ({ needsMajority, shops }: Street) =>
  shops.find(({ isBackup, lock }) => needsMajority && isBackup && lock === null);

/** Returns whether a majority's abort has reached every shop. */
const isAgreed = (facts: Street): boolean =>
  !facts.isLab &&
  deciderIn(facts) !== undefined &&
  facts.shops.every(({ state }) => state === "aborted");

/** Returns the messages that explain the outcome. */
function messagesOf({ facts, messages, width }: PictureProps<Street>): readonly Traveler[] {
  if (facts.isLab) return messages;
  const decider = deciderIn(facts);
  const kept = messages
    // Once a majority has decided, the other nodes only repeat its backup’s decision.
    .filter(
      ({ from, label }) => !decider || from === decider.id || !["commit", "abort"].includes(label),
    )
    // The last acknowledgments would distract from the decision.
    .filter(({ label }) => !decider || label !== "ack")
    // The sign about the agreement takes the place of the messages to the coordinator.
    .filter(({ to }) => to !== "tm" || !isAgreed(facts))
    // A green confirmation would make the crash look like a success.
    .filter(({ to }) => to !== "c1" || !isCommitHidden(facts))
    // An old vote would look like a reply to the pre-commit.
    .filter(({ label }) => label !== "yes" || !facts.log.includes("pre-commit"))
    // A phone has room for one label, which belongs on the pre-commit that arrives.
    .filter(({ fate, label }) => width > 500 || fate !== "lost" || label !== "pre-commit")
    // A booking can abort even though every shop said yes.
    .map((one) =>
      one.to === "c1" && one.label === "refused" ? { ...one, label: "canceled" } : one,
    );
  // The coordinator's side of a split decision stays visible only if it has the last message.
  return facts.shops.some(({ isMissing, isBackup }) => isMissing || isBackup)
    ? kept.toSorted((a, b) => Number(isConfirmation(a)) - Number(isConfirmation(b)))
    : kept;
}

function Picture(props: PictureProps<Street>) {
  const { shops, isLab, isDown, wantsCommit, marksView } = props.facts;
  const layout = layoutOf(props.width, props.height);
  const { client, person, columns, top, shopHeight, isFull, isNarrow } = layout;
  const { isChallenge, isForChild, nodeOf, you, isCutEitherWay } = useEnvironment();
  // In final-challenge.md, option n of the second question cuts off the n shops on the right.
  const crackAt = (count: number): Point => [
    Math.max(18, Math.min(props.width - 18, props.width * (1 - count / shops.length))),
    // On a phone, the messages need the room above the shops.
    top + (isNarrow ? 42 : -22),
  ];
  const band = shops[2];
  const isSolo =
    !isLab &&
    isFull &&
    isDown &&
    band?.isBackup &&
    band.state === "committed" &&
    shops.every((shop) => shop.isDown === (shop !== band));
  const survivors = shops.filter((shop) => !shop.isDown);
  const isOn = survivors.every(({ state }) => state === "committed");
  // A sign shows that finishing without the coordinator is a success, whichever way the decision went.
  const isUnblocked =
    !isLab &&
    isDown &&
    props.deciding === null &&
    survivors.length > 1 &&
    survivors.some(({ isBackup }) => isBackup) &&
    shops.every(({ isMissing }) => !isMissing) &&
    (isOn || survivors.every(({ state }) => state === "aborted"));
  const isUnited = isFull && props.deciding === null && isAgreed(props.facts);
  const isOff = wantsCommit && survivors.some(({ state }) => state === "aborted");
  const isShort = isNarrow || !isFull;
  const relief = isForChild
    ? "Not stuck!"
    : isShort
      ? "Not blocked"
      : `Not blocked: the survivors ${isOn ? "commit" : "unlock"}`;
  const unity = isForChild
    ? "Everyone agrees!"
    : isNarrow
      ? "No split"
      : "No split: all three shops agree";
  const isStuck = props.deciding === null && isBlocked(props.facts, props.messages);
  // On a phone's strip, Alice's complaint needs the room.
  const isJammed = isStuck && !marksView && !isForChild && !isChallenge && (isFull || !isNarrow);
  const jam = isShort ? "Blocked" : "Blocked: Monday stays locked";
  const sign = isFull
    ? { x: props.width / 2, y: top - (isNarrow ? 42 : 58), size: isNarrow ? 13 : 18 }
    : { x: isNarrow ? 135 : 184, y: isNarrow ? 28 : 20, size: isNarrow ? 15 : 18 };
  const facts = {
    ...props.facts,
    shops: shops.map((shop) => ({
      ...shop,
      isBlocked:
        (isStuck && !shop.isDown) ||
        // The label would answer the question of a learner who plays a shop.
        (you === null && isOutnumbered(shop, props.facts, isCutEitherWay)),
      isStranded: isCommitHidden(props.facts) && !shop.isDown,
    })),
    // Once a majority has decided, its backup's notes only repeat what the shops show.
    tally: !isLab && deciderIn(props.facts) ? null : props.facts.tally,
  };
  const messages = isSolo || isJammed ? [] : messagesOf(props);
  // Grandma fits only if the hall's wires are gone and the bakery's message has moved the guests aside.
  const hasRoom =
    isFull &&
    isCutEitherWay("p1", "p3") &&
    messages.some(({ from, to }) => from === "p2" && to === "p3");
  const isLetDown =
    hasRoom &&
    !isLab &&
    !isForChild &&
    you === null &&
    shops.every(({ isMissing }, i) => isMissing === i > 0);
  const alice = nodeOf("c1");
  const isAboutToAsk = isFull && !isLab && !isChallenge && !alice?.waitingSince && !alice?.outcomes;
  return (
    <>
      <streetDrawing.Picture {...props} facts={facts} messages={messages} />
      {isAboutToAsk && (
        <Bubble
          x={client[0]}
          y={client[1] - person / 2 - 1}
          shift={isNarrow ? 32 : 16}
          text={"All three,\nor nothing!"}
          size={isNarrow ? 13 : 16}
        />
      )}
      {(isOff || isJammed || isUnblocked || isUnited) && (
        <Chip
          {...sign}
          text={isOff ? "The party is off" : isJammed ? jam : isUnblocked ? relief : unity}
          hue={isOff || isJammed ? "bad" : "good"}
          look="solid"
        />
      )}
      {isLetDown && <Letdown width={props.width} height={props.height} />}
      {marksView && isStuck && !isFull && <SameView layout={layout} />}
      <Handle setting="crack" at={crackAt} isBare />
      {isSolo && (
        <Bubble
          x={columns[2]!}
          y={top + shopHeight + 6}
          side="below"
          text={isNarrow ? "Drum solo!" : "Finally, a drum solo!"}
          size={isNarrow ? 13 : 18}
        />
      )}
    </>
  );
}

export default { ...streetDrawing, Picture } satisfies Drawing<Street>;
