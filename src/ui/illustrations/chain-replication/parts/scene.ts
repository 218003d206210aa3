/** This file works out what the parts of the airport picture share. */
import type { Airport } from "../../../../protocols/chain-replication/airport.ts";
import {
  useEnvironment,
  type Mood,
  type PictureProps,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { colorKeyOf } from "./gate-color.ts";
import { layoutOf } from "./layout.ts";

export const MASTER = "master";
/** A message that has come this far has as good as reached the learner's server. */
const ARRIVING = 0.7;
/** A server's next heartbeat is due this long after the master got its last one, in µs. */
const HEARTBEAT_DUE = 900_000;
/** A client starts to worry about a blocked request after this long, in µs. */
const LONG_WAIT = 600_000;

const shorten = (message: Traveler): Traveler => ({
  ...message,
  ...(message.value !== undefined && { value: colorKeyOf(message.value) }),
  label: message.label
    .replace(/^(write gate|gate =) /, "")
    .replace(/^read gate$/, "gate?")
    .replace(/^version (\d)/, "v$1"),
});

/** Returns the positions in the picture, and the facts and messages that the learner is allowed to see. */
export function useScene({
  facts,
  width,
  height,
  time,
  messages,
  deciding,
}: PictureProps<Airport>) {
  const { isCut, nodeOf, you } = useEnvironment();
  const { boards, plane, isCraq, isLab } = facts;
  // A server doesn't know where Bob went, or what a master that it can't reach has decided.
  const directions = deciding === null ? facts.directions : [];
  const isUninformed = deciding !== null && isCut(MASTER, deciding);
  const chain = isUninformed ? boards.map(({ id }) => id) : facts.chain;
  const { row, hall, elbow, floor, person, hasStaff } = layoutOf(width, height);
  const isLarge = height > 400;
  const board =
    (row.right - row.left) /
    (boards.length + (isLarge ? 0.62 : width > 500 ? 0.52 : 0.46) * (boards.length - 1));
  const slotOf = (id: string) => boards.findIndex((one) => one.id === id);
  const xOf = (id: string) =>
    row.left +
    board / 2 +
    (slotOf(id) * (row.right - row.left - board)) / Math.max(1, boards.length - 1);
  const [middle, bottom] = [row.top + row.height / 2, row.top + row.height];
  // Only the role-plays and the lab use the third gate.
  const gates = isLab || (hasStaff && you !== null) ? facts.gates : facts.gates.slice(0, 2);
  const pitch = (width - 6 - hall.left) / gates.length;
  const gateAt = (gate: string) => hall.left + (Math.max(0, gates.indexOf(gate)) + 0.5) * pitch;
  const [first, last] = [directions[0], directions.at(-1)];
  const standing = height - 0.5 * person - (hasStaff ? 17 : 3);
  const alice: Point = [0.8 * person, standing];
  const bob: Point = [
    last ? gateAt(last.gate) - (isLab ? 0.43 : 0.4) * pitch : hall.left - 0.7 * person,
    standing,
  ];
  const master: Point = [isLarge ? width / 2 : 92, 24];

  const known = messages
    .filter((one) => deciding === null || one.from === deciding || one.to === deciding)
    .filter(({ fate }) => deciding === null || fate !== "lost")
    .filter(({ fate }) => !isLab || fate === "flying")
    // A server can't see how far a write or an ack has traveled.
    .filter(
      ({ label, to, progress }) =>
        deciding === null ||
        !/^(gate =|ack)/.test(label) ||
        (to === deciding && progress > ARRIVING),
    )
    .map(shorten);
  const flying = known.filter(({ fate }) => fate === "flying");
  // What the servers told each other before Bob's latest question is no part of its answer.
  const asked = known.findLastIndex(({ from, fate }) => from === "c2" && fate === "arrived");
  // Once the plane has moved, the messages that led Bob to its old gate are out of date.
  const isOutdated = last?.isRight === true && last.gate !== plane;
  const recent = known.filter(
    ({ fate, label }, i) =>
      fate !== "arrived" || (i > asked && !(isOutdated && label.startsWith("v"))),
  );
  const inReach = boards.filter(({ id }) => !isCut("c2", id)).map(({ id }) => id);
  const isSilent = ({ id, isDown }: Airport["boards"][number]) => isDown || isCut(id, MASTER);
  const members = boards.filter(({ id }) => chain.includes(id));
  const elapsed = time - facts.now;
  const isMissed = ({ timeout }: Airport["boards"][number]) =>
    timeout !== null && timeout.span - timeout.left + elapsed * timeout.rate >= HEARTBEAT_DUE;
  // The master notices nothing until a heartbeat is missing, and it never removes its last server.
  const overdue = members.every(isSilent)
    ? undefined
    : members.find((one) => isSilent(one) && isMissed(one));
  const isLeaseEnding = (one: Airport["boards"][number]) =>
    isSilent(one) || (isLab && (nodeOf(MASTER)?.status !== "up" || isCut(MASTER, one.id)));
  /** Keeps a client from smiling about an earlier answer while they wait. The lab uses the canvas's moods. */
  const moodWhileWaiting = (id: string): Mood | undefined => {
    const since = nodeOf(id)?.waitingSince?.[0];
    if (isLab || since === undefined) return undefined;
    const isBlocked = members.some(isSilent) && time - since > LONG_WAIT;
    return deciding === null && (nodeOf(id)?.overdue || isBlocked) ? "worried" : "neutral";
  };

  /** Whether Bob is at his plane, and no answer has misled him. */
  const hasFoundPlane =
    !isLab &&
    last?.gate === plane &&
    !nodeOf("c2")?.waitingSince &&
    directions.every(({ isRight }) => isRight);
  const hasAliceGivenUp =
    !isLab &&
    !nodeOf("c1")?.waitingSince &&
    (nodeOf("c1")?.outcomes?.recent.at(-1) ?? "served") !== "served";
  /** Whether the picture has room for longer labels. */
  const isRoomy = isLarge && !isLab;
  const hasPartition =
    hasStaff &&
    !isLab &&
    deciding === null &&
    boards.length > 1 &&
    inReach.length === 1 &&
    inReach[0] === boards.at(-1)!.id &&
    isCut(MASTER, boards.at(-1)!.id);
  return {
    facts,
    width,
    height,
    deciding,
    boards,
    plane,
    isCraq,
    isLab,
    directions,
    isUninformed,
    chain,
    row,
    hall,
    elbow,
    floor,
    person,
    hasStaff,
    isLarge,
    board,
    xOf,
    middle,
    bottom,
    gates,
    pitch,
    gateAt,
    first,
    last,
    standing,
    alice,
    bob,
    master,
    known,
    flying,
    isOutdated,
    recent,
    inReach,
    isSilent,
    members,
    elapsed,
    overdue,
    isLeaseEnding,
    moodWhileWaiting,
    hasFoundPlane,
    hasAliceGivenUp,
    isRoomy,
    hasPartition,
  };
}

export interface SceneProps {
  readonly scene: ReturnType<typeof useScene>;
}
