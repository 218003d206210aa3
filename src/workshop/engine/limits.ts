/** The limits on one step of a program. They're counted rather than timed, so they're the same on every machine. */
export const LIMITS = {
  /** Units of work. QuickJS reports one unit for every 10,000 branches and calls, and the host adds its own work. */
  work: 500,
  /** Promise callbacks. */
  jobs: 100_000,
  /** The heap, in bytes. */
  memory: 16 << 20,
  /** The call stack, in bytes. */
  stack: 256 << 10,
  /** The characters written to standard output. */
  output: 1 << 20,
  messages: 5_000,
  /** How deeply a message's JSON can be nested. */
  depth: 64,
  /** The characters of log output that are kept. The rest is cut off, which isn't an error. */
  log: 4_000,
  /** The characters that `show` can report. */
  shown: 16_000,
  /** The characters on a node's disk, and the number of its keys. */
  disk: 4 << 20,
  diskKeys: 10_000,
} as const;

/** What the user reads when a program exceeds a limit. */
export const EXCEEDED = {
  work: "The program ran for too long without waiting for a message or a timer. Look for a loop that never ends in this function",
  jobs: "The program kept resolving promises without waiting for a message or a timer. Look for an async loop that never sleeps",
  memory: `The program needs more than ${LIMITS.memory >> 20} MB of memory. Look for an array, map, or string that keeps growing`,
  stack: "The program’s calls are nested too deeply. Look for a function that keeps calling itself",
  output: `The program wrote more than ${LIMITS.output >> 20} MB in one step`,
  messages: `The program sent more than ${LIMITS.messages / 1000},000 messages in one step`,
  depth: `A message is nested more than ${LIMITS.depth} levels deep`,
  disk: `The disk is full. It holds ${LIMITS.disk >> 20} MB in up to ${LIMITS.diskKeys / 1000},000 keys`,
} as const;
