/** A replica, drawn as a notice board with its copy of the plan. */
import { At, Chip, Crown, Explained, Head, Mark, Text, useEnvironment } from "../../kit/index.ts";
import { Board, Dish, EmptyPlate, Page } from "./Props.tsx";

export const SIGN = { width: 112, height: 92 };

const CLAIMANTS = { bob: "c2", carol: "c3" };

interface SignProps {
  readonly id: string;
  readonly isHidden: boolean;
  /** False if the picture shows what the replica is waiting for in another way. */
  readonly hasWarning: boolean;
  /** The board’s scale, if there’s room for the warning below it. The warning keeps its own size. */
  readonly roomyScale: number | undefined;
  /** Whether any claims on the van take the place of the plan. */
  readonly showsClaims: boolean;
  /** Whether food is part of the story, so that a board without any says so. */
  readonly showsFood: boolean;
  /** Whether the board has let its guest down, or brought everyone together. */
  readonly outcome: "bad" | "good" | undefined;
}

/** Draws the board around the origin. With `isHidden`, the learner can't know what's on it. */
export function Sign(props: SignProps) {
  const { id, isHidden, hasWarning, roomyScale, showsClaims, showsFood, outcome } = props;
  const { nodeOf, faceOf, isForChild, you } = useEnvironment();
  const node = nodeOf(id);
  if (!node) return null;
  const { cells, badge, caption, isLeader, severity } = node.view;
  const valueOf = (key: string) =>
    isHidden ? undefined : cells.find(({ column }) => column === key)?.text.slice(key.length + 1);
  const hasClaims = showsClaims && Object.keys(CLAIMANTS).some(valueOf);
  const food = !hasClaims && valueOf("y");
  // A long badge needs the room.
  const isCopy = you !== id && !isForChild && (badge?.text.length ?? 0) < 3;
  return (
    <g opacity={node.status === "crashed" ? 0.5 : 1}>
      <Board hue={outcome} />
      <Text
        y={-34}
        x={you === id && badge ? -5 : 0}
        text={you === id ? `${id} (you)` : isCopy ? `Copy ${id}` : id}
        size={isCopy ? 13 : 15}
        weight={800}
      />
      {faceOf(id) && <Head id={id} mood="happy" x={-42} y={-38} size={26} />}
      {isLeader && (
        <Explained
          as="Sequencer: the replica that numbers the operations"
          forChild="Crown: this one hands out the numbers"
        >
          <Crown x={-42} y={faceOf(id) ? -57 : -36} size={22} />
        </Explained>
      )}
      {badge && !isHidden && (
        <Explained
          as="Progress: this replica has applied everything up to this number"
          forChild="Number: how far this sign has gotten"
        >
          <Chip x={42} y={-36} text={badge.text} hue="ink" look="solid" size={13} />
        </Explained>
      )}
      {hasClaims && <Text y={-14} text="Wants the van?" size={13} hue="blue" />}
      {hasClaims ? (
        Object.entries(CLAIMANTS).map(([key, client], i) => {
          const value = valueOf(key) ?? "No";
          // The board's guest checks the other person's entry, so that No is the one that misleads.
          const isMisleading = outcome === "bad" && client !== id.replace("n", "c");
          return (
            <At key={key} x={50 * i - 25}>
              <Text y={4} text={client} size={13} />
              <Explained
                as={
                  value === "Yes" &&
                  "Claim: this person wants the van, as far as this replica knows"
                }
              >
                <Chip
                  y={24}
                  width={38}
                  text={value}
                  size={13}
                  {...(value === "Yes"
                    ? { hue: "blue", look: "solid" }
                    : isMisleading
                      ? { hue: "bad", look: "solid" }
                      : { look: "open" })}
                />
              </Explained>
            </At>
          );
        })
      ) : (
        <At x={25} y={9}>
          <Page day={valueOf("x") ?? "?"} />
        </At>
      )}
      {!hasClaims && (
        <At x={-24} y={8}>
          {food ? (
            <Dish food={food} />
          ) : showsFood && !isHidden ? (
            <EmptyPlate />
          ) : (
            <Text y={1} text={"Party\nday"} size={14} />
          )}
        </At>
      )}
      {hasWarning && severity === "warning" && caption && !isHidden && (
        <At
          y={roomyScale ? SIGN.height / 2 + 3 + 11 / roomyScale : hasClaims ? 53 : 49}
          scale={1 / (roomyScale ?? 1)}
        >
          <Chip text={caption} hue="warning" size={(roomyScale ?? 1) > 1.2 ? 15 : 13} />
        </At>
      )}
      {node.status === "crashed" && <Mark kind="cross" x={56} y={-46} />}
    </g>
  );
}
