/** What the knobs of elections are for. */
import type { Parameter } from "../../../kernel/settings.ts";

export const electionTimeout: Omit<Parameter, "values"> = {
  id: "election-timeout",
  label: "Election timeout",
  help: "How long a follower waits for its leader. Short finds a crash sooner, but too short deposes leaders that are well.",
  atStart: true,
  excludeFromSearch: true,
};

export const randomTimeouts: Parameter = {
  id: "random-timeouts",
  label: "Random timeouts",
  help: "Off: every election timeout is the shortest one. Servers that begin to wait together split the vote again and again.",
  excludeFromSearch: true,
  values: [
    { value: "on", label: "On" },
    { value: "off", label: "Off" },
  ],
};
