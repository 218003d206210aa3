/** What a server stores is written under its feet. */
import type { Assembly, Member } from "../../../../lessons/raft-membership/illustrations.ts";
import { At, Chip, Explained, hueOf, Text, useEnvironment } from "../../kit/index.ts";
import { hueOfList, List } from "./List.tsx";
import { hasLostShow, isJoining } from "./reactions.ts";

/** What a picture shows under a server's list: nothing, its latest booking, or its log from an index on. */
export type Detail = "none" | "city" | { readonly logFrom: number };

interface HoldingsProps {
  readonly member: Member;
  readonly facts: Assembly;
  readonly detail: Detail;
  readonly isWide: boolean;
}

/** The lesson's runs change nothing that matters after this log index. */
const LAST_INDEX = 5;

/** A term has only one real no-op. A later empty entry is the simulator's record of a reply, which textbook Raft doesn't log. */
const withoutReplies = (log: Member["log"]) =>
  log.filter(({ text, term }, i) => text !== "no-op" || log[i - 1]?.term !== term);

function Log({ member, from, isWide }: { member: Member; from: number; isWide: boolean }) {
  const { isForChild } = useEnvironment();
  return withoutReplies(member.log)
    .filter(
      ({ index, text }) =>
        index >= from && index <= LAST_INDEX && !(isForChild && text === "no-op"),
    )
    .map(({ index, text, isWrite }, i) => {
      const isList = text === "new list";
      return (
        <At key={index} y={i * (isWide ? 25 : 22)}>
          <Explained as={text === "no-op" && "No-op: the empty entry that starts a leader’s term"}>
            <Chip
              text={isList ? (member.change ?? text) : text}
              width={isWide ? 84 : 60}
              hue={isList ? hueOfList(member.lists.at(-1) ?? []) : isWrite ? hueOf(text) : "gray"}
              look={index <= member.commitIndex ? "solid" : "open"}
              size={isWide ? 14 : 13}
            />
          </Explained>
        </At>
      );
    });
}

/** Draws a server's lists and one more detail. The origin is the middle of the first list. */
export function Holdings({ member, facts, detail, isWide }: HoldingsProps) {
  const { isForChild, isLab } = useEnvironment();
  const { role, lists, write, isRemoved, isListCommitted } = member;
  const [pitch, size] = isWide ? [29, 16] : [22, 13];
  if (role === "down")
    return <Text text={isForChild ? "asleep" : isRemoved ? "removed" : "down"} size={size} />;
  const isSeated = facts.councils.some(({ voters }) => voters.includes(member.id));
  const lost = detail === "city" && lists.length < 2 && hasLostShow(member, facts) && member.erased;
  return (
    <>
      {isJoining(member, facts) ? (
        <Chip
          text={!isLab && (detail === "city" || isSeated) ? "joining" : "learner"}
          hue="ink"
          look="solid"
          size={size}
        />
      ) : lists.length === 0 ? (
        <Text text={isSeated ? "no list" : isWide ? "not a voter" : "no vote"} size={size} />
      ) : (
        lists.map((voters, i) => (
          <At key={i} y={i * pitch}>
            <Explained
              as="Configuration: this server’s list of voters, in the server’s color. It’s dashed until known to be committed."
              forChild="List: who this friend thinks is on the team"
            >
              <List voters={voters} width={isWide ? 106 : 60} isCommitted={isListCommitted} />
            </Explained>
          </At>
        ))
      )}
      {lost && <Chip x={isWide ? -30 : 0} y={pitch + 1} text={lost} look="gone" size={size} />}
      {/* A phone has room for only one city, and the erased one matters more. */}
      {detail === "city" && write && lists.length < 2 && (isWide || !lost) && (
        <Chip
          x={lost ? 30 : 0}
          y={pitch + 1}
          text={write.text}
          hue={hueOf(write.text)}
          look={write.index <= member.commitIndex ? "solid" : "open"}
          size={size}
        />
      )}
      {typeof detail === "object" && (
        <At y={pitch + 1}>
          <Log member={member} from={detail.logFrom} isWide={isWide} />
        </At>
      )}
    </>
  );
}
