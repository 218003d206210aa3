/** Three servers and two clients in front of the one album that they share, and the fence that can protect it. */
import type { Album, Keeper } from "../../../protocols/fenced-failover/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  Explained,
  LabNode,
  Mark,
  Person,
  Speech,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Client } from "../primary-backup/parts/People.tsx";
import { Lawn } from "./parts/Lawn.tsx";
import { CLIENTS, isSpoken, NARROW, Network, WIDE, withPendingWrites } from "./parts/Network.tsx";
import { OldPrimary } from "./parts/OldPrimary.tsx";
import { remarksOnDisk } from "./parts/remarks.ts";
import { Server } from "./parts/Server.tsx";
import { TurnedAway } from "./parts/TurnedAway.tsx";
import { visibleUpload } from "./parts/uploads.ts";

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Album>) {
  const { isForChild, isChallenge, you, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const places = isWide ? WIDE : NARROW;
  const moodOf = (id: string) => (facts.erased?.client === id ? "sad" : undefined);
  const uploadOf = (id: string) => visibleUpload(facts.uploads, id, messages, deciding);
  const traffic = facts.isLab ? messages : withPendingWrites(messages);
  const { isLab } = facts;
  // The lab's buttons and the narrow picture leave no room for the clients' phones.
  const hasPhones = isWide && !isLab;
  const [body, person] = isWide
    ? [{ width: 108, height: 92 }, 84]
    : [{ width: 78, height: 64 }, 48];
  // The deciding vote counts once it arrives or the learner is deciding on it, and for as long as its arrow stays.
  const vote = messages.findLast(
    (one) => isSpoken(one) && (facts.fence !== null || !one.label.startsWith("Claim")),
  );
  const keepers = facts.keepers.map((keeper) =>
    !isLab &&
    vote?.to === keeper.id &&
    vote.label.startsWith("yes") &&
    (vote.fate === "arrived" || deciding !== null) &&
    ["asking", "primary"].includes(keeper.role)
      ? { ...keeper, votes: [vote.to, vote.from] }
      : keeper,
  );
  const remarks = hasPhones && you === null ? remarksOnDisk(facts) : [];
  const isStory = !isLab && !isChallenge && you === null;
  const hasFenceHeld =
    facts.fence !== null &&
    !facts.erased &&
    (Boolean(facts.rejected) || facts.blocks.every(Boolean));
  const rivals = keepers.filter(
    ({ id, role }) => role === "primary" && nodeOf(id)?.status === "up",
  );
  // The rivals stop boasting once the story moves on to the disk.
  const hasRoom = hasPhones || facts.uploads["c1"]?.photo === "Puppy";
  const boasts = hasRoom && isStory && !isForChild && rivals.length > 1 && !facts.uploads["c2"];
  const isRefused = ({ id, role }: Keeper) =>
    isStory &&
    role === "asking" &&
    vote?.to === id &&
    vote.fate === "arrived" &&
    vote.label.startsWith("no");
  const retry =
    boasts && isWide && vote?.label.startsWith("yes") ? facts.campaigns[vote.to] : undefined;
  const network = (
    <Network
      facts={facts}
      messages={traffic.filter(({ label }) => facts.fence !== null || !label.startsWith("Claim"))}
      isWide={isWide}
      deciding={deciding}
    />
  );
  return (
    <>
      <Lawn {...{ facts, width, height }} isHidden={deciding !== null} />
      {keepers.map((keeper) => (
        <At key={keeper.id} x={places[keeper.id]![0]} y={places[keeper.id]![1]}>
          <LabNode id={keeper.id} x={-body.width / 2} y={-body.height / 2} {...body}>
            <Server
              keeper={keeper}
              voters={facts.keepers.length}
              isWide={isWide}
              time={time}
              hasEpoch={!isForChild || facts.fence !== null}
              isHidden={deciding !== null && deciding !== keeper.id}
              hasPlug={!isLab && you === null}
              isRefused={isRefused(keeper)}
            />
          </LabNode>
          {isRefused(keeper) && (
            <Chip
              x={isWide ? 0 : 14}
              y={isWide ? 84 : 60}
              text="1 vote, needs 2"
              hue="warning"
              look="solid"
              size={isWide ? 17 : 13}
            />
          )}
          {retry?.failed && vote?.to === keeper.id && (
            <Chip
              x={24}
              y={82}
              text={`Its e${retry.failed} try failed, so it used e${retry.epoch}`}
              size={14}
            />
          )}
          {hasPhones && !isForChild && deciding === null && keeper.role === "down" && (
            <Explained as="Pulled plug: this server has no power">
              <At x={-84} y={22} rotate={90}>
                <Emblem name="electric-plug" size={44} />
              </At>
            </Explained>
          )}
        </At>
      ))}
      {isLab && network}
      {hasPhones &&
        CLIENTS.map((id, i) => {
          const upload = uploadOf(id);
          return (
            <At key={id} x={i === 0 ? 116 : width - 48} y={62}>
              <Client
                id={id}
                screen={upload && { ...upload, isUpload: true, isCover: false }}
                isRobbed={deciding === null && facts.erased?.client === id}
                isMisled={
                  upload?.outcome === "ok" &&
                  facts.erased?.client === id &&
                  facts.erased.photo === upload.photo
                }
                size={96}
                isLab={false}
              />
            </At>
          );
        })}
      {remarks.map(
        (text, i) =>
          text && (
            <Bubble
              key={text}
              x={i === 0 ? 160 : 568}
              y={34}
              side={i === 0 ? "right" : "left"}
              text={text}
              hue={!facts.erased ? "good" : i === 1 ? "bad" : undefined}
              size={15}
            />
          ),
      )}
      {boasts &&
        rivals.map(
          ({ id }) =>
            id !== "n3" && (
              <Bubble
                key={id}
                x={places[id]![0] + (id === "n1" ? -1 : 1) * (isWide ? 56 : -8)}
                y={places[id]![1] + (isWide ? 24 : -58)}
                {...(isWide && { side: id === "n1" ? ("left" as const) : ("right" as const) })}
                text={"I’m in\ncharge!"}
                hue="bad"
                size={isWide ? 15 : 13}
              />
            ),
        )}
      {!hasPhones &&
        CLIENTS.map((id, i) => (
          <At key={id} x={places[id]![0]} y={places[id]![1]}>
            <LabNode
              id={id}
              x={-person / 2}
              y={-person / 2 - 2}
              width={person}
              height={person + 28}
            >
              <Person id={id} size={person} mood={deciding === null ? moodOf(id) : "neutral"} />
              <Chip y={isWide ? 54 : 34} text={id} size={isWide ? 15 : 13} />
            </LabNode>
            {(deciding === null || uploadOf(id)) &&
              (isLab || facts.uploads[id]?.photo !== "Puppy") && (
                <Speech
                  id={id}
                  x={isLab ? (1 - 2 * i) * 14 : 0}
                  y={isWide ? -46 : -20}
                  shift={(1 - 2 * i) * ((isWide ? 24 : 40) - (isLab ? 6 : 0))}
                  size={isWide ? 15 : 13}
                />
              )}
          </At>
        ))}
      {!isLab && network}
      {isStory && !isForChild && <OldPrimary facts={facts} isWide={isWide} />}
      {isStory && hasFenceHeld && (
        <At x={isWide ? 660 : 42} y={isWide ? 384 : 284}>
          <Mark kind="check" y={isWide ? -26 : -20} size={isWide ? 46 : 28} />
          <Chip
            y={isWide ? 26 : 18}
            text={"nothing\nerased"}
            hue="good"
            look="solid"
            size={isWide ? 17 : 13}
          />
        </At>
      )}
      {!isLab && you === null && facts.rejected && facts.fence !== null && (
        <TurnedAway write={facts.rejected} fence={facts.fence} width={width} />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts: { keepers, blocks }, deciding }) {
    const roles = keepers
      .filter(({ id }) => deciding === null || id === deciding)
      .map(({ id, role, epoch }) => `${id}: ${role}, epoch ${epoch}.`);
    const photos = blocks.flatMap((block) => block?.photo ?? []).join(", ") || "nothing";
    return [...roles, ...(deciding === null ? [`The album has ${photos}.`] : [])].join(" ");
  },
  Picture,
} satisfies Drawing<Album>;
