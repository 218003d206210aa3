/** The quorums, as one tray per request under the replicas. A postcard in a tray is a response. */
import type { Round, Store } from "../../../../protocols/dynamo/pictures.ts";
import {
  At,
  Chip,
  color,
  Explained,
  Handle,
  Head,
  hueOf,
  Mark,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Postcard } from "./City.tsx";
import type { Layout } from "./layout.ts";
import { runsOf } from "./runs.ts";
import { waitFor } from "./waits.ts";

interface QuorumsProps {
  readonly rounds: readonly Round[];
  readonly layout: Layout;
}

interface Comparison {
  /** The replicas that are in both quorums. */
  readonly shared: readonly string[];
  readonly verdict?: { readonly text: string; readonly forChild?: string; readonly hue: Hue };
}

/** Compares the last request's quorum with that of the latest write before it. */
export function compare(
  rounds: readonly Round[],
  { clients, copies, home, rounds: all }: Store,
  { isLab, isWide, body }: Layout,
): Comparison {
  const [write, last] = [rounds.slice(0, -1).findLast(({ isWrite }) => isWrite), rounds.at(-1)];
  // Carol's read misses a write that timed out, whose tray may no longer fit.
  if (
    !isLab &&
    clients.length > 2 &&
    all[0]?.stage === "failed" &&
    last?.stage === "done" &&
    last.city !== home
  )
    return { shared: [], verdict: { text: "Partial\nwrite", hue: "warning" } };
  if (!write || !last) return { shared: [] };
  // A request that timed out has no quorum to compare.
  if (!last.isWrite && (write.stage === "failed" || last.stage === "failed")) return { shared: [] };
  if (
    !isLab &&
    !last.isWrite &&
    rounds.some(({ isWrite, stage, city }) => isWrite && stage === "done" && city === home) &&
    copies.every(({ city }) => city !== home)
  )
    // A replica that is wide enough says so itself.
    return body > 80
      ? { shared: [] }
      : { shared: [], verdict: { text: `${home}\nerased`, hue: "bad" } };
  const shared = Object.keys(write.heard)
    .filter((id) => id in last.heard)
    .toSorted();
  const stampOf = (city: string) => last.stamps?.[city] ?? 0;
  const isOutvoted = (id: string) => stampOf(last.heard[id]!) > stampOf(last.city);
  if (!last.isWrite && last.stage === "done" && shared.some(isOutvoted))
    return { shared, verdict: { text: `${write.city}\nignored`, hue: "bad" } };
  if (shared.length > 0) {
    const names = isLab && shared.length > 3 ? shared.length : shared.slice(0, 3).join(", ");
    return {
      shared,
      verdict: {
        text: isWide ? `Overlap:\n${names}` : `${names}\nin both`,
        forChild: `${names}\nin both`,
        hue: "good",
      },
    };
  }
  if (!isLab && last.isWrite && last.stage === "done" && write.stage !== "open")
    return write.stage === "done"
      ? { shared, verdict: { text: "Both\n“saved”", hue: "bad" } }
      : { shared, verdict: { text: "One\n“saved”", hue: "good" } };
  if (write.stage !== "done" || last.stage !== "done") return { shared };
  return !last.isWrite && last.city === write.city
    ? { shared, verdict: { text: "Caught\nup", hue: "gray" } }
    : { shared, verdict: { text: "No\noverlap", forChild: "No one\nin both", hue: "bad" } };
}

interface OverlapProps {
  readonly shared: readonly string[];
  /** How many trays the columns reach through. */
  readonly rows: number;
  readonly layout: Layout;
}

/** Draws a green column through each replica that two quorums share. */
export function Overlap({ shared, rows, layout }: OverlapProps) {
  const { top, trays, row, body, xOf } = layout;
  return shared.map((id) => (
    <rect
      key={id}
      x={xOf(id) - body / 2 - 4}
      y={top - 6}
      width={body + 8}
      height={trays - top + 8 + rows * row}
      rx={12}
      strokeWidth={3}
      style={{ fill: tint("good", 0.3), stroke: color("good") }}
    />
  ));
}

/** Returns a value's hue. An empty copy is gray, so that it doesn't pass for a city. */
const hueOfValue = (value: string): Hue => (value === "nothing" ? "gray" : hueOf(value));

function Label({
  isWrite,
  need,
  hue,
  layout,
}: Pick<Round, "isWrite" | "need"> & { readonly hue: Hue; readonly layout: Layout }) {
  const { isForChild } = useEnvironment();
  const { isWide } = layout;
  const size = `${isWrite ? "W" : "R"} = ${need}`;
  return (
    <Text
      x={33}
      anchor="start"
      size={isWide ? 15 : 13}
      hue={hue}
      text={isWide && !isForChild ? `${isWrite ? "Write" : "Read"}, ${size}` : size}
    />
  );
}

interface TrayProps {
  readonly round: Round;
  readonly layout: Layout;
  /** Whether a later request is the focus, so this one leaves out its details. */
  readonly isPast: boolean;
}

function Tray({ round, layout, isPast }: TrayProps) {
  const { ids, left, right, step, row, body, isWide, trips, xOf, columnOf } = layout;
  const { client, isWrite, need, heard, stamps, kept, stage, city } = round;
  const { isForChild } = useEnvironment();
  const stamped = (one: string): string =>
    stamps?.[one] && body > 88 && !isForChild && !isPast
      ? `${one} ${(stamps[one] / 1e6).toFixed(1)} s`
      : one;
  const hue = isWrite ? "orange" : "blue";
  const members = Object.keys(heard).filter((id) => columnOf(id) >= 0);
  const half = row / 2 - 2;
  return (
    <>
      <Head id={client} x={18} size={row - 10} mood="neutral" />
      <Label
        {...{ isWrite, need, layout }}
        hue={layout.isLab && stage === "failed" ? "bad" : hue}
      />
      <path
        d={`M${left + 8} 0 H${right}`}
        strokeWidth={2}
        strokeDasharray="1 6"
        opacity={0.45}
        style={{ stroke: color(hue) }}
      />
      {runsOf(members.map(columnOf)).map(([first, last]) => (
        <Explained
          key={first}
          as={
            stage !== "done"
              ? "Dashed bar: too few responses for a quorum"
              : isWrite
                ? "Write quorum: the first W replicas to acknowledge"
                : "Read quorum: the first R responses"
          }
          forChild={isWrite ? "Orange bar: who got the news" : "Blue bar: who was asked"}
        >
          <rect
            x={left + (first + 0.5) * step - body / 2 + 3}
            y={-half}
            width={(last - first) * step + body - 6}
            height={2 * half}
            rx={9}
            strokeWidth={2.2}
            strokeDasharray={stage === "done" ? undefined : "6 5"}
            style={{ fill: tint(hue, stage === "done" ? 0.45 : 0.15), stroke: color(hue) }}
          />
        </Explained>
      ))}
      {stage !== "done" &&
        !isPast &&
        body > 80 &&
        !layout.isLab &&
        ids
          .filter((id) => !(id in heard))
          .map((id) => (
            <Chip
              key={id}
              x={xOf(id)}
              text={stage === "open" ? "waiting…" : "no reply"}
              hue={stage === "open" ? "gray" : "bad"}
              look="open"
              size={13}
            />
          ))}
      {members.map((id) => (
        <At key={id} x={xOf(id)}>
          {kept?.[id] ? (
            <Chip text={`kept ${kept[id]}`} hue={hueOf(kept[id])} size={13} />
          ) : isWrite ? (
            <Mark kind="check" size={row - 9} />
          ) : body > 80 ? (
            <Chip
              text={stamped(heard[id]!)}
              hue={hueOfValue(heard[id]!)}
              look={stage === "done" && heard[id] !== city ? "gone" : "solid"}
              size={13}
            />
          ) : heard[id] === "nothing" ? (
            <Text text="none" size={13} />
          ) : (
            <Postcard city={heard[id]!} size={row} />
          )}
        </At>
      ))}
      {isWide && (
        <Chip
          x={right + 42}
          size={14}
          {...(stage === "done"
            ? trips
              ? { text: waitFor(trips, need).total, hue: "warning" }
              : { text: city, hue: hueOfValue(city), look: "solid" }
            : { text: `${members.length} of ${need}`, hue: stage === "open" ? "gray" : "bad" })}
        />
      )}
    </>
  );
}

export function Quorums({ rounds, layout }: QuorumsProps) {
  const { trays, row } = layout;
  return rounds.map((round, i) => (
    <At key={`${round.client} ${round.op}`} y={trays + (i + 0.5) * row}>
      <Tray
        isPast={i < rounds.length - 1 && round.stage !== "open"}
        round={round}
        layout={layout}
      />
    </At>
  ));
}

/**
 * Outlines the size of each quorum, with a handle on its edge, while the learner can change it. The write's quorum grows
 * from its coordinator, the first replica. The read's grows from the last, unless the first coordinates every request.
 */
export function Edges({
  rounds,
  layout,
  planned,
}: QuorumsProps & { readonly planned: Store["sizes"] | undefined }) {
  const { dialFor } = useEnvironment();
  const { left, right, step, body, trays, row, trips, isWide } = layout;
  // A spare's column would be counted as a replica.
  if (layout.isLab || layout.columnOf(layout.ids.at(-1)!) >= layout.ids.length) return null;
  return [true, false].map((isWrite, i) => {
    const setting = isWrite ? "set w" : "set r";
    const need = dialFor(setting)?.value ?? planned?.[isWrite ? "w" : "r"];
    // With five replicas, a real quorum can have gaps, so it has no single edge.
    if (need === undefined || (!planned && layout.ids.length !== 3 && rounds[i]?.stage === "done"))
      return null;
    const hue = isWrite ? "orange" : "blue";
    const inset = (step - body) / 2 + 3;
    const isFromLeft = isWrite || trips !== undefined;
    const edgeOf = (size: number) =>
      isFromLeft ? left + size * step - inset : right - size * step + inset;
    return (
      <At key={setting} y={trays + (i + 0.5) * row}>
        {!rounds[i] && <Label {...{ isWrite, need, hue, layout }} />}
        {/* The first replicas to respond make the quorum, and they may not be the outlined ones. */}
        {(planned || rounds[i]?.stage !== "done") && (
          <rect
            x={isFromLeft ? left + inset : edgeOf(need)}
            y={2 - row / 2}
            width={need * step - 2 * inset}
            height={row - 4}
            rx={9}
            strokeWidth={2.2}
            strokeDasharray="6 5"
            style={{ fill: planned ? tint(hue, 0.25) : "none", stroke: color(hue) }}
          />
        )}
        {planned && trips && (
          <Text
            x={!isWide && need === 1 ? left + step + 40 : left + (need * step) / 2 - 4}
            text={waitFor(trips, need)[isWide || need > 2 ? "sum" : "total"]}
            size={isWide ? 15 : 13}
          />
        )}
        <Handle
          setting={setting}
          at={(size) => [Math.min(layout.width - 14, edgeOf(size) + (isFromLeft ? 6 : -6)), 0]}
          isBare
        />
      </At>
    );
  });
}
