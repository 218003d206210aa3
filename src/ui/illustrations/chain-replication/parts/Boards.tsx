/** This file draws the row of departure boards. */
import type { Board } from "../../../../protocols/chain-replication/airport.ts";
import { At, Chip, Explained, Mark, useEnvironment } from "../../kit/index.ts";
import { answeringAt } from "./answering.ts";
import { Display, Stopwatch } from "./Display.tsx";
import { MASTER, type SceneProps } from "./scene.ts";
import { stalenessOf } from "./staleness.ts";

/** Draws each server as a departure board, with its lease and its status. */
export function Boards({ scene }: SceneProps) {
  const { isCut, isForChild, you } = useEnvironment();
  const { deciding, boards, isCraq, isLab, directions, chain, row, hasStaff, isLarge } = scene;
  const { facts, board, xOf, elapsed, isLeaseEnding, last, hasFoundPlane } = scene;
  const hasNotes = hasStaff && !isLab && !isForChild && deciding === null;
  /** Returns whether a server still acts as the tail after the master has removed it. */
  const isOldTail = ({ id, role, isDown }: Board): boolean =>
    you === null && role === "tail" && !isDown && !chain.includes(id);
  const answering = answeringAt(facts, facts.now + elapsed);
  /** Returns whether an expired lease keeps an old tail from answering with a stale gate. */
  const isSilenced = (one: Board): boolean =>
    !isLab && isOldTail(one) && stalenessOf(one, facts) === "kept" && !answering.includes(one);
  const leakOf = ({ id }: Board) =>
    directions.find(({ from, isRight }) => from === id && !isRight)?.gate;
  return boards.map((one, i) => (
    <At key={one.id} x={xOf(one.id)} y={row.top}>
      {!isLab && hasStaff && i > 0 && boards[i - 1]!.id > one.id && chain.at(-1) === one.id && (
        <Chip
          y={-14}
          text={isLarge ? `${one.id} moved to the end` : "moved"}
          hue="blue"
          look="solid"
          size={13}
        />
      )}
      {/* Between two links to the master, this note would cover their scissors. The board already says “removed.” */}
      {hasNotes &&
        !one.isDown &&
        !chain.includes(one.id) &&
        !(isCut(MASTER, one.id) && (!isLarge || i < boards.length - 1)) && (
          <Chip
            y={-14}
            text={
              isSilenced(one)
                ? "stops answering"
                : isOldTail(one) && !one.lease && i === boards.length - 1
                  ? "thinks it’s still the tail"
                  : isLarge
                    ? "not in the chain"
                    : "left out"
            }
            hue={isSilenced(one) ? "good" : "warning"}
            look="solid"
            size={13}
          />
        )}
      {hasNotes &&
        !isCraq &&
        !isLab &&
        chain.includes(one.id) &&
        one.sent.some(({ gate }) => gate === leakOf(one)) && (
          <Chip
            y={-14}
            text={`said ${leakOf(one)}${isLarge ? ", from its Sent list" : ""}`}
            hue="bad"
            look="solid"
            size={13}
          />
        )}
      {hasNotes && !isCraq && hasFoundPlane && last?.from === one.id && chain.at(-1) === one.id && (
        <Chip
          y={-14}
          text={`said ${last.gate}${isLarge ? ": committed" : ""}`}
          hue="good"
          look="solid"
          size={13}
        />
      )}
      <Display
        board={isOldTail(one) ? { ...one, isReplaced: true } : one}
        width={board}
        height={row.height}
        // The lab's version numbers are too long to fit.
        isCraq={isCraq && !isLab}
        isCrowded={boards.length > 3}
        isHidden={deciding !== null && deciding !== one.id}
        leaked={leakOf(one)}
        staleness={deciding === null ? stalenessOf(one, facts) : null}
      >
        {one.lease && hasStaff && deciding === null && isLeaseEnding(one) && (
          <Explained as="Lease: temporary permission to answer reads">
            <Stopwatch
              countdown={one.lease}
              elapsed={elapsed}
              label="lease"
              over="no lease"
              size={isLarge ? 26 : 16}
            />
          </Explained>
        )}
      </Display>
      {isSilenced(one) && (
        <Mark
          kind="check"
          x={board / 2 - (isLarge ? 2 : 8)}
          // A short picture has no room above the board, where the mark would cover its name.
          y={hasStaff ? -4 : row.height - 13}
          size={isLarge ? 30 : 22}
        />
      )}
      {/* In a small picture, this badge would cover the scissors on the master's links. */}
      {isCraq && isLab && isLarge && !isForChild && !one.isDown && chain.includes(one.id) && (
        <Explained
          as={
            one.isDirty
              ? "Dirty: holds a gate change that has no ack yet"
              : "Clean: holds only acknowledged gate changes"
          }
        >
          <Chip
            x={5 - board / 2}
            y={-10}
            anchor="start"
            text={one.isDirty ? "dirty" : "clean"}
            hue={one.isDirty ? "orange" : "good"}
            look="solid"
            size={16}
          />
        </Explained>
      )}
    </At>
  ));
}
