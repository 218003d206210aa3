/** Animates dropped messages as they fade out. */
import { isDirectionHighlighted } from "./highlight.ts";
import { isCut } from "./link-paths.ts";
import type { Plan } from "./plan.ts";
import { pathBetween } from "./plan.ts";
import { fadeStep, alongLink, type Ghost } from "./messages.ts";
import type { DroppedMessage, Scene } from "./scene.ts";

/** How long a dropped message takes to fade out, in wall-clock ms. */
const FADE_DURATION = 900;
/**
 * While the run is paused, a dropped message stays visible if it was dropped at most this long ago, in simulated µs.
 */
const RECENT = 150_000;
/** How far before the scissors on a cut link a message is lost, as a multiple of a typical body's radius. */
const SCISSORS_GAP = 1.3;

/** Tracks when each dropped message first appeared on screen, so that it fades in real time at any playback speed. */
export class DropAnimations {
  private readonly seen = new Map<DroppedMessage, number>();

  notice(dropped: readonly DroppedMessage[], now: number): void {
    for (const one of dropped) if (!this.seen.has(one)) this.seen.set(one, now);
    if (this.seen.size === dropped.length) return;
    const still = new Set(dropped);
    for (const one of this.seen.keys()) if (!still.has(one)) this.seen.delete(one);
  }

  /** Returns the dropped messages that are still visible. */
  ghosts(scene: Scene, plan: Plan, now: number): Ghost[] {
    const ghosts: Ghost[] = [];
    for (const [dropped, seen] of this.seen) {
      const age = scene.time - dropped.time;
      const stays = !scene.playing && age >= 0 && (dropped.reason === null || age <= RECENT);
      const faded = stays ? 0 : (now - seen) / FADE_DURATION;
      // Skip messages that have faded out. Also skip drops that are in the future because the user rewound.
      if (faded >= 1 || age < 0) continue;
      const { from, to } = dropped.packet;
      if (dropped.reason === null && !isDirectionHighlighted(scene.highlight, from, to)) continue;
      const ghost = toGhost(dropped, plan, scene.reducedMotion ? 0 : Math.max(0, faded), !stays);
      if (ghost) ghosts.push(ghost);
    }
    return ghosts;
  }
}

function toGhost(
  dropped: DroppedMessage,
  plan: Plan,
  faded: number,
  fading: boolean,
): Ghost | null {
  const { packet, reason } = dropped;
  const path = pathBetween(plan, packet.from, packet.to);
  if (!path) return null;
  // Stay away from the ends of the link, where a node would hide the message, and stop short of the scissors on a cut link.
  const state = plan.states.get(path.pair.key);
  const scissors = path.pair.a === packet.from ? path.anchor : 1 - path.anchor;
  const last =
    state && isCut(path.pair, state) && !state.partitioned
      ? scissors - (SCISSORS_GAP * plan.layout.r) / path.length
      : 0.97;
  const at = Math.max(0.03, Math.min(last, dropped.at));
  const point = alongLink(path, packet.from, at, plan.layout.r * 0.1);
  return {
    faded,
    fading,
    reason,
    mark: {
      id: packet.id,
      from: packet.from,
      to: packet.to,
      glyph: packet.view.glyph,
      tone: packet.view.tone,
      label: packet.view.label,
      value: packet.view.value,
      progress: at,
      duration: 0,
      x: point.at.x,
      y: point.at.y,
      dx: point.heading.x,
      dy: point.heading.y,
      traveled: at * path.length,
      remaining: 0,
      waits: null,
    },
  };
}

/**
 * Encodes the ID and opacity level of each dropped message (ghost) as a string. If the string hasn't changed, those
 * messages don't need to be redrawn.
 */
export function ghostFingerprint(ghosts: readonly Ghost[]): string {
  return ghosts.map((ghost) => `${ghost.mark.id}:${fadeStep(ghost)}`).join(" ");
}
