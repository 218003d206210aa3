/** Revises the guess about a box when its arrows show that it does something else. */
import type { Guess } from "./classify.ts";
import type { Guesses, Link } from "./links.ts";
import { isProxy, onlyAnswers, type Role } from "./roles.ts";

const QUEUEING = /\b(?:en|de)?queues?\b|\bjobs?\b/i;

export function inContext(guesses: Guesses, all: readonly Link[]): Map<string, Guess> {
  const roleOf = (id: string) => guesses.get(id)!.role;
  const links = all.filter(({ from, to }) => roleOf(from) !== "none" && roleOf(to) !== "none");
  const revise = (
    id: string,
    { role, trait, certainty }: Guess,
  ): readonly [Role, string] | null => {
    const own = links.filter(({ from, to }) => from === id || to === id);
    const callers = own.filter(({ to, directed }) => to === id && directed).map(({ from }) => from);
    const callees = own.filter(({ from, directed }) => from === id && directed).map(({ to }) => to);
    const onward = callees.filter((other) => !callers.includes(other));
    const oneWay = callers.filter((other) => !callees.includes(other));
    const isDirected = own.length > 0 && own.every(({ directed }) => directed);
    if (trait === "client" && oneWay.map(roleOf).some(isProxy) && onward.length > 0)
      return ["service", "It’s behind a proxy, so it runs on a server."];
    if (
      trait === "client" &&
      callers.length > 0 &&
      onward.map(roleOf).some((other) => other !== "external" && onlyAnswers(other))
    )
      return ["service", "It uses a database directly, so it runs on a server."];
    if (
      role === "users" &&
      isDirected &&
      callees.length === 0 &&
      !callers.map(roleOf).some((other) => isProxy(other) || other === "users")
    )
      return ["none", "It only receives messages, and the Sandbox’s users send requests."];
    if (
      role === "users" &&
      trait !== "client" &&
      oneWay.map(roleOf).includes("gateway") &&
      onward.map(roleOf).some(onlyAnswers)
    )
      return ["service", "It’s between a gateway and a database, so it’s a service."];
    if (
      role === "service" &&
      isDirected &&
      callers.length === 0 &&
      callees.map(roleOf).every(isProxy)
    )
      return ["users", "Nothing calls it, and it only calls the system’s entrance."];
    const feedsWorkers =
      onward.length > 0 && onward.map(roleOf).every((other) => other === "worker");
    if (feedsWorkers && (role === "cache" || (role === "service" && certainty === "unsure")))
      return ["queue", "It only feeds workers, so it’s used as a queue."];
    if (role === "cache" && own.some(({ label }) => QUEUEING.test(label.title)))
      return ["queue", "Its arrows carry jobs, so it’s used as a queue."];
    if (
      role === "cache" &&
      callers.length > 0 &&
      onward.length > 0 &&
      callers.map(roleOf).every((other) => other === "users" || isProxy(other))
    )
      return ["cdn", "It caches in front of the services, as a CDN does."];
    if (
      role === "log" &&
      callees.length > 0 &&
      callees.map(roleOf).every((other) => other === "queue")
    )
      return ["none", "It only copies messages to queues, so its publishers use those directly."];
    const isOnlySource = callees.every((other) =>
      links.every(({ from, to }) => to !== other || from === id),
    );
    if (role === "external" && isDirected && callers.length === 0 && isOnlySource)
      return ["users", "Nothing calls it, so it’s treated as a source of requests."];
    return null;
  };
  return new Map(
    [...guesses].map(([id, guess]) => {
      const revised = guess.certainty === "given" ? null : revise(id, guess);
      return [id, revised ? { role: revised[0], reason: revised[1], certainty: "unsure" } : guess];
    }),
  );
}
