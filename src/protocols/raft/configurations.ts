/** Finds a server's configuration, which is always the latest one in its log, whether or not it's committed (§6). */
import type { Configuration, Log } from "#sdk";
import type { Command } from "./messages.ts";

/** A configuration and the index of its log entry. The cluster's initial configuration has index 0. */
export interface IndexedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/** Returns the latest configuration in a log, or `base` if the log contains none. */
export function configurationIn(
  log: Log<Command>,
  base: IndexedConfiguration,
): IndexedConfiguration {
  for (let i = log.entries.length - 1; i >= 0; i--) {
    const { command } = log.entries[i]!;
    if (command.is === "configuration")
      return { index: log.baseIndex + i + 1, configuration: command.configuration };
  }
  return base;
}

/** Returns the latest configuration at or before `index`, which must not precede the log's snapshot. */
export function configurationAt(
  log: Log<Command>,
  index: number,
  base: IndexedConfiguration,
): IndexedConfiguration {
  const upTo = Math.max(0, index - log.baseIndex);
  return configurationIn({ ...log, entries: log.entries.slice(0, upTo) }, base);
}
