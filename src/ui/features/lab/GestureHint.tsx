import { useStore } from "zustand";
import { gesturesUsed, type Gesture } from "../../store/gestures-used.ts";
import { usePage } from "../../components/lab-context.ts";
import styles from "./GestureHint.module.css";

interface GestureHintProps {
  readonly touch: boolean;
  /** Whether the hint must fit on two lines of a phone's screen. */
  readonly narrow: boolean;
  /** Whether the canvas draws the links between nodes. It doesn't when there are too many. */
  readonly showsLinks: boolean;
  /** Whether an illustration has taken the canvas's place. */
  readonly showsPicture: boolean;
}

/**
 * A one-line hint that explains the mouse or touch gestures for the canvas or the picture. It fades once the user has
 * tried them all.
 */
export function GestureHint({ touch, narrow, showsLinks, showsPicture }: GestureHintProps) {
  const used = useStore(gesturesUsed);
  const hasClients = usePage((page) => page.manifest?.lab?.requests !== undefined);
  const child = usePage((page) => page.level === "five");
  const click = touch ? "Tap" : "Click";
  const words = child
    ? {
        crash: `${click} someone for a nap`,
        cut: `${click} ${showsPicture ? "scissors to snip" : "a line to snip it"}`,
        partition: "Draw a wall",
      }
    : {
        crash: `${click} a ${hasClients ? "server" : "node"} to crash it`,
        cut: showsPicture
          ? `${click} scissors to cut${narrow ? "" : " a link"}`
          : `${click} a link to cut it`,
        partition: `Draw a line to split${touch || narrow ? "" : " the network"}`,
      };
  const tips: readonly (readonly [Gesture, string])[] = [
    ["crash", words.crash],
    ...(showsLinks || showsPicture ? [["cut", words.cut] as const] : []),
    ["partition", words.partition],
  ];
  const isDone = tips.every(([gesture]) => used.includes(gesture));
  return (
    <p className={styles.hint} data-gesture-hint data-done={isDone}>
      {tips.map(([gesture, text]) => (
        <span key={gesture} data-gesture={gesture} data-used={used.includes(gesture)}>
          {text}{" "}
        </span>
      ))}
      {!(showsPicture && (touch || narrow)) && (
        <span>{touch ? "Hold for more" : "Right-click for more"}</span>
      )}
    </p>
  );
}
