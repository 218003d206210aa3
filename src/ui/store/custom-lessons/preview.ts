/**
 * Runs inside the lesson editor's preview, which is the whole app in an iframe. The preview thus has its own keys,
 * URL, and layout, and it looks exactly like the lesson that students get.
 */
import type { Moment } from "../../../course/lessons/add-scene.ts";
import type { SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import type { Lab } from "../lab.ts";
import { PREVIEW } from "../lesson-loader.ts";
import { getLessonPlayer } from "../lesson-player.ts";
import { linkToScene } from "../routes.ts";
import { formatPosition, type Position } from "../scene-positions.ts";
import { takeMoment } from "./moment.ts";

/** What the editor can do with its preview. It arrives as the `detail` of a `preview` event on the iframe. */
export interface Preview {
  /** Replaces the lesson. If the preview is playing it, it goes to `position`, or else stays as close as it can. */
  show(lesson: SceneLesson, position: Position | null): void;
  /** Goes to another page of the app, such as a lab. */
  visit(hash: string): void;
  /** Comes back to the lesson from another page. */
  resume(position: Position): void;
  /** @throws Error with a message for the user. */
  moment(): Promise<Moment>;
  /** Reports each move to another position in the lesson, or to the page of the lab or the Sandbox with this ID. */
  watch(listener: (place: Position | string) => void): void;
}

let latest: SceneLesson | null = null;
let arrive: () => void;
const arrived = new Promise<void>((resolve) => (arrive = resolve));

/** Resolves to the editor's latest lesson, once there is one. */
export async function previewedLesson(): Promise<SceneLesson> {
  await arrived;
  return latest!;
}

const TEXT_FIELDS = new Set(["title", "caption", "watch", "texts", "ask", "text", "answers"]);

/** Returns everything about a lesson's scenes that affects the canvas. */
function stagingOf({ scenes, child }: SceneLesson): string {
  return JSON.stringify([scenes, child?.scenes], (key, value: unknown) =>
    TEXT_FIELDS.has(key) ? undefined : value,
  );
}

function within({ scenes }: SceneLesson, wanted: Position): Position {
  const scene = Math.min(wanted.scene, scenes.length);
  return { scene, part: Math.min(wanted.part, (scenes[scene]?.parts.length ?? 1) - 1) };
}

const visit = (hash: string): void => location.replace(hash);

/** Passes the preview's controls to the editor. */
export function offerPreview(lab: Lab): void {
  const player = getLessonPlayer(lab);
  const isInLesson = (): boolean => {
    const { route } = lab.page.getState();
    return route.type === "scenes" && route.lesson === PREVIEW;
  };
  const detail: Preview = {
    show(lesson, wanted) {
      const before = latest;
      latest = lesson;
      arrive();
      const now = player.state.getState();
      if (!before || !isInLesson() || now.id !== PREVIEW) return;
      const position = within(lesson, wanted ?? now);
      const stays = position.scene === now.scene && position.part === now.part;
      if (!stays || (lesson !== before && stagingOf(lesson) !== stagingOf(before))) {
        // The edit may have fixed the run that an earlier error was about.
        lab.page.setState({ missing: null });
        void player.show(lesson, position);
      } else if (lesson !== before) void player.show(lesson);
    },
    visit,
    resume(position) {
      if (isInLesson()) return;
      visit(linkToScene(PREVIEW, latest && formatPosition(latest, within(latest, position))));
    },
    moment: () => takeMoment(lab),
    watch(listener) {
      let reported = "";
      const report = (): void => {
        const { id, scene, part } = player.state.getState();
        if (isInLesson() && id !== PREVIEW) return;
        const place = isInLesson() ? { scene, part } : (lab.page.getState().lesson ?? "");
        if (JSON.stringify(place) === reported) return;
        reported = JSON.stringify(place);
        listener(place);
      };
      player.state.subscribe(report);
      lab.page.subscribe(report);
    },
  };
  frameElement!.dispatchEvent(new CustomEvent("preview", { detail }));
}
