/** Opens up the last server to show its memory and its disk, below the two candidates that want its vote. */
import type { Cluster, Server } from "../../../lessons/raft-election/pictures.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  EDGE,
  Machine,
  SCENERY,
  Text,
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

function Picture({ facts: { servers }, width, height, messages }: PictureProps<Cluster>) {
  const voter = servers.at(-1)!;
  const candidates = servers.filter(({ id, vote }) => id === vote && id !== voter.id).slice(0, 2);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      <g transform={`translate(${width / 2} 0) scale(${height / HEIGHT})`}>
        {candidates.map(({ id }, i) => {
          const [side, hue] = [2 * i - 1, hueOfCampaign(id)];
          const ends: [Point, Point] = [
            [0.2 * width * side + 14 * side, 78],
            [70 * side, 184],
          ];
          const message = messages.findLast(
            ({ from, to, fate }) =>
              fate === "flying" && [from, to].includes(id) && [from, to].includes(voter.id),
          );
          const [from, to] = message?.to === id ? [ends[1], ends[0]] : ends;
          const [x, y] = along(from, to, 0.15 + 0.55 * (message?.progress ?? 0));
          const backers = servers
            .filter((server) => server !== voter && server.vote === id)
            .map((server) => server.id);
          return (
            <g key={id}>
              <Machine id={id} x={ends[0][0]} y={46} width={150} height={58} hue={hue}>
                <Text text={`votes: ${backers.join(", ")}`} />
              </Machine>
              {message && <Arrow from={from} to={to} hue={hue} />}
              {message && (
                <Chip
                  x={x}
                  y={y}
                  text={message.to === id ? `${voter.id} votes for ${id}` : "vote for me?"}
                  hue={hue}
                  look="solid"
                />
              )}
            </g>
          );
        })}
        <Machine id={voter.id} y={255} width={310} height={134} />
        <At x={-72} y={266}>
          <Memory {...voter} />
        </At>
        <At x={76} y={266}>
          <Disk {...voter} />
        </At>
      </g>
    </>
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
