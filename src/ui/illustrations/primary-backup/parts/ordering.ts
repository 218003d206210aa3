/** The rules of the ordering puzzle, in which any server can take an upload and send it straight to the others. */

export const SERVERS = ["n1", "n2", "n3"];

export const UPLOADS = [
  { name: "Alice", photo: "Wedding" },
  { name: "Bob", photo: "Beach" },
] as const;

/** Returns each server's log, given the index of the server that takes each upload. A nearer upload arrives first. */
export const logsOf = (choices: readonly number[]): string[][] =>
  SERVERS.map((_, server) => [
    "Puppy",
    ...UPLOADS.map(({ photo }, i) => ({ photo, distance: Math.abs(choices[i]! - server) }))
      .toSorted((a, b) => a.distance - b.distance)
      .map(({ photo }) => photo),
  ]);

export const isAgreed = (logs: readonly (readonly string[])[]): boolean =>
  new Set(logs.map((log) => log.join())).size === 1;
