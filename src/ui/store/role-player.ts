/** Plays a role-play: it leads up to each decision, waits for the learner's choice, and shows what follows. */
import type { LessonScene, RolePlay } from "../../lessons/catalog/lesson-scenes.ts";
import { detourScene, mainScene } from "../../worker/messages/role-play.ts";
import type { Approach, BeatPlayer } from "./beat-player.ts";
import type { LessonPlayerState, LessonSession } from "./lesson-session.ts";
import { progress } from "./progress.ts";

type Role = NonNullable<LessonPlayerState["role"]>;

export class RolePlayer {
  #rolePlay!: RolePlay;
  #scene!: LessonScene;
  /** Jumps to the end of the step that is playing. */
  #skip: () => Promise<void> = () => Promise.resolve();

  constructor(
    private readonly session: LessonSession,
    private readonly beats: BeatPlayer,
    private readonly onSolved: () => void,
  ) {}

  start(rolePlay: RolePlay): Promise<void> {
    this.#rolePlay = rolePlay;
    this.#scene = mainScene(rolePlay);
    return this.#ask({ decision: 0, tried: [[]], choice: null }, "play");
  }

  /** Makes a choice. It's ignored unless the question is open and the choice hasn't been tried. */
  async choose(choice: number): Promise<void> {
    const { id, scene, role, settled } = this.session.state.getState();
    const chosen = role && this.#rolePlay.decisions[role.decision]?.choices[choice];
    if (!chosen || !settled || !this.isAsking || role.tried.at(-1)!.includes(choice)) return;
    const next = { ...role, choice, tried: role.tried.with(-1, [...role.tried.at(-1)!, choice]) };
    // The last right choice earns the star, even if the learner leaves before its reply.
    if (chosen.right && role.decision === this.#rolePlay.decisions.length - 1) {
      progress.done({ lesson: id ?? "", what: "turn", id: String(scene + 1) });
      this.onSolved();
    }
    const detour = detourScene(this.#rolePlay, chosen);
    if (chosen.right) await this.#play(next, this.#scene, 2 * role.decision + 1, "play");
    else if (detour) await this.#play(next, detour, 0, "play");
    else this.session.state.setState({ role: next });
  }

  /** Whether the current decision hides its choices, so that the learner has to type the answer. */
  get wantsTyping(): boolean {
    const { role } = this.session.state.getState();
    if (!role || role.revealed === role.decision) return false;
    return this.#rolePlay.decisions[role.decision]?.isTyped === true;
  }

  /** Brings the question back in place of the reply to a wrong choice that played nothing. */
  dismissReply(): void {
    const { role } = this.session.state.getState();
    if (role && role.choice !== null && this.isAsking)
      this.session.state.setState({ role: { ...role, choice: null } });
  }

  /** Offers the current decision's choices in place of its blanks. */
  showChoices(): void {
    const { role } = this.session.state.getState();
    if (role) this.session.state.setState({ role: { ...role, revealed: role.decision } });
  }

  /** Whether a role-play is open and has decisions left. */
  get isUnsolved(): boolean {
    const { role } = this.session.state.getState();
    return role !== null && role.decision < this.#rolePlay.decisions.length;
  }

  /** Whether the canvas shows the moment of the decision. A wrong choice that plays nothing leaves the question open. */
  get isAsking(): boolean {
    const { role } = this.session.state.getState();
    const decision = role && this.#rolePlay.decisions[role.decision];
    if (!decision) return false;
    return role.choice === null || decision.choices[role.choice]!.outcome.moves.length === 0;
  }

  /** Skips the rest of the motion, returns from a wrong choice to its question, or moves on after the right one. */
  async next(): Promise<void> {
    const { role, moving, settled } = this.session.state.getState();
    if (moving) return this.#skip();
    const { decisions } = this.#rolePlay;
    if (!role || role.choice === null || !settled || this.isAsking) return;
    if (!decisions[role.decision]!.choices[role.choice]!.right)
      return this.#ask({ ...role, choice: null }, "end");
    const following = { ...role, decision: role.decision + 1, choice: null };
    if (following.decision < decisions.length)
      return this.#ask({ ...following, tried: [...role.tried, []] }, "play");
    this.session.state.setState({ role: following });
  }

  #ask(role: Role, how: Approach): Promise<void> {
    return this.#play(role, this.#scene, 2 * role.decision, how);
  }

  async #play(role: Role, scene: LessonScene, beat: number, how: Approach): Promise<void> {
    const { state, lab } = this.session;
    const isCurrent = this.session.interrupt();
    this.#skip = () => this.#play(role, scene, beat, "end");
    lab.page.setState({ selected: null });
    state.setState({ role, toy: null, moving: false, settled: false });
    await this.beats.play(scene, beat, how);
    if (isCurrent()) state.setState({ moving: false, settled: true });
  }
}
