/** The clients on the left, the bank on the right, and every attempt to pay between them, from top to bottom. */
import type { Attempt } from "../../../protocols/exactly-once/attempts.ts";
import type { Customer, Street } from "../../../protocols/exactly-once/street.ts";
import {
  At,
  Chip,
  Clickable,
  Envelope,
  FAINT,
  SCENERY,
  Scenery,
  SURFACE,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Crossing, isOverlapping } from "./parts/Crossing.tsx";
import { Desk } from "./parts/Desk.tsx";
import { Payee } from "./parts/Payee.tsx";
import { Payer } from "./parts/Payer.tsx";
import { IdLabel, Preview, Retries, TimeoutBar } from "./parts/Plan.tsx";
import { Trip } from "./parts/Trip.tsx";

const WIDE = { payer: 186, bank: 232, zoom: 1.55 };
const NARROW = { payer: 88, bank: 134, zoom: 1 };
/** The height of a trip that isn't zoomed. */
const TRIP = 56;
/** The ground is higher in the final challenge, where it holds the timeout. */
const GROUND = { usual: 14, challenge: 34 };
/** This many unhandled requests are drawn as a pile. */
const PILE = 3;
/** A request rides a snail if its trip takes longer than this, in µs. */
const SLOW = 1_500_000;

/** Returns the widths of the picture's parts. The bank is wider if one client's writes are the subject. */
function layoutOf({ bank, customers }: Street, width: number): typeof WIDE {
  const isAlone = customers.length === 1;
  if (width <= 500) return isAlone && !bank.changes ? { ...NARROW, bank: 116 } : NARROW;
  return bank.changes && isAlone ? { ...WIDE, bank: 296 } : WIDE;
}

/** Returns when a request reached the bank or was lost. One that is still in flight comes last. */
const endOf = ({ request }: Attempt): number => request.ended ?? Number.MAX_SAFE_INTEGER;

/** Returns the latest attempts that fit. A double charge always stays. */
function latest(attempts: readonly Attempt[], room: number): Attempt[] {
  const doubled = attempts.findLast(({ result }) => result === "twice");
  const isEvidence = (one: Attempt): boolean =>
    one === doubled || (one.op === doubled?.op && one.result === "paid");
  const kept = attempts
    .toSorted((a, b) => Number(isEvidence(a)) - Number(isEvidence(b)) || endOf(a) - endOf(b))
    .slice(-room);
  return attempts.filter((one) => kept.includes(one));
}

/** Whether a request is still out there, or has caused harm, after a later one reached the bank. */
function isOvertaken({ request, result }: Attempt, all: readonly Attempt[]): boolean {
  const later = all.filter((one) => one.request.message > request.message);
  const isLate =
    (request.fate !== "lost" && result === null) || result === "old" || result === "twice";
  return isLate && later.some((one) => one.result === "paid");
}

/** Whether the client sent another copy before this one's response arrived. */
const isAnsweredLate = ({ op, sent, response }: Attempt, all: readonly Attempt[]): boolean =>
  all.some((one) => one.op === op && one.sent > sent && one.sent < (response?.ended ?? Infinity));

/** Returns what made the app send a request: a tap on “Pay,” or its own timeout. */
const causeOf = (attempt: Attempt, all: readonly Attempt[]): string =>
  all.find(({ op }) => op === attempt.op) === attempt ? `Tap ${attempt.op}` : "Retry";

interface RowProps extends PictureProps<Street> {
  readonly customer: Customer;
  readonly band: number;
}

/** Draws one client and their link, centered on y = 0. */
function Row({ customer, band, facts, width, time, messages, deciding }: RowProps) {
  const { isCut, you, isPlanning, isChallenge } = useEnvironment();
  const { bank, customers, isLab, outage } = facts;
  const layout = layoutOf(facts, width);
  const [left, right] = [layout.payer + 4, width - layout.bank - (width > 500 ? 16 : 10)];
  const viewer = deciding === null ? undefined : deciding === bank.id ? "bank" : "client";
  // While the bank decides, it sees only one request in flight: the newest one that is close.
  const near = messages.filter(
    ({ to, fate, progress }) => to === bank.id && fate === "flying" && progress > 0.45,
  );
  const newest = Math.max(...near.map(({ id }) => id));
  const isNear = ({ request }: Attempt): boolean =>
    request.fate === "arrived" || request.message === newest;
  const progressOf = ({ request }: Attempt): number =>
    messages.find(({ id }) => id === request.message)?.progress ?? 1;
  // A straggler stays hidden between the bank's decisions too, so that its arrival is a surprise.
  const isExpected = (one: Attempt): boolean =>
    you !== bank.id ||
    one.request.fate !== "flying" ||
    one === customer.attempts.at(-1) ||
    progressOf(one) > 0.9;
  // An ID matters only to an app that might retry.
  const hidesIds = customer.givesUp && !isLab && you === null;
  const known = customer.attempts
    .filter(viewer === "bank" ? isNear : isExpected)
    .map((one) => (hidesIds ? { ...one, id: null } : one));
  const most = you === bank.id ? 2 : outage ? 4 : 5;
  const room = Math.max(1, Math.min(most, Math.floor((band - 4) / TRIP)));
  const isSlow = (one: Attempt): boolean =>
    known.length === 1 &&
    !isLab &&
    one.request.fate === "flying" &&
    time - one.sent > SLOW * progressOf(one);
  // With three clients in the final challenge, only first requests get a trip, and the retries are a row of envelopes.
  const isBrief = isChallenge && customers.length > 2;
  const shown = isBrief ? known.slice(0, 1) : isLab ? known.slice(-room) : latest(known, room);
  const pitch = Math.min(1.8 * TRIP * layout.zoom, (band - 8) / Math.max(1, shown.length));
  const zoom = Math.max(1, Math.min(layout.zoom, pitch / (TRIP + 6)));
  const isCrossing =
    customers.length === 1 &&
    bank.ids !== null &&
    !isChallenge &&
    !viewer &&
    (isOverlapping(shown) || (you === null && shown.some(isSlow)));
  const rows = isCrossing
    ? []
    : isLab || viewer === "client"
      ? shown
      : shown.toSorted((a, b) => endOf(a) - endOf(b));
  const area = { x: left - 4, y: 4 - band / 2, width: right - left + 8, height: band - 8 };
  // The lab's dot moves to the right, away from the labels.
  const shift = isLab && width > 500 ? 45 : 0;
  const isBroken =
    (isCut(customer.id, bank.id) || (isLab && isCut(bank.id, customer.id))) && !viewer;
  return (
    <>
      <rect
        {...area}
        rx={12}
        opacity={0.7}
        style={{ fill: isLab && isBroken ? tint("bad") : SURFACE }}
      />
      {rows.map(
        (_, i) =>
          i % 2 === 1 && (
            <rect
              key={i}
              x={area.x}
              y={pitch * (i - shown.length / 2)}
              width={area.width}
              height={pitch}
              rx={8}
              style={{ fill: tint("blue", 0.1) }}
            />
          ),
      )}
      <Clickable
        subject={{ type: "link", from: customer.id, to: bank.id }}
        {...area}
        handleAt={[(left + right) / 2 + shift, 0]}
      />
      <g pointerEvents="none">
        {shown.length === 0 && (
          <path
            d={`M${left + 8} 0 H${right - 8}`}
            strokeWidth={2}
            strokeDasharray="2 7"
            style={{ stroke: FAINT }}
          />
        )}
        {isPlanning && (
          <At x={(left + right) / 2}>
            <Preview facts={facts} width={width} />
          </At>
        )}
        {isCrossing && (
          <Crossing
            {...{ left, right, messages, outage }}
            client={customer.id}
            attempts={shown}
            height={band}
            isGhost={(one) => isOvertaken(one, customer.attempts)}
          />
        )}
        {isBrief && (
          <At x={left + 6} y={0.33 * band}>
            <Retries customer={customer} width={right - left - 12} />
          </At>
        )}
        {rows.map((attempt, i) => (
          // In the lab, rows change too often to glide past each other's labels.
          <At
            key={
              isLab ? `${i} of ${rows.length}: ${attempt.request.message}` : attempt.request.message
            }
            y={isBrief ? -0.13 * band : pitch * (i - (shown.length - 1) / 2)}
          >
            <Trip
              {...{ attempt, left, right, zoom, messages, viewer }}
              isSlow={isSlow(attempt)}
              cause={customer.isRetapped ? causeOf(attempt, known) : undefined}
              isLate={!viewer && !isBrief && isAnsweredLate(attempt, customer.attempts)}
              hasRoom={width > 500 && pitch > 100}
              isGhost={width > 500 && !viewer && !isLab && isOvertaken(attempt, customer.attempts)}
            />
          </At>
        ))}
      </g>
      {isBroken && isLab && (
        <Chip
          x={left}
          y={13 - band / 2}
          anchor="start"
          text="cut"
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {isBroken && !isLab && (
        <Chip
          x={(left + right) / 2}
          y={Math.max(18 - band / 2, -90)}
          text={
            shown.some(({ request }) => request.fate === "stalled") ? "link stalled" : "link down"
          }
          hue="bad"
          size={13}
        />
      )}
      <Payer
        customer={customer}
        time={time}
        width={layout.payer}
        height={band}
        isHidden={viewer === "bank"}
      />
    </>
  );
}

const pendingIn = ({ customers }: Street): number =>
  customers
    .flatMap(({ attempts }) => attempts)
    .filter(({ request, result }) => request.fate !== "lost" && result === null).length;

/** Draws the requests that the bank hasn't handled yet. */
function Pile({ facts, width }: PictureProps<Street>) {
  const count = pendingIn(facts);
  return (
    <>
      {Array.from({ length: Math.min(count, 8) }, (_, i) => (
        <Envelope
          key={i}
          x={(width > 500 ? 18 : 12) * (i - (Math.min(count, 8) - 1) / 2)}
          y={22 + 4 * (i % 2)}
          size={26}
        />
      ))}
      <Chip text={`${count} pending`} hue="warning" look="solid" size={13} />
    </>
  );
}

/** Returns the accounts that a scene is about: the payers', Carol's, and any other that has changed. */
const accountsIn = ({ bank, customers }: Street) =>
  bank.accounts.filter(
    ({ owner, coins, opening }) =>
      owner === "carol" || coins !== opening || customers.some(({ id }) => id === owner),
  );

/** Returns what the bank found when it looked up the latest request's ID, unless it has crashed since. */
function lookupOf({ customers, bank }: Street): string | undefined {
  const arrived = customers[0]!.attempts.filter(({ request }) => request.fate === "arrived");
  const last = arrived.toSorted((a, b) => endOf(a) - endOf(b)).at(-1);
  if (customers.length > 1 || !bank.ids || !last?.id || last.precedesCrash) return undefined;
  // A newer request is on its way, so a remark about this one would be stale.
  if (customers[0]!.attempts.at(-1)!.request.fate === "flying") return undefined;
  if (last.result === "seen" || last.result === "skipped") return `#${last.id}? Seen it!`;
  if (last.result === "old") return `#${last.id}? Nice try, ghost.`;
  const isUnderWay =
    last.result === null && arrived.every((one) => one === last || one.response || one.isClosed);
  if (last.result === "twice") return `#${last.id} looked new!`;
  if (last.result === "paid") return `#${last.id} was new.`;
  return isUnderWay ? `#${last.id}? That’s new.` : undefined;
}

/** Whether the bank's latest crash came after a payment, and so erased any ID that was only in memory. */
const hasForgotten = ({ customers, outage, bank }: Street): boolean =>
  bank.keepsIdsInMemory &&
  outage?.status === "crashed" &&
  customers.some(({ attempts }) =>
    attempts.some((one) => one.id && one.result === "paid" && endOf(one) < outage.from),
  );

function Picture(props: PictureProps<Street>) {
  const { facts, width, height, deciding } = props;
  const { bank } = layoutOf(facts, width);
  const { isChallenge, isPlanning, isOffered, actionOn } = useEnvironment();
  if (deciding !== null && isOffered("Pay it")) return <Desk {...props} />;
  const ground = isChallenge ? GROUND.challenge : GROUND.usual;
  const band = (height - ground) / facts.customers.length;
  const hasPile =
    deciding === null && !facts.isLab && facts.customers.length > 1 && pendingIn(facts) >= PILE;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={height - ground} width={width} height={ground} rx={6} fill={SCENERY.grass} />
      <At x={width - bank - 5} y={6}>
        <Building
          bank={{
            ...facts.bank,
            accounts: accountsIn(facts),
            ...(isPlanning && facts.bank.changes && { changes: [] }),
          }}
          isErased={hasForgotten(facts)}
          remark={width > 500 ? lookupOf(facts) : undefined}
          width={bank}
          height={height - ground + 1}
          isShut={deciding !== null && deciding !== facts.bank.id}
          hasPile={hasPile}
        />
      </At>
      {hasPile && (
        <At x={width - bank / 2 - 5} y={width > 500 ? 96 : 70}>
          <Pile {...props} />
        </At>
      )}
      {width > 500 && pendingIn(facts) < PILE && (
        <At x={width - bank / 2 - 5} y={108}>
          <Payee facts={facts} />
        </At>
      )}
      {facts.customers.map((customer, i) => (
        <At key={customer.id} y={band * (i + 0.5)}>
          <Row {...props} customer={customer} band={band} />
        </At>
      ))}
      {isPlanning && actionOn({ type: "node", id: facts.bank.id }) && (
        <At x={width - bank / 2 - 5} y={width > 500 ? 96 : 66}>
          <IdLabel facts={facts} width={width} />
        </At>
      )}
      {isChallenge && (
        <At y={height - 15}>
          <TimeoutBar facts={facts} width={width} />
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
  describe: ({ facts: { customers, bank }, deciding }) =>
    deciding !== null && deciding !== bank.id
      ? "You can see your phone and your requests, but not the inside of the bank."
      : (deciding === null
          ? `Requests sent: ${customers.map(({ id, attempts }) => `${id} ${attempts.length}`).join(", ")}. `
          : "") +
        `Balances: ${bank.accounts.map(({ owner, coins }) => `${owner} ${coins}`).join(", ")}.` +
        (bank.ids ?? [])
          .map(({ client, id, answer }) => ` Saved: ${client} #${id}, ${answer}.`)
          .join(""),
  Picture,
} satisfies Drawing<Street>;
