/** Plays a script through the worker's code as the page does, at 60 frames per simulated second. */
import { Host } from "../../src/worker/host.ts";
import type { Frame } from "../../src/worker/messages/frame.ts";
import type { Request } from "../../src/worker/messages/index.ts";
import { loadScenario, scenarioIds } from "../../src/worker/scenarios.ts";

/** The time between two frames, in simulated µs. */
export const FRAME = 16_667;

/** An open run. Every reply is cloned, because that's what sending it to the page costs. */
export class Playback {
  private readonly host = new Host({ ids: scenarioIds, load: loadScenario }, () => () => false);
  frame!: Frame;

  /** Opens a script and plays it for `span` simulated µs. */
  static async play(script: string, span: number): Promise<Playback> {
    const playback = new Playback();
    await playback.request({ type: "open", script });
    for (let to = FRAME; to <= span; to += FRAME) await playback.request({ type: "advance", to });
    return playback;
  }

  /** @throws If the worker refuses the request, or if a node's code throws. */
  async request(request: Request): Promise<void> {
    const reply = structuredClone(await this.host.answer(request));
    if (reply.type === "refused") throw new Error(reply.why);
    if ("frame" in reply) this.frame = reply.frame;
    if (this.frame.breakReason) throw new Error(this.frame.breakReason.expert);
  }
}

/** Returns the CPU time that this process has used on all of its threads, in seconds. */
export function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
