import { expect, test } from "vitest";
import type { Server } from "../../../../lessons/raft-election/pictures.ts";
import { watchedBy } from "./gaze.ts";
import { alarmOn, remarkOn } from "./remark.ts";

const BLANK = { vote: null, savedVote: null, commitIndex: 0, ballots: [], due: null, log: [] };

/** Builds a cluster from each server's role and term. A candidate has two ballots. */
const cluster = (...states: string[]): Server[] =>
  states.map((state, i) => {
    const [role = "", term] = state.split(" ");
    const ballots = role === "candidate" ? ["one", "two"] : [];
    return { ...BLANK, id: `n${i + 1}`, role, term: Number(term), ballots };
  });

test("two leaders alarm Alice only if they share a term", () => {
  expect(alarmOn(cluster("leader 2", "leader 2", "follower 2"))?.text).toBe("Two of you?!");
  expect(alarmOn(cluster("leader 1", "leader 2", "follower 2"))).toBeNull();
});

test("crashes alarm Alice only if they leave no majority", () => {
  expect(alarmOn(cluster("down 1", "down 1", "candidate 2"))?.text).toBe("Too few voters!");
  expect(alarmOn(cluster("down 1", "follower 2", "candidate 2"))).toBeNull();
});

test("an election is a tie if the fifth voter never heard about it", () => {
  const remark = (fifth: string) =>
    remarkOn(cluster("candidate 1", "candidate 1", "follower 1", "follower 1", fifth), false)?.text;
  expect(remark("follower 0")).toBe("A tie? Really?");
  expect(remark("follower 1")).toBe("Pick someone!");
});

test("a follower watches the leader of its own term", () => {
  const servers = cluster("leader 1", "follower 1", "follower 2", "leader 2");
  expect(servers.map((one) => watchedBy(one, servers))).toEqual(["n1", "n1", "n4", "n4"]);
});
