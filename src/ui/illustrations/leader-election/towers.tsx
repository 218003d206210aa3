/** The bully algorithm: servers lined up by rank, with the network under the floor and the stakes above. */
import type { Towers } from "../../../protocols/leader-election/pictures.ts";
import {
  At,
  Crown,
  EDGE,
  SCENERY,
  Scenery,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cables } from "./parts/Cables.tsx";
import { Grumble } from "./parts/Grumble.tsx";
import {
  describeMembers,
  headroomOf,
  isElecting,
  isOutdated,
  leadersOf,
  viewerOf,
} from "./parts/members.ts";
import { Payments } from "./parts/Payments.tsx";
import { Stakes } from "./parts/Stakes.tsx";
import { Cost } from "./parts/Tallies.tsx";
import { Tower } from "./parts/Tower.tsx";
import { backedLeadersOf, Votes } from "./parts/Votes.tsx";

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Towers>) {
  const { isCut, you, isForChild, actionOn } = useEnvironment();
  const { members, focus, rent } = facts;
  const isWide = width > 500;
  const floor = isWide ? 292 : 214;
  const [base, shelf] = isWide ? [54, 26] : [50, 17];
  const pitch = width / members.length;
  const xOf = (index: number) => (index + 0.5) * pitch;
  const ids = members.map(({ id }) => id);
  /** The number of towers on the left of a partition, or -1 if there is none. */
  const split = ids.findIndex(
    (_, i) => i > 0 && ids.slice(0, i).every((a) => ids.slice(i).every((b) => isCut(a, b))),
  );
  const viewer = viewerOf(members, you, deciding, facts.isDeadlocked);
  const offersCrown = ids.some((label) => actionOn({ type: "choice", label }));
  // An announcement in flight can still bring its sender more votes.
  const isAnnouncing = messages.some(
    ({ fate, label }) => fate === "flying" && label.endsWith("leads"),
  );
  const seen = messages.filter(
    ({ from, to }) => you === null || to === you || (from === you && deciding === null),
  );
  const payers = focus === "votes" ? backedLeadersOf(members, isCut) : leadersOf(members);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.wall }}
      />
      <rect
        y={floor}
        width={width}
        height={7}
        style={{ fill: isForChild ? SCENERY.hill : SCENERY.metal }}
      />
      {split > 0 && (
        <At x={split * pitch}>
          {Array.from({ length: 12 }, (_, i) => {
            const brick = (height - floor + 2 * base) / 12;
            const top = height - (i + 1) * brick;
            // On a phone, the wall has to squeeze between two towers.
            const thickness = isWide ? 18 : top < floor ? 5 : 13;
            return (
              <rect
                key={i}
                x={-thickness / 2}
                y={top}
                width={thickness}
                height={brick}
                strokeWidth={1.2}
                style={{ fill: tint("bad", 0.55), stroke: EDGE }}
              />
            );
          })}
        </At>
      )}
      {focus === "votes" ? (
        <At y={floor}>
          <Votes members={members} xOf={xOf} depth={height - floor} size={isWide ? 21 : 13} />
        </At>
      ) : (
        <Cables
          split={split}
          ids={ids}
          messages={seen.filter((message) => !isOutdated(message, members))}
          slow={facts.slow}
          xOf={xOf}
          floor={floor + 7}
          depth={height - floor - 28}
          size={isWide ? 15 : 13}
        />
      )}
      {focus !== "cost" && deciding === null && !isForChild && (
        <Payments
          payers={payers}
          rent={rent}
          isElecting={isElecting(members)}
          crownOf={({ id, rank }) => [
            xOf(ids.indexOf(id)) - (isWide ? 28 : 17),
            floor - base - rank * shelf - (1.24 - headroomOf(rank)) * (isWide ? 50 : 30),
          ]}
          isWide={isWide}
        />
      )}
      {members.map((member, i) => (
        <At key={member.id} x={xOf(i)} y={floor}>
          <Tower
            member={member}
            width={isWide ? 92 : 55}
            height={base + member.rank * shelf}
            time={time}
            isHidden={viewer !== null && viewer !== member.id}
          />
          {/* A crashed leader's crown lies beside it for as long as the job is vacant and someone still follows it. */}
          {viewer === null &&
            member.state === "down" &&
            leadersOf(members).length === 0 &&
            members.some(({ leader }) => leader === member.id) && (
              <At
                x={isWide ? -43 : -25}
                y={-base - member.rank * shelf - (isWide ? 11 : 7)}
                rotate={-30}
              >
                <Crown size={isWide ? 32 : 19} />
              </At>
            )}
          {viewer === null && leadersOf(members).length === 1 && (
            <At y={-base - member.rank * shelf}>
              <Grumble member={member} setback={facts.setbacks[member.id]} isWide={isWide} />
            </At>
          )}
        </At>
      ))}
      <At x={isWide ? 16 : 8} y={isWide ? 8 : 4}>
        {focus !== "cost" && !offersCrown && (
          <Stakes
            leaders={payers}
            rent={rent}
            isBrief={!isWide}
            isHigh
            isElecting={isElecting(members)}
            shortfall={isForChild ? null : facts.shortfall}
            failure={facts.isLate && !isForChild ? "Paid late: $50 fee!" : null}
            isStuck={
              facts.isDeadlocked ||
              (focus === "votes" && !isAnnouncing && leadersOf(members).length > 1)
            }
            isHidden={deciding !== null}
          />
        )}
        {focus === "cost" && <Cost facts={facts} isWide={isWide} />}
      </At>
      {offersCrown && (
        <At x={isWide ? 72 : 44} y={isWide ? 56 : 42} scale={isWide ? 1.3 : 1}>
          <Token choices={ids} x={-30} y={-22} width={60} height={44}>
            <Crown size={42} />
          </Token>
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    describeMembers(facts.members.filter(({ id }) => deciding === null || id === deciding)),
  Picture,
} satisfies Drawing<Towers>;
