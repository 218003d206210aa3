/** Draws a candidate's log beside a voter's, with the two questions that decide the vote. */
import type { Cluster, Server } from "../../../lessons/raft-election/pictures.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  hueOf,
  Machine,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Eyes } from "./parts/Eyes.tsx";

/** The picture's height before scaling. */
const HEIGHT = 330;
const QUESTIONS = [
  { text: "Which ends in a later term?", field: "term", unit: "term" },
  { text: "Then which is longer?", field: "index", unit: "length" },
] as const;

const LANDMARKS: Readonly<Record<string, string>> = {
  Rome: "classical-building",
  Oslo: "snow-capped-mountain",
};
const ENTRY = { width: 112, height: 36 };

const yOfEntry = (row: number): number => 112 + (ENTRY.height + 4) * row;

/** Draws a log entry. Only the last one shows its term, because voters compare only that one. */
function Entry({ city, term, isLast }: Server["log"][number] & { readonly isLast: boolean }) {
  const landmark = city && LANDMARKS[city];
  return (
    <>
      <Panel
        x={-ENTRY.width / 2}
        y={-ENTRY.height / 2}
        {...ENTRY}
        hue={city === null ? "gray" : hueOf(city)}
      />
      {landmark && <Emblem name={landmark} x={-32} size={30} />}
      <Text
        x={landmark ? 16 : 0}
        text={`${city ?? "start"}${isLast ? `\nterm ${term}` : ""}`}
        hue={isLast ? undefined : "gray"}
        size={13}
      />
    </>
  );
}

/** Draws the booking that the candidate lacks, and Alice's reaction. */
function Missing({ city, x, y, isSafe }: { city: string; x: number; y: number; isSafe: boolean }) {
  return (
    <>
      <Chip
        x={x}
        y={y}
        width={ENTRY.width}
        text={`no ${city}!`}
        hue="warning"
        look="open"
        size={18}
      />
      <Person id="c1" y={180} size={70} mood={isSafe ? "happy" : "worried"} />
      <Bubble
        y={142}
        text={isSafe ? `Phew! ${city}\nis safe.` : `Don’t lose\nmy ${city} show!`}
        hue={isSafe ? "good" : undefined}
        size={14}
      />
    </>
  );
}

/** A follower that voted for itself was a candidate earlier in this term. */
const hasLost = ({ id, role, vote }: Server): boolean => role === "follower" && vote === id;

function Contender(server: Server) {
  const { id, role, log } = server;
  const status = hasLost(server) ? "ran and lost" : role;
  return (
    <>
      <Machine id={id} y={56} width={112} height={64} isLeader={role === "leader"}>
        <Text text={status} size={15} />
      </Machine>
      <Eyes y={36} isWide gaze={0} mood={hasLost(server) ? "worried" : "calm"} />
      {log.slice(-3).map((entry, i) => (
        <At key={entry.index} y={yOfEntry(i)}>
          <Entry {...entry} isLast={entry === log.at(-1)} />
        </At>
      ))}
    </>
  );
}

function Picture({ facts: { servers }, width, height, messages }: PictureProps<Cluster>) {
  const [, candidate, voter] = servers;
  if (!candidate || !voter) return null;
  const [pair, reach] = [[candidate.id, voter.id], width > 500 ? 165 : 124];
  const missed = voter.log.slice(0, 3)[candidate.log.length]?.city;
  const mail = messages.filter(
    ({ from, to, fate }) => fate !== "lost" && pair.includes(from) && pair.includes(to),
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <g transform={`translate(${width / 2} 0) scale(${height / HEIGHT})`}>
        {[candidate, voter].map((server, i) => {
          const x = reach * (2 * i - 1);
          const end = x - 62 * Math.sign(x);
          const sent = mail.filter(({ from }) => from === server.id);
          const message = sent.findLast(({ label }) => label === "vote for me?") ?? sent.at(-1);
          const hue = message?.label.startsWith("no") ? "ink" : "blue";
          return (
            <g key={server.id}>
              <At x={x}>
                <Contender {...server} />
              </At>
              {message && (
                <At y={40 + 34 * i}>
                  <Text y={-15} text={message.label} hue={hue} size={15} />
                  <Arrow from={[end, 0]} to={[-end, 0]} progress={message.progress} hue={hue} />
                </At>
              )}
            </g>
          );
        })}
        {missed && (
          <Missing
            city={missed}
            x={-reach}
            y={yOfEntry(candidate.log.length)}
            isSafe={hasLost(candidate)}
          />
        )}
        {QUESTIONS.map(({ text, field, unit }, i) => {
          const [left = 0, right = 0] = [candidate, voter].map(({ log }) => log.at(-1)?.[field]);
          return (
            <At key={field} y={246 + 53 * i}>
              <Panel
                x={-reach - 56}
                y={-24}
                width={2 * reach + 112}
                height={48}
                hue={left === right ? "gray" : "orange"}
              />
              <Text x={-reach} text={`${unit} ${left}`} size={18} />
              <Text x={reach} text={`${unit} ${right}`} size={18} />
              <Text y={-10} text={text} weight={500} />
              <Text
                y={10}
                text={left === right ? "a tie" : `${(left < right ? voter : candidate).id}’s log`}
                size={16}
              />
            </At>
          );
        })}
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.servers
      .slice(1, 3)
      .map(
        ({ id, role, term, log }) =>
          `${id} (${role}, term ${term}) has a log that ends with entry ${log.at(-1)?.index ?? 0}, from term ${log.at(-1)?.term ?? 0}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Cluster>;
