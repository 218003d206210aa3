/** Draws Raft's servers with a postcard of the next show's city. */
import {
  createRenderer,
  EMPTY_LOG,
  formatValue,
  isVoter,
  lastIndex,
  type NodeView,
  type StoredRow,
} from "#sdk";
import type { RaftMessage } from "./messages.ts";
import type { RaftContext, RaftDisk } from "./state.ts";
import { lastWriteRows, storyMessage, storyStyle } from "./view.ts";

/** Labels the answer to a read with its place, so that a stale answer is visible on its way. */
const viewWithPlace: typeof storyMessage = (sent, isBrief) => {
  const [view, message] = [storyMessage(sent, isBrief), sent as RaftMessage];
  return message.type === "ClientReply" && message.ok
    ? { ...view, label: `it’s ${formatValue(message.value)}` }
    : view;
};

/** Returns a server's view without the details of elections, which these lessons aren't about. */
function plainView(server: RaftContext, stateName: string): Partial<NodeView> {
  const { caption, ...view } = storyStyle.view(server, stateName);
  if (stateName === "preCandidate") return { ...view, caption: "wants votes" };
  return caption === undefined || stateName === "follower" ? view : { ...view, caption };
}

/** Draws a server with a postcard of what a local read would return, below the entries that it hasn't applied yet. */
export const storeRenderer = createRenderer<RaftContext, RaftDisk>({
  ...storyStyle,
  room: { rows: 1, photos: 1 },
  message: viewWithPlace,
  view: (server, stateName) => ({
    ...plainView(server, stateName),
    rows: unappliedRows(server),
    photos: Object.values(server.machine.store).map((value) =>
      postcardOf({ value: formatValue(value) }),
    ),
  }),
  down: (disk) => ({ ...storyStyle.down!(disk), photos: storedRows(disk).map(postcardOf) }),
});

/** Draws a server with the voters in its latest configuration and a postcard of the last write in its log. */
export const membersRenderer = createRenderer<RaftContext, RaftDisk>({
  ...storyStyle,
  // A joint configuration needs both rows.
  room: { rows: 2, photos: 1 },
  view: (server, stateName) => ({
    ...(!isVoter(server.members.configuration, server.id) && { caption: "not a voter" }),
    ...plainView(server, stateName),
    ...(server.catchingUp && { caption: `learner: ${server.catchingUp.servers.join(" ")}` }),
    rows: voterRows(server),
    photos: lastWriteRows(server.log, server.commitIndex).map(postcardOf),
  }),
  down: (disk) => ({ ...storyStyle.down!(disk), photos: storedRows(disk).map(postcardOf) }),
});

/** Returns a row for the last write on a crashed server's disk. */
function storedRows({ log = EMPTY_LOG, snapshot }: Partial<RaftDisk>): StoredRow[] {
  return lastWriteRows(log, snapshot?.lastIncludedIndex ?? 0);
}

/** Returns a row for each set of voters in a server's configuration. The set determines the row's color. */
function voterRows({ id, log, members, commitIndex }: RaftContext): StoredRow[] {
  const { voters, outgoing } = members.configuration;
  if (lastIndex(log) === 0 && !voters.includes(id))
    return [{ value: "none", text: "empty log", pending: true }];
  const pending = members.index > commitIndex;
  const title = `The voters in its latest configuration${pending ? ", not known to be committed" : ""}`;
  const row = (servers: readonly string[], prefix: string): StoredRow => ({
    value: servers.toSorted().join("+"),
    text: prefix + servers.toSorted().join(" "),
    pending,
    title,
  });
  return outgoing.length === 0 ? [row(voters, "")] : [row(outgoing, "old "), row(voters, "new ")];
}

/** Returns a picture of a place. Rome has its own, except in the child's story, where it's the zoo. */
function postcardOf({
  value,
  pending = false,
}: StoredRow): NonNullable<NodeView["photos"]>[number] {
  const card = { value, label: value, pending };
  return value === "Rome"
    ? { ...card, subject: "colosseum", childSubject: "puppy" }
    : { ...card, subject: value === "Lima" ? "beach" : "landscape" };
}

/** Returns one row for the last write and a final no-op, if the server doesn't know that they're committed. */
function unappliedRows({ log, commitIndex }: RaftContext): StoredRow[] {
  const writes = lastWriteRows(log, commitIndex).filter(({ pending }) => pending);
  const values = writes.map(({ value }) => value);
  if (lastIndex(log) > commitIndex && log.entries.at(-1)?.command.is === "noop")
    values.push("no-op");
  if (values.length === 0) return [];
  const title = "In its log, but not known to be committed";
  return [{ value: values[0]!, text: values.join(", "), pending: true, title }];
}
