/** Opens up the last server to show its memory and its disk, below the two candidates that want its vote. */
import type { Cluster, Server } from "../../../lessons/raft-election/pictures.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Explained,
  Head,
  Machine,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { hueOfCampaign } from "./parts/campaign.ts";

/** The picture's height before scaling. */
const HEIGHT = 330;

const voteText = (vote: string | null): string => (vote === null ? "no vote" : `voted ${vote}`);

function Memory({ role, term, vote }: Server) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.grass }}>
        {!isForChild && (
          <path
            d="M-60 -30 v64 M60 -30 v64"
            strokeWidth={14}
            strokeLinecap="butt"
            strokeDasharray="4 7"
          />
        )}
        <rect x={-60} y={-42} width={120} height={84} rx={isForChild ? 42 : 4} />
      </g>
      <Text y={-27} text={isForChild ? "head" : "memory"} weight={500} />
      {role === "down" ? (
        <Chip y={8} text={isForChild ? "forgot!" : "wiped!"} hue="bad" look="solid" size={20} />
      ) : (
        <Text y={10} text={`term ${term}\n${voteText(vote)}`} size={17} />
      )}
    </>
  );
}

function Disk({ term, savedVote }: Server) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: isForChild ? SCENERY.paper : SCENERY.metal }}>
        <path
          d={
            isForChild
              ? "M-60 -42 h120 v84 h-120 Z M-50 -42 v84"
              : "M-60 -29 v60 a60 14 0 0 0 120 0 v-60"
          }
        />
        {!isForChild && <ellipse cy={-29} rx={60} ry={14} />}
      </g>
      <Text y={-29} text={isForChild ? "notebook" : "disk"} weight={500} />
      <Text y={12} text={`term ${term}\n${voteText(savedVote)}`} size={17} />
    </>
  );
}

const PENNANTS = [SCENERY.velvet, SCENERY.sun, SCENERY.water];

/** Draws the election hall's wall, floor, and bunting around x = 0. */
function Backdrop({ half }: { readonly half: number }) {
  const side = half / 9;
  return (
    <>
      <Scenery x={-half} width={2 * half} height={HEIGHT} rx={9} fill={SCENERY.wall} />
      <Scenery
        x={-half}
        y={284}
        width={2 * half}
        height={HEIGHT - 284}
        rx={9}
        fill={SCENERY.wood}
      />
      {Array.from({ length: 18 }, (_, i) => (
        <path
          key={i}
          d={`M${i * side - half} 3 h${side} l${-side / 2} 17 Z`}
          style={{ fill: PENNANTS[i % PENNANTS.length], stroke: SCENERY.wood }}
        />
      ))}
    </>
  );
}

/** Draws a slip for each vote that a candidate needs, with the names of the servers that have cast theirs. */
function Slips({
  backers,
  needed,
}: {
  readonly backers: readonly string[];
  readonly needed: number;
}) {
  const { isForChild } = useEnvironment();
  return Array.from({ length: needed }, (_, i) => {
    const backer = backers[i];
    return (
      <At key={backer ?? i} x={35 * (i - (needed - 1) / 2)} rotate={backer ? 8 * i - 5 : 0}>
        <Explained
          as={!backer && "Empty slot: a vote that this candidate still needs"}
          forChild={!backer && "Empty spot: a vote that’s still missing"}
        >
          <rect
            x={-14}
            y={-15}
            width={28}
            height={30}
            rx={3}
            strokeWidth={1.5}
            style={
              backer
                ? { fill: SURFACE, stroke: EDGE }
                : { fill: "none", stroke: color("gray"), strokeDasharray: "4 4" }
            }
          />
        </Explained>
        {backer && (isForChild ? <Head id={backer} size={21} /> : <Text text={backer} size={17} />)}
      </At>
    );
  });
}

/** Draws the voter's power cord, which lies on the floor while the voter is down. */
function Cord({ isOut }: { readonly isOut: boolean }) {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: SURFACE }}>
      <rect x={206} y={214} width={34} height={42} rx={6} />
      <path d="M218 229 v10 M228 229 v10" strokeWidth={3} />
      <path
        d={
          isOut
            ? "M155 296 C176 296 172 312 198 310 M218 305 h10 M218 315 h10"
            : "M155 296 C196 316 223 304 223 244"
        }
        strokeWidth={4}
        style={{ fill: "none" }}
      />
      <rect
        x={isOut ? 196 : 212}
        y={isOut ? 299 : 224}
        width={22}
        height={22}
        rx={6}
        style={{ fill: SCENERY.sun }}
      />
    </g>
  );
}

function Picture({ facts: { servers }, width, height, messages }: PictureProps<Cluster>) {
  const { isForChild } = useEnvironment();
  const voter = servers.at(-1)!;
  const candidates = servers.filter(({ id, vote }) => id === vote && id !== voter.id).slice(0, 2);
  const flying = messages.filter(({ fate }) => fate === "flying");
  const [isWide, isDown] = [width > 500, voter.role === "down"];
  const hasForgotten =
    !isDown && voter.vote === null && flying.some(({ from }) => from === voter.id);
  const remark = hasForgotten
    ? "Me? I haven’t\nvoted yet!"
    : voter.vote === null
      ? "Who wants\nmy vote?"
      : `I vote for ${voter.vote}!`;
  return (
    <g transform={`translate(${width / 2} 0) scale(${height / HEIGHT})`}>
      <Backdrop half={(HEIGHT * width) / height / 2} />
      {candidates.map(({ id }, i) => {
        const [side, hue] = [2 * i - 1, hueOfCampaign(id)];
        const ends: [Point, Point] = [
          [(isWide ? 160 : 106) * side, 104],
          [(isWide ? 116 : 124) * side, 186],
        ];
        const message = flying.findLast(
          ({ from, to }) => [from, to].includes(id) && [from, to].includes(voter.id),
        );
        const [from, to] = message?.to === id ? [ends[1], ends[0]] : ends;
        const [x, y] = along(from, to, 0.2 + 0.45 * (message?.progress ?? 0));
        const backers = servers
          .filter((server) => server !== voter && server.vote === id)
          .map((server) => server.id);
        return (
          <g key={id}>
            <At x={ends[0][0]} y={58}>
              <path
                d="M-66 34 h132 l-8 9 h-116 Z"
                strokeWidth={1.5}
                style={{ fill: tint(hue, 0.6), stroke: EDGE }}
              />
              <Machine id={id} width={118} height={68} hue={hue}>
                <Slips backers={backers} needed={Math.floor(servers.length / 2) + 1} />
              </Machine>
            </At>
            {message && <Arrow from={from} to={to} hue={hue} />}
            {message && (
              <Chip
                x={x}
                y={y}
                text={
                  message.to !== id
                    ? "vote for me?"
                    : isForChild
                      ? `vote for ${id}`
                      : `${voter.id} votes for ${id}`
                }
                hue={hue}
                look="solid"
                size={isWide ? 15 : 13}
              />
            )}
          </g>
        );
      })}
      {isWide && !isForChild && (
        <>
          <Cord isOut={isDown} />
          <Person
            id="c1"
            x={-212}
            y={288}
            size={62}
            mood={isDown || hasForgotten ? "worried" : "neutral"}
          />
          <Bubble
            x={-212}
            y={250}
            text={hasForgotten ? "Uh-oh." : "Just one\nleader,\nplease!"}
            size={14}
          />
        </>
      )}
      <Machine id={voter.id} y={255} width={310} height={134} />
      <At x={-72} y={266}>
        <Memory {...voter} />
      </At>
      <At x={76} y={266}>
        <Disk {...voter} />
      </At>
      {!isDown && <Bubble y={184} text={remark} size={isWide ? 17 : 14} />}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts }) {
    const { id, role, vote, savedVote } = facts.servers.at(-1)!;
    return `${id}’s memory: ${role === "down" ? "wiped" : voteText(vote)}. Its disk: ${voteText(savedVote)}.`;
  },
  Picture,
} satisfies Drawing<Cluster>;
