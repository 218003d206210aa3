/** One bank in the town: its ledger, the seals that it has counted, and its truck. */
import type { ReactNode } from "react";
import type { Bank, Banks, Tally } from "../../../../protocols/pbft/banks.ts";
import {
  At,
  Chip,
  Clickable,
  Crown,
  Emblem,
  Explained,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Text,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Building, Ticket, Truck, Vault } from "./Building.tsx";
import { isCheckpoint } from "./checkpoints.ts";
import { City } from "./City.tsx";
import { Seal } from "./Seal.tsx";
import { Secret } from "./Secret.tsx";
import { ViewTimer } from "./ViewTimer.tsx";

/** `seals` is the height of the first row of seals, and `line` the distance between rows. */
const WIDE = { width: 196, height: 106, roof: 40, seals: 54, line: 31, seal: 24, road: 42 };
const NARROW = { width: 126, height: 87, roof: 30, seals: 56, line: 20, seal: 16, road: 27 };
type Layout = typeof WIDE;

/** Draws a place for each vote that a phase needs. A vote that has arrived is a seal with its sender on it. */
function Seals({
  name,
  tally,
  hue,
  layout,
  primary,
  isTicket = false,
  summary = false,
}: {
  readonly name: string;
  readonly tally: Tally;
  readonly hue: Hue;
  readonly layout: Layout;
  /** The sender of the pre-prepare, whose seal comes first and has a crown. */
  readonly primary?: string | undefined;
  readonly isTicket?: boolean;
  /** Replaces the name and the seals once the row is full. */
  readonly summary?: string | false;
}) {
  const { width, seal } = layout;
  const votes = Array.from({ length: tally.needs }, (_, i) => tally.voters[i]);
  const brief = tally.needs > 0 && tally.voters.length === tally.needs && summary;
  return (
    <g>
      {isTicket && (
        <Explained
          as="Certificate: three banks signed the same request for the same number"
          forChild="Golden ticket: three animals heard the same wish"
        >
          <Ticket width={0.9 * width} height={seal + 5} />
        </Explained>
      )}
      <Text
        x={brief ? 0 : -0.41 * width}
        text={brief || name}
        anchor={brief ? "middle" : "start"}
        size={brief && layout === WIDE ? 15 : 13}
        hue={isTicket ? undefined : "gray"}
        isStruck={tally.needs === 0}
      />
      {(brief ? [] : primary ? [primary, ...votes] : votes).map((voter, i) => (
        <At key={i} x={0.42 * width - (2.5 - i) * (seal + 2)}>
          <Seal {...{ voter, hue }} size={seal} />
          {primary && i === 0 && <Crown y={-0.56 * seal} size={0.62 * seal} />}
        </At>
      ))}
    </g>
  );
}

interface BranchProps {
  readonly bank: Bank;
  readonly isWide: boolean;
  /** Whether the bank's log and gold are hidden. */
  readonly isShut: boolean;
  /** Whether a certificate shows its view instead of its seals. */
  readonly isBrief: boolean;
  readonly isSplit: boolean;
  readonly time: number;
  readonly detail: Banks["detail"];
  /** If it's set, it takes the place of the seals and the vault. */
  readonly notice?: ReactNode;
}

/** Draws a bank. The origin is the middle of its roof's lower edge. */
export function Branch({
  bank,
  isWide,
  isShut,
  isBrief,
  isSplit,
  time,
  detail,
  notice,
}: BranchProps) {
  const { id, gold, request, proposal, hasCertificate } = bank;
  const { nodeOf, isForChild, isLab } = useEnvironment();
  const layout = isWide ? WIDE : NARROW;
  const { width, height, roof, seals, line, road } = layout;
  const node = nodeOf(id);
  const isDown = node?.status === "crashed";
  const hasViews = detail === "views";
  const hasVotes = detail !== "logs" && bank.prepares.needs > 0 && (isLab || request !== null);
  // On a phone, a certificate has room for its name or its seals, but not both.
  const ticket = isBrief
    ? `${isWide ? "certificate:" : "from"} view ${proposal?.view}`
    : !isWide && !isForChild && "certificate";
  // A node's rows leave out reads, so the one that a scene follows is added here.
  const read = {
    text: `#${bank.seq} read`,
    value: "read",
    pending: bank.commits.voters.length < bank.commits.needs,
  };
  const entries = [
    ...(node?.view.rows ?? []),
    ...(request === "read" && !isLab && !isForChild ? [read] : []),
  ];
  const hue = request === null ? "gray" : hueOf(request);
  // Three digits would run into the seals.
  const number =
    isWide && !isForChild && bank.seq !== null && bank.seq < 100 ? ` #${bank.seq}` : "";
  const street = height + 6 + road / 2;
  const isChanging = node?.stateName === "changing";
  // A phone's roof doesn't repeat the view that the certificate already shows.
  const isViewOnTicket = !isWide && isBrief && hasCertificate && proposal?.view === bank.view;
  return (
    <g>
      <rect
        x={-width / 2 - 2}
        y={height + 6}
        width={width + 4}
        height={road}
        rx={6}
        style={{ fill: isForChild ? SCENERY.sand : SCENERY.metal }}
      />
      <Clickable
        subject={{ type: "node", id }}
        x={-width / 2 - 5}
        y={-roof - 3}
        width={width + 10}
        height={height + roof + 12}
      >
        <At opacity={isDown ? 0.45 : 1}>
          <Building {...layout} hasHorns={bank.isLiar} />
        </At>
      </Clickable>
      {isForChild ? (
        <Head id={id} y={-0.45 * roof} size={0.8 * roof} />
      ) : (
        <Text y={-0.4 * roof} text={id} size={isWide ? 18 : 14} />
      )}
      {bank.isPrimary && <Crown y={-roof - 2} size={0.7 * roof} />}
      {isDown && <Mark kind="cross" y={height / 2} size={40} />}
      {isForChild && !isDown && <Chip x={-width / 2} y={-12} anchor="start" text={id} size={13} />}
      {isShut && <Secret y={height / 2} size={0.78 * height} />}
      {!isShut && !isDown && (
        <g>
          {!isForChild &&
            hasViews &&
            (isLab || bank.view > 0) &&
            !isViewOnTicket &&
            !isChanging && (
              <Explained as="View: which primary’s turn it is">
                <Chip
                  x={isWide ? -width / 2 : -width / 2 - 2}
                  y={isWide ? -12 : -11}
                  anchor="start"
                  text={`view ${bank.view}`}
                  hue={hueOf(bank.view)}
                  size={13}
                />
              </Explained>
            )}
          {hasViews && <ViewTimer id={id} time={time} x={width / 2 - 12} size={0.66 * roof} />}
          {entries.map(({ text = "", value, pending }, i, rows) => (
            <Explained
              key={i}
              as={
                pending
                  ? !hasViews && "Dashed entry: proposed, but not executed"
                  : isCheckpoint(text) &&
                    "Checkpoint: the state after these requests, which replaces their log entries"
              }
              forChild={!!pending && "Dashed line: still in pencil"}
            >
              <Chip
                x={isWide ? (isLab ? 88 : 82) * (i - (rows.length - 1) / 2) : 0}
                y={isWide ? 19 : 13 + 22 * i}
                width={76}
                text={text}
                hue={hueOf(value)}
                look={pending ? "open" : "solid"}
                size={13}
              />
            </Explained>
          ))}
          {notice}
          {!notice &&
            (hasVotes ? (
              <g>
                <At y={seals}>
                  <Seals
                    name={hasCertificate ? "certificate" : `votes${number}`}
                    tally={bank.prepares}
                    primary={proposal?.by}
                    isTicket={hasCertificate}
                    summary={hasCertificate && ticket}
                    {...{ hue, layout }}
                  />
                </At>
                {(isLab || hasCertificate || bank.commits.needs === 0) && (
                  <At y={seals + line}>
                    <Seals
                      name={`commit${number}`}
                      tally={bank.commits}
                      hue={hue}
                      layout={layout}
                    />
                  </At>
                )}
              </g>
            ) : (
              <At y={isWide ? 70 : 67} scale={isWide ? 1.1 : 0.62}>
                <Explained
                  as={
                    gold !== null &&
                    !hasViews &&
                    "Open vault: this bank has executed a request and shipped its gold"
                  }
                >
                  {isForChild ? (
                    <Emblem name={gold === null ? "memo" : "fountain-pen"} size={56} />
                  ) : (
                    <Vault isOpen={gold !== null} />
                  )}
                </Explained>
              </At>
            ))}
          {isWide && gold !== null && gold.length < 6 && !isChanging && !bank.hasMovedOn && (
            <At x={12} y={height + road + 2}>
              <City name={gold} />
            </At>
          )}
          {!isForChild && (isWide || !isChanging) && (
            <At x={(gold === null ? -0.33 : -0.24) * width} y={height + road + 2} scale={road / 42}>
              <Truck hue={gold === null ? "gray" : hueOf(gold)} />
            </At>
          )}
          {isChanging ? (
            <Chip
              x={width / 2}
              y={street}
              anchor="end"
              text={isForChild ? "New caller!" : `wants view ${bank.view}`}
              hue="warning"
              size={13}
            />
          ) : (
            gold !== null && (
              <Chip
                x={width / 2 - 2}
                y={street}
                anchor="end"
                text={bank.hasMovedOn ? `${gold} first` : gold}
                hue={hueOf(gold)}
                size={isWide ? 16 : 13}
              />
            )
          )}
          {isSplit && gold !== null && !bank.isLiar && (
            <Mark kind="alert" x={10 - width / 2} y={street} />
          )}
        </g>
      )}
    </g>
  );
}
