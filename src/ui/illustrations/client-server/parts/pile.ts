/** Works out how tall the pile of requests is on a busy night. */

/** The number of notes in each row, and the number of rows in the longest queue that a picture shows. */
export const COLUMNS = 4;
const MOST_ROWS = 50;

/** Returns the distance between rows. A tall pile is pressed together to fit the room, but it never gets shorter as it grows. */
export function pitchOf(rows: number, row: number, room: number): number {
  const loose = Math.max(1, Math.floor((0.5 * room) / row));
  if (rows <= loose) return row;
  const growth = (room - loose * row) * Math.sqrt((rows - loose) / (MOST_ROWS - loose));
  return Math.min(row, ((loose - 1) * row + growth) / (rows - 1));
}
