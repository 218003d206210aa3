/** A close-up of how all trips end. */
import { plural, valueColor, type Cards, type Token } from "#sdk";
import { tally, type Tally } from "./metrics.ts";
import { INKS } from "./view.ts";

const BOOKED = { epoch: valueColor(INKS.Booked) };
const UNDONE = { epoch: valueColor(INKS.Cancelled) };

/** The most pictures in one group of trips. */
const MAX_PICTURES = 100;

function tripOutcomes({ trips, failed, compensated }: Tally): Cards {
  const groups = [
    { label: "Booked", count: trips - failed, emblem: "beach-with-umbrella", color: BOOKED },
    { label: "Compensated", count: compensated, emblem: "money-with-wings", color: UNDONE },
    {
      label: "Refused at T1, nothing to undo",
      count: Math.max(0, failed - compensated),
      emblem: "no-entry",
      color: {},
    },
  ];
  return {
    type: "cards",
    title: plural(trips, "{n} trip so far", "{n} trips so far"),
    rows: groups.map(({ label, count, emblem, color }) => ({
      cards: [
        {
          title: `${label}: ${Math.round((100 * count) / Math.max(1, trips))}%`,
          ...color,
          tokens: Array.from({ length: Math.min(count, MAX_PICTURES) }, (): Token => ({ emblem })),
          tokensPerLine: 12,
        },
      ],
    })),
  };
}

/** Draws a picture for each trip, grouped by how it ended. */
export const outcomes = { ...tally, id: "outcomes", read: () => [], figure: tripOutcomes };
