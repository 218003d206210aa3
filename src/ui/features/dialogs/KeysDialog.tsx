import { AnnouncementRate } from "../caption/Announcer.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Dialog } from "../../components/Dialog.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import styles from "./Dialogs.module.css";

type Keys = readonly (readonly [keys: string, does: string])[];

const PRESENTING: Keys = [
  ["F", "Start or exit the presentation"],
  ["F5", "Present in full screen"],
  ["B  .", "Presenting: blank screen, until you press any key"],
  ["Shift R", "Presenting: show the explanation"],
  ["Shift L", "Presenting: spotlight"],
  ["Shift Q", "Presenting: show a QR code for the class"],
  ["Shift N", "Presenting: edit the caption"],
];

const KEYS: Keys = [
  ["Click", "Crash or restart a node, send a client’s request, or cut or heal a link"],
  ["Shift Click", "Cut one direction of a link"],
  ["Drag", "Partition the network, or move a message"],
  ["Shift Drag", "Add another partition"],
  ["Right-click", "Show all actions for a node, link, or message"],
  ["Ctrl Wheel", "Zoom. Pan with the middle button or two fingers."],
  ["Space", "Play or pause"],
  [",  .", "Step back or forward"],
  ["[  ]", "Slower or faster"],
  ["←  →", "On the timeline: move a tenth of a second"],
  ["Enter", "On the canvas: the same as a click"],
  ["Menu", "On the canvas: the same as a right click"],
  ["Shift ↑ ↓", "On the canvas: switch between nodes, links, and messages"],
  ["C", "Crash or restart the focused, hovered, or selected node"],
  ["X", "Cut or heal the focused, hovered, or selected link. Otherwise, cut several links."],
  ["P", "Pick the nodes of a partition from a list"],
  ["H", "Heal all"],
  ["G", "Turn manual delivery on or off"],
  ["Ctrl Z", "Undo"],
  ["Ctrl Y", "Redo"],
  ["Shift ← →", "On a message: move it back or forward"],
  ["D  Del  2", "On a message: deliver, drop, or duplicate it"],
  ["← → ↑ ↓", "In the space-time diagram: move between events"],
  ["+ − 0 W", "In the diagram: zoom in, zoom out, zoom to fit, or show the cause"],
  ["B", "Find a counterexample"],
  ["E", "Change the explanation level"],
  ...PRESENTING,
  ["PgDn  PgUp", "Presenting: play to the next or previous stop. Press again to skip there."],
  ["Shift T", "Presenting: show the tools"],
  ["Ctrl K", "Search or run a command"],
  ["Esc", "Clear the selection"],
  ["?", "Show these shortcuts"],
];

/** The shortcuts that mean something else in the Sandbox. */
const BUILD_KEYS: Keys = [
  ["B", "Switch between Build and Break"],
  ["Click", "Build: configure a component or wire. Break: crash a machine or cut a wire."],
  ["Drag", "Build: move a component, or wire it from its handle. Break: partition the network."],
  [
    "Enter",
    "In the palette: add a component and wire it from the selected one. On the canvas: the same as a click.",
  ],
  ["Del", "Build: delete the focused component or wire"],
];

const DESIGN_KEYS: Keys = [
  ...BUILD_KEYS,
  ...KEYS.filter(
    ([keys, does]) =>
      !BUILD_KEYS.some(([taken]) => taken === keys) && !/On a message|diagram/.test(does),
  ),
];

/** The shortcuts in the lesson player. */
const SCENE_KEYS: Keys = [
  ["Space  →", "Next. At the end of a scene, Space starts its exercise."],
  ["←", "Back"],
  ["PgDn  PgUp", "Next or back, with a clicker"],
  ["A", "Replay slowly"],
  ["T", "Start the exercise, where Space plays and pauses"],
  ["Shift ↑ ↓", "On the canvas: switch between nodes, links, and messages"],
  ["1  2  3", "Answer a question"],
  ["E", "Change the explanation level"],
  ...PRESENTING,
  ["Ctrl K", "Search or run a command"],
  ["?", "Show these shortcuts"],
];

/** Lists the keyboard shortcuts, including those of the lesson's presets. */
export function KeysDialog() {
  const lab = useLab();
  const inLesson = usePage((page) => page.route.type === "scenes");
  const isDesign = usePage((page) => page.manifest?.design !== undefined);
  const presets = usePage((page) => page.manifest?.presets) ?? [];
  const presetKeys = presets.flatMap(({ key, label }) =>
    key === undefined ? [] : [[key.toUpperCase(), label] as const],
  );
  return (
    <Dialog title="Keyboard shortcuts" onClose={() => lab.overlays.setOverlay(null)}>
      {/* The list can be taller than the window, so the arrow keys must be able to scroll it. */}
      <ScrollRegion label="All shortcuts" className={styles.scroll}>
        {!inLesson && <AnnouncementRate />}
        <dl className={styles.keys}>
          {(inLesson ? SCENE_KEYS : isDesign ? DESIGN_KEYS : [...KEYS, ...presetKeys]).map(
            ([keys, description]) => (
              <div key={keys}>
                <dt>
                  {keys.split(/\s+/).map((key) => (
                    <kbd key={key}>{key}</kbd>
                  ))}
                </dt>
                <dd>{description}</dd>
              </div>
            ),
          )}
        </dl>
      </ScrollRegion>
    </Dialog>
  );
}
