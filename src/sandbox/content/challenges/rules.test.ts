import { describe, expect, test } from "vitest";
import { findLesson } from "../../../lessons/catalog/lessons.ts";
import { designLines } from "../../design/text.ts";
import { attempt, ATTEMPTS } from "../../testing/solutions.ts";
import { challengeById, CHALLENGES } from "../challenges.ts";
import { goalsOf } from "./challenge.ts";
import { impose, problemWith } from "./rules.ts";

/** Returns the objection to a challenge's starting design after some edits. */
function problem(id: string, edits: string): string | null {
  const challenge = challengeById(id)!;
  return problemWith(challenge, attempt(challenge, edits));
}

describe.each(CHALLENGES)("$id", (challenge) => {
  const { id, routes } = challenge;
  const { components } = attempt(challenge, "");
  const users = components.find(({ kind }) => kind === "users")!.name;

  test("accepts its starting design and its reference without changing them", () => {
    for (const edits of ["", ATTEMPTS[id]!.reference]) {
      expect(problem(id, edits)).toBeNull();
      expect(impose(challenge, attempt(challenge, edits)).replaced).toEqual([]);
    }
  });

  test("links every goal to a lesson", () => {
    expect(goalsOf(challenge).filter(({ lesson }) => findLesson(lesson) === null)).toEqual([]);
  });

  test("refuses a design without one of its users, stores, services, or providers", () => {
    const optional = ["balancer", "cache"];
    const needed = components.filter(
      ({ name, kind }) => !optional.includes(kind) || routes.flat().includes(name),
    );
    const problems = needed.map(({ name }) => problem(id, `remove ${name}`));
    expect(problems).toEqual(needed.map(() => expect.stringMatching(/^This challenge needs /)));
  });

  test("refuses extra users, and a shortcut that answers by itself", () => {
    const region = id === "three-regions" ? "region=us" : "";
    expect(problem(id, "add more users")).toMatch(/Remove more\.$/);
    expect(problem(id, `add fake service ${region}; wire ${users} fake`)).toMatch(
      /^Every \w+ from |Remove fake\.$/,
    );
  });

  test("undoes changes to the users, the sizes, and the latencies", () => {
    const service = components.find(({ kind }) => kind === "service")!.name;
    const { from, to } = attempt(challenge, "").wires.findLast((wire) => wire.from === service)!;
    const cheats = [
      `${users}.rate 1`,
      `${users}.stock 9`,
      `${service}.threads unlimited`,
      `${service}.work 0s`,
      `${service}.timing fixed`,
      `${service}.boot 0s`,
      `${from}>${to}.share 0%`,
      `${from}>${to}.optional yes`,
      `${from}>${to}.latency 0s`,
      "network.latency 0s",
    ];
    const { design, replaced } = impose(
      challenge,
      attempt(challenge, cheats.map((cheat) => `set ${cheat}`).join("; ")),
    );
    expect(replaced).toHaveLength(cheats.length);
    expect(designLines(design)).toEqual(
      designLines(impose(challenge, attempt(challenge, "")).design),
    );
  });
});

test.each([
  [
    "flash-sale",
    "add more raft; wire api more",
    "Tickets and more would each have their own data, so this challenge allows only one store. Remove one of them.",
  ],
  [
    "flash-sale",
    "unwire api db",
    "Every write from Fans must go through Box office, then Tickets.",
  ],
  [
    "payments",
    "remove db; add solo quorum nodes=2 n=1 r=1 w=1 mode=AP; wire api solo",
    "solo keeps only one copy of each key",
  ],
  ["flash-sale", "wire fans db", "Every write from Fans must go through Box office, then Tickets."],
  [
    "flash-sale",
    "unwire api db; add jobs queue; add later worker; wire api jobs; wire jobs later; wire later db",
    "Every write from Fans",
  ],
  [
    "payments",
    "set api>bank.on read",
    "Every write from Customers must go through Checkout, then Bank.",
  ],
  ["payments", "add own external; wire api own", "Remove own."],
  [
    "payments",
    "remove api; add other service; wire lb other; wire other db; wire other bank",
    "This challenge needs Checkout, the service named “api.”",
  ],
  [
    "payments",
    "unwire lb api; add other service; wire lb other; wire other db; wire other bank",
    "Every write from Customers",
  ],
  ["news-feed", "set api>db.on write", "Every read from Readers must go through Feed, then Posts."],
  ["news-feed", "add edge cdn", "Feeds are private"],
  [
    "group-chat",
    "unwire api jobs; wire api phones",
    "must go through Chat, then Outbox, then Senders, then Phones.",
  ],
  ["group-chat", "add idle worker; wire jobs idle", "Every write from Friends"],
  ["group-chat", "add rooms log", "allows only one queue or log"],
  ["three-regions", "set db.region none", "Settings has to run somewhere."],
  ["three-regions", "set db.region moon", "Remove moon."],
  [
    "five-bad-seconds",
    "add hot cache; wire orders hot",
    "You can’t add components in this challenge. Remove hot.",
  ],
  [
    "five-bad-seconds",
    "unwire shop orders; wire shop db",
    "must go through Gateway, then Shop, then Orders, then Database.",
  ],
  [
    "morning-rush",
    "unwire lb registry",
    "This challenge needs the wire from Balancer to Registry.",
  ],
  ["morning-rush", "wire riders api", "Every read from Riders must go through Balancer"],
])("%s refuses: %s", (id, edits, sentence) => {
  expect(problem(id, edits)).toContain(sentence);
});
