/** What a box can become, and questions about those roles. */
import * as kinds from "../design/kinds.ts";

/** A kind of component, or `none` for a box that is left out. */
export type Role = Exclude<kinds.Kind, "region"> | "none";

export function isStore(role: Role): boolean {
  return role !== "none" && kinds.isStore(role);
}

export function isBroker(role: Role): boolean {
  return role !== "none" && kinds.isBroker(role);
}

export function isService(role: Role): boolean {
  return role !== "none" && kinds.isService(role);
}

/** Returns whether a role passes each request to one of the components behind it. */
export function isProxy(role: Role): boolean {
  return role === "cdn" || role === "gateway" || role === "balancer";
}

/** Returns whether a role never makes calls. */
export function onlyAnswers(role: Role): boolean {
  return isStore(role) || role === "cache" || role === "external" || role === "registry";
}

export function holdsData(role: Role): boolean {
  return onlyAnswers(role) || isBroker(role);
}

/** Returns how far from the users a role usually is, starting at 0. */
export function tierOf(role: Role): number {
  const tier = ["users", "cdn", "balancer", "gateway", "service", "none"].indexOf(role);
  return tier >= 0 ? tier : isBroker(role) ? 6 : role === "worker" ? 7 : 8;
}
