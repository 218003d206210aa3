/** The lesson's main scene: three albums on shelves, the phones that use them, and the operator who watches them. */
import type { Albums } from "../../../lessons/primary-backup/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  Crown,
  SCENERY,
  Scenery,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Batch } from "./parts/Batch.tsx";
import { Bin } from "./parts/Bin.tsx";
import { Book, coverOf } from "./parts/Book.tsx";
import { Client, Operator } from "./parts/People.tsx";
import { Plan, PLANNED } from "./parts/Plan.tsx";
import { Read } from "./parts/Read.tsx";
import { Rejected } from "./parts/Rejected.tsx";
import { rejectionsIn } from "./parts/rejections.ts";
import { Rift } from "./parts/Rift.tsx";
import { isImpatient, remarkOn } from "./parts/remark.ts";
import { situationOf } from "./parts/situation.ts";
import { isKnownLost, verdictOf } from "./parts/verdict.ts";
import { averageOf, Waited } from "./parts/Waited.tsx";
import { photoIn, Wire } from "./parts/Wire.tsx";

const CLIENTS = ["c1", "c2"];
/** The clients delete their photos as soon as they're saved, except for Puppy and the final challenge's spare. */
const isKept = (photo: string | null, isChallenge: boolean) =>
  photo === "Puppy" || (isChallenge && photo === "Cake");
const CLOSED = { text: "You see only what the servers report", hue: "gray" } as const;
const OUTAGE = { text: "No primary: the app is down", hue: "bad" } as const;
const STEPS = ["1. Detect", "2. Fence", "3. Promote", "4. Redirect"];

function layoutOf(width: number, height: number) {
  const [isWide, isTall] = [width > 500, height > 200];
  const floor = height - (isTall ? 34 : 0);
  const pitch = (floor - 10) / 3;
  const phone = isTall ? (isWide ? 112 : 72) : 72;
  const row = (i: number) => (isTall ? 12 : 6) + (i + 0.5) * pitch;
  return {
    isTall,
    floor,
    phone,
    row,
    seat: (i: number) => (isTall ? row(i) : ((i + 0.5) * height) / 2),
    phoneX: isWide ? 130 : 78,
    left: isWide ? 280 : 156,
    book: { width: isWide ? 310 : 168, height: isTall ? 0.7 * pitch : pitch - 6 },
    /** How far the cable between the first and last albums bulges. */
    bulge: isWide ? 94 : 20,
  };
}

/** Reports lost photos, or else a failover that is in progress. `doing` is the operator's status line. */
function alertOf({ lost }: Albums, doing = "watching") {
  if (lost.length === 0)
    return doing.startsWith("watching") ? null : ({ text: `op: ${doing}`, hue: "purple" } as const);
  const more = lost.length > 2 ? `, and ${lost.length - 2} more` : "";
  return { text: `Saved but lost: ${lost.slice(0, 2).join(", ")}${more}`, hue: "bad" } as const;
}

/** Whether a message between two servers matters to the story. A failover's routine traffic doesn't. */
function isNews(message: Traveler, albums: Albums["albums"], all: readonly Traveler[]): boolean {
  const { label, from, to, fate } = message;
  const recipient = albums.find(({ id }) => id === to);
  // A refusal shows that the fence works, until a new primary has replaced its recipient.
  if (label.startsWith("refused"))
    return (
      recipient?.isPrimary === true || (fate === "flying" && albums.every((one) => !one.isPrimary))
    );
  // A confirmation that a request is about to wait for mustn't appear halfway along its wire.
  const isAsked = all.some(
    (one) => CLIENTS.includes(one.from) && one.to === to && one.fate === "flying",
  );
  // A new primary that has only the first photo has shipped nothing that the story cares about.
  if (label.startsWith("has") && recipient?.photos.length === 1 && recipient.epoch > 1)
    return false;
  if (label.startsWith("has"))
    return (
      albums.every(({ epoch }) => epoch === 1) ||
      (fate === "flying" && (isAsked || recipient?.isWaiting === true))
    );
  // A replaced primary's late photo would seem to be the one that the new primary's log brings.
  if (
    albums.some(({ id, isDown }) => id === from && isDown) &&
    albums.some(({ isPrimary }) => isPrimary)
  )
    return false;
  // A log of one photo changes nothing at a server that has only that photo.
  const isSame = recipient?.photos.length === 1 && recipient.photos[0]!.photo === message.value;
  if (isSame && recipient.erased === 0) return false;
  if (label.endsWith(": full log") && fate === "arrived")
    return albums.some(
      ({ id, isPrimary, epoch }) =>
        id === from && isPrimary && epoch > 1 && epoch === recipient?.epoch,
    );
  if (label.endsWith(": full log") && recipient?.isDown) return false;
  // A late photo changes nothing at a server that already has it.
  return fate === "flying" && !recipient?.photos.some(({ photo }) => photo === photoIn(message));
}

/** Returns the first slot in which the first two albums have different photos, or -1. */
const clashIn = ([first, second]: Albums["albums"]): number =>
  first!.photos.findIndex(({ photo }, i) => (second?.photos[i]?.photo ?? photo) !== photo);

const promotedIn = (plan: readonly number[] | undefined): string =>
  plan?.[PLANNED.length] ? "newest log" : "first to reply";

function describePlan(plan: readonly number[]): string {
  const waits = PLANNED.map((photo, i) => `${photo} waits for ${plan[i] ?? 0} of 2 backups.`);
  return `${waits.join(" ")} A failover promotes the ${promotedIn(plan)}.`;
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Albums>) {
  const { isForChild, isCutEitherWay, nodeOf, actionOn, you, isChallenge, isPlanning, plan } =
    useEnvironment();
  const { isTall, floor, phone, row, seat, phoneX, left, book, bulge } = layoutOf(width, height);
  const { albums, screens, saved, step, isLab, epochs, hasReads } = facts;
  const clients = hasReads ? CLIENTS.slice(0, 1) : CLIENTS;
  // In the child's story, Ben tells Mia what he saw.
  const isTold = isForChild && screens["c2"]?.outcome === "ok";
  const hasOperator = isTall && !hasReads;
  const newest = albums.map(({ photos }) => photos.at(-1)?.photo);
  // The epoch in which a log was last synced matters only to an operator who compares logs that disagree about it.
  const isTied = new Set(albums.map(({ synced }) => synced)).size === 1;
  const right = left + book.width + 2;
  const clash = isTall && !isLab && !isChallenge && you === null ? clashIn(albums) : -1;
  const size = width > 500 && isTall ? 46 : isLab ? 24 : 30;
  // The plain picture comes before the lesson explains seals and epochs.
  const isPlain = epochs === "none" && step === null;
  const isSilent = (id: string) =>
    !albums.some(({ isPrimary }) => isPrimary) && albums.some((one) => one.id === id && one.isDown);
  // The lab has too much traffic for labels, or for messages that have ended.
  const known = messages
    .filter(({ fate }) => !isLab || fate === "flying")
    .filter(({ label }) => facts.hasReports || !label.startsWith("sealed"))
    .filter((one) =>
      /^P[io]ng$/.test(one.label)
        ? one.fate === "flying" && isSilent(one.to)
        : deciding === null || (one.fate === "arrived" && one.to === deciding),
    );
  /** Returns a caller's messages: a client's newest one, or the operator's that are still in flight. */
  const callsOf = (id: string) => {
    const own = known.filter((one) => one.from === id || one.to === id);
    if (id === "op")
      return own.filter(
        ({ fate, label, to }) =>
          fate === "flying" && (label === "Ping" || (!isSilent(to) && !isCutEitherWay(id, to))),
      );
    // An old reply from a server that has since crashed would cross the newer ones.
    return own
      .slice(-1)
      .filter(({ fate }) => fate !== "lost" || screens[id]?.outcome === null)
      .filter((one) => one.fate === "flying" || nodeOf(one.from)?.status !== "crashed");
  };
  // The middle of the operator's wire to the first album is also the middle of the second client's wire.
  const isCrossed = callsOf("c2").some(({ from, to }) => [from, to].includes(albums[1]?.id ?? ""));
  const operator = nodeOf("op");
  const alert = isLab
    ? alertOf(facts, operator?.status === "up" ? operator.view.caption : undefined)
    : null;
  const isOpen = deciding === null && !facts.isClosed;
  const isReplaced = albums.some(({ isPrimary, epoch }) => isPrimary && epoch > 1);
  // One rift stands for all the cut links when the first row is cut off from everyone below it.
  const hasRift =
    isTall &&
    !isLab &&
    you === null &&
    ["n2", "n3", "op", "c2"].every((id) => isCutEitherWay("n1", id));
  const rejections =
    isTall && isOpen && !isLab
      ? rejectionsIn(
          albums,
          known.filter((one) => isNews(one, albums, known)),
        )
      : [];
  const isCalm = albums.every(({ id, isDown }) => !isDown && !isCutEitherWay("n1", id));
  const average = isCalm && facts.waits ? averageOf(facts.waits) : null;
  const hasOperatorLabels =
    !isPlain && !callsOf("op").some(({ label }) => label.endsWith("is primary"));
  // A client's phone already shows a reply that has arrived. On a short or steep wire, a label would touch the phone.
  const isWorthNaming = ({ fate, label }: Traveler, isLevel: boolean) =>
    fate !== "arrived" && ((width > 500 && isLevel) || label === "done");
  const verdict = isOpen
    ? (alert ??
      average ??
      (isLab || isForChild ? null : situationOf(facts, messages)) ??
      verdictOf(facts))
    : screens["c2"]?.outcome === "fail"
      ? OUTAGE
      : CLOSED;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {isTall && (
        <path
          d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
          style={{ fill: SCENERY.sand }}
        />
      )}
      {hasRift && <Rift y={(row(0) + row(1)) / 2 - 2} width={width} />}
      {albums.map((album, i) => (
        <At key={album.id} x={left} y={row(i)}>
          <Book
            album={isPlain ? { ...album, isSealed: false } : album}
            {...book}
            hasStatus={!isPlanning}
            {...(isChallenge && { minSlots: PLANNED.length + 1 })}
            epochs={epochs === "photos" && (isTied || you === null) ? "servers" : epochs}
            lost={isLab ? undefined : facts.lost}
            clash={i < 2 ? clash : -1}
            cover={isOpen ? null : coverOf(album, messages)}
          />
        </At>
      ))}
      {/* A rejection starts at its photo, so the messages are drawn on top. */}
      {rejections.map(({ index, photo }) => (
        <At key={index} x={right + (width > 500 ? 36 : 24)} y={row(index) + 0.26 * book.height}>
          <Rejected photo={photo} size={width > 500 ? 54 : 30} />
        </At>
      ))}
      {clients.map((id, i) => {
        const screen = screens[id];
        const isTrusting = !isLab && screen?.isUpload === true;
        // No one warns a client whose photo is only stranded, but a role-play shows what a mistake costs.
        const isRobbed = saved.some(
          (one) =>
            one.client === id &&
            one.isLost &&
            (!isTrusting || isTold || you !== null || one.copies === 0),
        );
        const isMisled =
          isTrusting &&
          screen.outcome === "ok" &&
          saved.some(
            (one) =>
              one.client === id &&
              one.photo === screen.photo &&
              (isRobbed || isKnownLost(one, screens)),
          );
        // The wires to the first album pass through the second client's bubble.
        const hasRoom = width > 500 && !isLab && (i === 0 ? isTall : !albums[0]?.isPrimary);
        const isDeleted =
          isTrusting && !isKept(screen.photo, isChallenge === true) && screen.outcome === "ok";
        const isRisky =
          i === 0 &&
          isDeleted &&
          !isReplaced &&
          saved.some((one) => one.client === id && one.copies === 1);
        const remark =
          hasRoom &&
          screen &&
          remarkOn(screen, { lost: facts.lost, isRobbed, isRisky, isForChild, time });
        return (
          <At key={id} x={phoneX} y={seat(i)}>
            <Client
              id={id}
              screen={screen}
              isRobbed={isRobbed}
              isMisled={isMisled}
              isWorried={!isLab && isImpatient(screen, time)}
              isDeleted={isDeleted}
              size={phone}
              isLab={isLab}
            />
            {remark && (
              <Bubble
                {...(isTall ? { x: 42, y: -30, shift: -9 } : { x: 32, y: 18, shift: 4 })}
                side="right"
                text={remark}
                size={15}
              />
            )}
          </At>
        );
      })}
      {hasReads &&
        newest.map(
          (photo, i) =>
            i > 0 &&
            photo && (
              <At key={i} y={row(i)}>
                <Read photo={photo} isStale={photo !== newest[0]} width={left} size={phone} />
              </At>
            ),
        )}
      {hasOperator && (
        <At x={phoneX} y={row(2)}>
          <Operator size={phone} time={time} />
        </At>
      )}
      {isOpen &&
        isTall &&
        !isLab &&
        facts.lost.length > 0 &&
        albums.map(
          (album, i) =>
            album.erased > 0 && (
              <At
                key={album.id}
                x={width > 500 ? right + [66, 46, 94][i]! : right + 20}
                y={row(i) - 8}
              >
                {/* The middle bin has to fit inside the outer cable, and the last one outside it. */}
                <Bin photos={facts.lost.slice(0, 2)} size={width <= 500 ? 28 : i > 0 ? 50 : 70} />
              </At>
            ),
        )}
      {albums.flatMap((a, i) =>
        albums
          .slice(i + 1)
          .map((b, skipped) => {
            const inset = (skipped > 0 ? -0.35 : 0.2) * book.height;
            const news = known
              .filter(({ from, to }) => [from, to].includes(a.id) && [from, to].includes(b.id))
              .filter(
                (one) => isLab || (isNews(one, albums, known) && (isTall || one.fate === "flying")),
              );
            const isIdle = news.length === 0 && !a.isPrimary && !b.isPrimary;
            const isPlayable = isLab || actionOn({ type: "link", from: a.id, to: b.id }) !== null;
            if (hasRift && i === 0) return null;
            if (isIdle && !isPlayable && !isCutEitherWay(a.id, b.id)) return null;
            return (
              <Wire
                key={a.id + b.id}
                a={a.id}
                b={b.id}
                from={[right, row(i) + inset]}
                to={[right, row(i + 1 + skipped) - inset]}
                bend={skipped > 0 ? bulge : (width > 500 && isTall && !isLab ? 0.41 : 0.3) * bulge}
                messages={news}
                size={size}
                // On a phone, the outer cable is too close to the edge for a label.
                hasLabel={!isLab && (width > 500 || skipped === 0)}
              />
            );
          })
          .toReversed(),
      )}
      {facts.waits && isTall && !isPlanning && (
        <At x={left} y={row(0)}>
          <Waited album={albums[0]!} waits={facts.waits} {...book} />
        </At>
      )}
      {isOpen && isTall && !isLab && !isPlanning && (
        <At x={right + (width > 500 ? 78 : 23)} y={width > 500 ? row(0) - 26 : 15}>
          <Batch album={albums[0]!} time={time} isWide={width > 500} />
        </At>
      )}
      {/* The operator's links come first, so that a cut's scissors can't cover a reply to Bob. */}
      {(hasOperator ? ["op", ...clients] : clients).flatMap((id) =>
        albums.map((album, j) => {
          const i = id === "op" ? clients.length : clients.indexOf(id);
          const calls = callsOf(id).filter((one) => one.from === album.id || one.to === album.id);
          const isInTheWay = j === 0 && isCrossed && !isCutEitherWay(id, album.id);
          const isWatched = id === "op" && album.isPrimary && !isInTheWay;
          const isNeeded = isLab && (album.isPrimary || isCutEitherWay(id, album.id));
          if (hasRift && j === 0 && id === "op") return null;
          if (calls.length === 0 && !isWatched && !isNeeded) return null;
          return (
            <Wire
              key={id + album.id}
              a={id}
              b={album.id}
              from={
                id === "op" && !isLab
                  ? [phoneX + 0.36 * phone, seat(i) + 0.22 * phone]
                  : [phoneX + 0.4 * phone, seat(i)]
              }
              to={[left - 3, row(j) + 10 * (i - 1)]}
              messages={calls}
              hasLabel={
                !isLab &&
                (id === "op" ? hasOperatorLabels : calls.some((one) => isWorthNaming(one, i === j)))
              }
              hasCrown
              size={size}
            />
          );
        }),
      )}
      {isPlanning && (
        <At x={left}>
          <Plan {...book} row={row} />
        </At>
      )}
      {isPlanning && actionOn({ type: "node", id: "op" }) && (
        <Text
          x={14}
          y={floor + 19}
          anchor="start"
          text={`A failover promotes: ${promotedIn(plan)}`}
          size={16}
        />
      )}
      {isTall && !isPlanning && verdict && (step === null || isForChild) && (
        <Chip x={width / 2} y={floor + 17} {...verdict} look="solid" size={16} />
      )}
      {isTall &&
        step !== null &&
        !isForChild &&
        STEPS.map((text, i) => (
          <Chip
            key={text}
            x={((i + 0.5) * width) / STEPS.length}
            y={floor + 17}
            width={width / STEPS.length - 10}
            text={text}
            hue={i < step ? "good" : i === step ? "purple" : "gray"}
            look={i < step ? "soft" : i === step ? "solid" : "open"}
            size={width > 500 ? 16 : 13}
          />
        ))}
      {actionOn({ type: "choice", label: "n1" }) && (
        <At
          x={phoneX + (width > 500 ? 0.75 : 0.6) * phone}
          y={row(2) + 0.15 * phone}
          scale={phone / 72}
        >
          <Token choices={albums.map(({ id }) => id)} x={-22} y={-18} width={44} height={36}>
            <Crown size={34} />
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
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts, messages, deciding, plan }) =>
    plan
      ? describePlan(plan)
      : facts.albums
          .map((album) =>
            deciding === null && !facts.isClosed
              ? `${album.id}${album.isDown ? " is down and" : ""} has ${album.photos.map(({ photo }) => photo).join(", ") || "no photos"}.`
              : `${album.id}: ${coverOf(album, messages)}.`,
          )
          .join(" "),
  Picture,
} satisfies Drawing<Albums>;
