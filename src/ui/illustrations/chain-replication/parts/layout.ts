/** Where the airport's boards, gates, and people are at each size. */

interface Layout {
  /** The row of departure boards. */
  readonly row: {
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly height: number;
  };
  /** The row of gates. */
  readonly hall: {
    readonly left: number;
    readonly top: number;
    readonly height: number;
    readonly gap: number;
  };
  /** The clients' wires run level at this height, between the boards and the gates. */
  readonly elbow: number;
  readonly floor: number;
  readonly person: number;
  /** The picture of one run in a pair has no room for Alice or the master. */
  readonly hasStaff: boolean;
}

export function layoutOf(width: number, height: number): Layout {
  if (height > 400)
    return {
      row: { left: 22, right: 698, top: 84, height: 126 },
      hall: { left: 236, top: 292, height: 98, gap: 22 },
      elbow: 268,
      floor: 400,
      person: 74,
      hasStaff: true,
    };
  if (height > 200)
    return {
      row: { left: 6, right: 364, top: 72, height: 84 },
      hall: { left: 126, top: 210, height: 66, gap: 12 },
      elbow: 192,
      floor: 290,
      person: 48,
      hasStaff: true,
    };
  if (width > 500)
    return {
      row: { left: 10, right: 360, top: 12, height: 96 },
      hall: { left: 400, top: 12, height: 100, gap: 8 },
      elbow: 124,
      floor: 140,
      person: 66,
      hasStaff: false,
    };
  return {
    row: { left: 6, right: 354, top: 3, height: 70 },
    hall: { left: 90, top: 92, height: 58, gap: 14 },
    elbow: 83,
    floor: 152,
    person: 42,
    hasStaff: false,
  };
}
